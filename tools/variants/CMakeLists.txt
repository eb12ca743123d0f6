add_library(octet_variants STATIC catalogue.cc mutations.cc diff.cc mutant_schemata.cc)
target_include_directories(octet_variants PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(octet_variants PRIVATE octet_source octet_strict fmt::fmt)
optimise(octet_variants)  # it looks for each of 1,000 variants in all lines

add_executable(write_schemata main.cc)
target_link_libraries(write_schemata PRIVATE octet_variants octet_strict fmt::fmt)

add_library(octet_chosen_variant STATIC chosen.cc)

add_unit_tests(variants_test tests/catalogue_test.cc tests/mutations_test.cc tests/mutant_schemata_test.cc LIBRARIES octet_variants)
