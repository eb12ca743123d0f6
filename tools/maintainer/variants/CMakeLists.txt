add_library(octet_variants STATIC mutations.cc)
target_link_libraries(octet_variants PUBLIC octet_catalog PRIVATE octet_source octet_strict fmt::fmt)
optimize(octet_variants)

add_executable(print_variant print_variant.cc)
target_link_libraries(print_variant PRIVATE octet_apply_variant octet_strict fmt::fmt nlohmann_json::nlohmann_json)

add_unit_tests(variants_test tests/mutations_test.cc LIBRARIES octet_runtime octet_variants)
