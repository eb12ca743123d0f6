add_library(octet_exam STATIC deck.cc exam.cc pool.cc)
target_link_libraries(octet_exam PUBLIC octet_drill octet_release PRIVATE octet_runtime octet_strict)

add_unit_tests(exam_test tests/deck_test.cc LIBRARIES octet_exam)
target_compile_definitions(exam_test PRIVATE OCTET_ROOT="${CMAKE_SOURCE_DIR}")
