# ./lab release: the students' tree, its updates, and the autograder for Gradescope.
find_files(sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cc)
list(REMOVE_ITEM sources release.cc)  # the subcommand
add_library(octet_release STATIC ${sources})
target_link_libraries(octet_release PUBLIC octet_lab octet_plan PRIVATE octet_drill octet_files octet_step_diffs octet_hints octet_source octet_strict)
set_target_properties(octet_release PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
optimize(octet_release)  # it searches every page and test with regular expressions

add_unit_tests(release_test tests/hand_in_page_test.cc tests/hidden_test.cc tests/plain_test.cc tests/release_test.cc
  tests/random_releases_test.cc tests/secrets_test.cc tests/syllabus_test.cc
  tests/record_test.cc tests/walkthrough_test.cc LIBRARIES octet_release)
target_compile_definitions(release_test PRIVATE OCTET_ROOT="${CMAKE_SOURCE_DIR}")
