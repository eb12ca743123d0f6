add_library(octet_variants STATIC mutations.cc)
target_link_libraries(octet_variants PUBLIC octet_catalog PRIVATE octet_source octet_strict fmt::fmt)
optimize(octet_variants)

add_executable(write_schemata main.cc)
target_link_libraries(write_schemata PRIVATE octet_variants octet_strict fmt::fmt)

add_unit_tests(variants_test tests/catalog_test.cc tests/checkpoints_test.cc tests/mutations_test.cc
               tests/mutant_schemata_test.cc LIBRARIES octet_runtime octet_variants)
