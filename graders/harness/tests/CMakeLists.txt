add_executable(evil_grader evil_grader.cc)
target_link_libraries(evil_grader PRIVATE octet_grading octet_strict)
add_executable(evil_grader_address EXCLUDE_FROM_ALL evil_grader.cc)
target_link_libraries(evil_grader_address PRIVATE octet_grading octet_strict)
sanitize(evil_grader_address address)
add_executable(disturbed_grader disturbed_grader.cc)
target_link_libraries(disturbed_grader PRIVATE octet_grading octet_strict)
add_executable(seeded_grader seeded_grader.cc)
target_link_libraries(seeded_grader PRIVATE octet_grading octet_strict)

add_executable(harness_test
  blocked_watch_test.cc
  command_line_test.cc
  disturbance_test.cc
  evil_run.cc
  evil_test.cc
  further_runs_test.cc
  googletest_test.cc
  memory_errors_test.cc
  points_test.cc
  registry_test.cc
  safety_cap_test.cc
  scorecard_test.cc
  sealed/delta_test.cc
  sealed/sealed_test.cc
  short_report_test.cc
  silent_port_test.cc
  stack_trace_test.cc
  text_test.cc)
target_link_libraries(harness_test
  PRIVATE octet_grading octet_process octet_strict EXPAT::EXPAT GTest::gtest_main nlohmann_json::nlohmann_json)
target_compile_definitions(harness_test PRIVATE
  GRADER_UNDER_TEST="$<TARGET_FILE:evil_grader>" GRADER_IS_SANITIZED=false
  DISTURBED_GRADER="$<TARGET_FILE:disturbed_grader>" OCTET_SOURCE_DIR="${CMAKE_SOURCE_DIR}"
  SEEDED_GRADER="$<TARGET_FILE:seeded_grader>"
  SEALED_JUDGE="$<TARGET_FILE:sealed_judge>" SEALED_WORKER="$<TARGET_FILE:sealed_worker>")
add_dependencies(harness_test disturbed_grader evil_grader sealed_judge sealed_worker seeded_grader)
add_program_test(harness COMMAND harness_test --gtest_brief=1)

if(CMAKE_BUILD_TYPE STREQUAL Debug)
  add_unit_tests(undefined_behavior_test undefined_behavior_test.cc LIBRARIES octet_grading)
  use_header(undefined_behavior_test nodes)
endif()

# The same solutions, watched by a sanitizer.
add_executable(evil_test_address EXCLUDE_FROM_ALL evil_run.cc evil_test.cc)
target_link_libraries(evil_test_address
  PRIVATE octet_grading octet_process octet_strict EXPAT::EXPAT GTest::gtest_main nlohmann_json::nlohmann_json)
target_compile_definitions(evil_test_address PRIVATE
  GRADER_UNDER_TEST="$<TARGET_FILE:evil_grader_address>" GRADER_IS_SANITIZED=true)
add_dependencies(evil_test_address evil_grader_address)
register_test(asan.graders COMMAND evil_test_address --gtest_brief=1 BUILDS evil_test_address LABELS asan graders soak)

add_subdirectory(sealed)
