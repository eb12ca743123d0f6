find_files(sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cc)
list(REMOVE_ITEM sources main.cc)
add_library(octet_explain STATIC ${sources})
target_link_libraries(octet_explain
  PUBLIC octet_narration
  PRIVATE octet_strict fmt::fmt nlohmann_json::nlohmann_json)
set_target_properties(octet_explain PROPERTIES UNITY_BUILD_BATCH_SIZE 0)

# Graders start this program, and link none of it (graders/harness/runner/explanation.h).
add_executable(explain_run main.cc)
target_link_libraries(explain_run PRIVATE octet_explain octet_strict fmt::fmt nlohmann_json::nlohmann_json)

add_unit_tests(explain_test tests/explain_test.cc tests/fields_test.cc tests/transcripts_test.cc
  LIBRARIES octet_explain octet_files fmt::fmt)
if(TARGET explain_test)
  target_compile_definitions(explain_test PRIVATE SAVED_RUNS="${CMAKE_CURRENT_SOURCE_DIR}/tests/runs")
endif()
