# Questions about a student's own nodes, for ./lab quiz and for the oral checks of ./lab grade-class.
add_library(octet_quiz STATIC excerpts.cc questions.cc sheet.cc)
target_link_libraries(octet_quiz PUBLIC octet_lab octet_view PRIVATE octet_hints octet_strict)
add_templates(octet_quiz octet::quiz templates)
optimize(octet_quiz)  # it reads every event of many runs

add_unit_tests(quiz_test tests/quiz_test.cc LIBRARIES octet_quiz)
