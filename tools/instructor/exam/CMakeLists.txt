# A library of its own, because grade-class reads keys but doesn't deal exams.
add_library(octet_exam_key STATIC key.cc)
target_link_libraries(octet_exam_key PRIVATE octet_files octet_lab Yaml::yaml octet_strict)

add_library(octet_exam STATIC deck.cc exam.cc pool.cc)
target_link_libraries(octet_exam PUBLIC octet_drill octet_exam_key octet_release PRIVATE octet_runtime octet_strict)

add_unit_tests(exam_test tests/deck_test.cc tests/key_test.cc LIBRARIES octet_exam)
target_compile_definitions(exam_test PRIVATE OCTET_ROOT="${CMAKE_SOURCE_DIR}")
