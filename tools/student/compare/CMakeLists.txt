# Measures and compares solutions, for ./lab compare and ./lab release.
add_library(octet_compare STATIC differences.cc measurements.cc our_files.cc released.cc table.cc)
target_link_libraries(octet_compare PUBLIC octet_progress PRIVATE octet_strict)

# Only some comparisons need traces, so a separate program reads them. It arrives with the first stage that has nodes.
if(TARGET octet_replay)
  add_library(octet_causes STATIC causes.cc)
  target_link_libraries(octet_causes PUBLIC octet_lab octet_replay PRIVATE octet_strict)
  add_executable(explain_cost explain_cost.cc)
  target_link_libraries(explain_cost PRIVATE octet_causes octet_strict)
  set_target_properties(explain_cost PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tools)
endif()

# Likewise, only --step needs the catalogs.
add_library(octet_step_diffs STATIC step_diffs.cc)
target_link_libraries(octet_step_diffs PUBLIC octet_lab PRIVATE octet_drill octet_strict)
add_executable(print_step_diff print_step_diff.cc)
target_link_libraries(print_step_diff PRIVATE octet_step_diffs octet_strict)
set_target_properties(print_step_diff PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tools)

add_unit_tests(compare_test tests/compare_test.cc LIBRARIES octet_causes octet_compare octet_step_diffs)
set_source_files_properties(tests/compare_test.cc PROPERTIES COMPILE_DEFINITIONS OCTET_ROOT="${CMAKE_SOURCE_DIR}")
