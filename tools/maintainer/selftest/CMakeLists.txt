# The project's own tests: what ./lab test runs.
find_files(sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cc graders/*.cc submissions/*.cc texts/*.cc ../tours/*.cc)
list(REMOVE_ITEM sources test.cc)
add_library(octet_selftest STATIC ${sources} ../puzzles/puzzles.cc)
target_link_libraries(octet_selftest
  PUBLIC octet_lab octet_worlds
  PRIVATE octet_drill octet_hints octet_jailed octet_pages octet_process octet_puzzles octet_replay octet_variants octet_strict)
add_dependencies(octet_selftest octet_jail)
configure_file(texts/samples.sh ${CMAKE_BINARY_DIR}/tools COPYONLY)  # beside lab_staff, which also tests students' trees

find_files(tests RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} tests/*_test.cc)
add_unit_tests(testing_tests ${tests} LIBRARIES octet_selftest)
target_compile_definitions(testing_tests PRIVATE OCTET_ROOT="${CMAKE_SOURCE_DIR}")

include(suites.cmake)
include(template.cmake)
