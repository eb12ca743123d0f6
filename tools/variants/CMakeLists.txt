add_library(octet_variants STATIC catalogue.cc changes.cc diff.cc weave.cc)
target_include_directories(octet_variants PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(octet_variants PRIVATE octet_source octet_strict fmt::fmt)
optimise(octet_variants)  # it looks for each of 1,000 variants in all lines

add_executable(weave_variants main.cc)
target_link_libraries(weave_variants PRIVATE octet_variants octet_strict fmt::fmt)

add_library(octet_chosen_variant STATIC chosen.cc)

add_unit_tests(variants_test tests/catalogue_test.cc tests/changes_test.cc tests/weave_test.cc LIBRARIES octet_variants)
