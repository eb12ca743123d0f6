find_package(LibArchive REQUIRED)

# Optimized because the similarity check compares every pair of students.
add_library(octet_kgrams STATIC reports/kgrams.cc)
target_link_libraries(octet_kgrams PRIVATE octet_source octet_strict)
optimize(octet_kgrams)

# The implementation of ./lab grade-class.
find_files(sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cc gradebook/*.cc grading/*.cc marks/*.cc reports/*.cc
           roster/*.cc search/*.cc spreadsheets/*.cc submissions/*.cc)
list(REMOVE_ITEM sources grade_class.cc reports/kgrams.cc)

# conda-forge has no libcsv.
if(NOT EXISTS ${CMAKE_SOURCE_DIR}/.conda)
  list(REMOVE_ITEM sources spreadsheets/without_libcsv.cc)
  set(csv csv)
else()
  list(REMOVE_ITEM sources spreadsheets/csv_rows.cc)
endif()

add_library(octet_classroom STATIC ${sources})
target_link_libraries(octet_classroom
  PUBLIC octet_lab octet_plan
  PRIVATE octet_exam_key octet_files octet_jailed octet_keys octet_kgrams octet_quiz octet_release octet_view octet_strict
          LibArchive::LibArchive OpenSSL::Crypto Utf8proc::Utf8proc ${csv})
target_compile_definitions(octet_classroom PRIVATE OCTET_COMPILER="${CMAKE_CXX_COMPILER}")
add_templates(octet_classroom octet::classroom reports/templates)
add_dependencies(octet_classroom octet_jail)

find_files(tests RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} tests/*_test.cc)
add_unit_tests(class_test ${tests}
  LIBRARIES octet_classroom LibArchive::LibArchive)
target_compile_definitions(class_test PRIVATE OCTET_STORED="${CMAKE_CURRENT_SOURCE_DIR}/tests/stored")
