add_library(octet_variants STATIC mutations.cc)
target_link_libraries(octet_variants PUBLIC octet_catalog PRIVATE octet_source octet_strict fmt::fmt)
optimize(octet_variants)

add_unit_tests(variants_test tests/mutations_test.cc LIBRARIES octet_runtime octet_variants)
