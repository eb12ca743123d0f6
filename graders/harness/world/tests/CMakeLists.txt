add_executable(toy_grader toy_grader.cc)
target_link_libraries(toy_grader PRIVATE octet_trials octet_examples octet_strict)
add_executable(printing_grader printing_grader.cc)
target_link_libraries(printing_grader PRIVATE octet_trials octet_strict fmt::fmt)
add_executable(trials_test
  ../../tests/evil_run.cc calls_test.cc nemesis_test.cc prints_test.cc simulate_test.cc
  workloads_test.cc)
target_link_libraries(trials_test
  PRIVATE octet_trials octet_process octet_strict GTest::gtest_main fmt::fmt nlohmann_json::nlohmann_json)
target_compile_definitions(trials_test PRIVATE GRADER_UNDER_TEST="$<TARGET_FILE:toy_grader>"
  PRINTING_GRADER="$<TARGET_FILE:printing_grader>")
add_dependencies(trials_test explain_run printing_grader toy_grader)
add_program_test(trials COMMAND trials_test --gtest_brief=1)

add_subdirectory(audited)
