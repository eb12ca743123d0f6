find_package(LibArchive REQUIRED)

# Optimized because the similarity check compares every pair of students.
add_library(octet_kgrams STATIC reports/kgrams.cc)
target_link_libraries(octet_kgrams PRIVATE octet_source octet_strict)
optimize(octet_kgrams)

# The implementation of ./lab grade-class.
find_files(sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cc gradebook/*.cc grading/*.cc marks/*.cc reports/*.cc
           submissions/*.cc)
list(REMOVE_ITEM sources grade_class.cc reports/kgrams.cc)
add_library(octet_classroom STATIC ${sources})
target_link_libraries(octet_classroom
  PUBLIC octet_lab octet_plan
  PRIVATE octet_exam_key octet_jailed octet_keys octet_kgrams octet_quiz octet_view octet_strict LibArchive::LibArchive)
target_compile_definitions(octet_classroom PRIVATE OCTET_COMPILER="${CMAKE_CXX_COMPILER}")
add_dependencies(octet_classroom octet_jail)

add_unit_tests(class_test
  tests/handed_in_test.cc tests/similarity_test.cc tests/reports_test.cc tests/repositories_test.cc tests/term_test.cc
  tests/random_terms_test.cc tests/strange_submissions_test.cc tests/unassigned_code_test.cc
  tests/marks_test.cc tests/places_test.cc tests/progress_test.cc tests/updates_test.cc tests/missing_work_test.cc
  LIBRARIES octet_classroom LibArchive::LibArchive)
