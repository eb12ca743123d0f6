# ./lab hint only reads the catalogs, so it doesn't wait for the rest.
add_library(octet_catalog_reader STATIC catalog.cc entries.cc)
target_include_directories(octet_catalog_reader PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(octet_catalog_reader PRIVATE octet_strict fmt::fmt)

add_library(octet_apply_variant STATIC apply_variant.cc)
target_link_libraries(octet_apply_variant PUBLIC octet_catalog_reader PRIVATE octet_strict fmt::fmt)
optimize(octet_apply_variant)  # it looks for each of 1,000 variants in all lines

add_library(octet_catalog STATIC checkpoints.cc mutant_schemata.cc unwritten.cc)
target_link_libraries(octet_catalog PUBLIC octet_apply_variant PRIVATE octet_source octet_strict fmt::fmt)

add_library(octet_chosen_variant STATIC chosen.cc)

add_executable(write_schemata write_schemata.cc)
target_link_libraries(write_schemata PRIVATE octet_catalog octet_strict fmt::fmt)

add_unit_tests(catalog_test tests/catalog_test.cc tests/checkpoints_test.cc tests/mutant_schemata_test.cc
  LIBRARIES octet_catalog octet_runtime)
