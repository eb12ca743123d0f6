include(GoogleTest)

add_executable(tools_test
  chaos_test.cc
  launcher_test.cc
  parse_test.cc
  plan_test.cc
  project_test.cc
  release_test.cc
  steps_test.cc
  submission_test.cc
  syllabus_test.cc
  verbs_test.cc)
target_link_libraries(tools_test
  PRIVATE octet_lab octet_chaos octet_plan_formats octet_release octet_replay octet_strict GTest::gtest_main)
target_compile_definitions(tools_test PRIVATE
  OCTET_ROOT="${CMAKE_SOURCE_DIR}"
  OCTET_BUILD="${CMAKE_BINARY_DIR}"
  OCTET_LAB="$<TARGET_FILE:lab_staff>")
add_dependencies(tools_test lab_staff)
gtest_discover_tests(tools_test PROPERTIES LABELS tools TIMEOUT 60)
