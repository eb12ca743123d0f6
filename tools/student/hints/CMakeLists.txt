# Matches failures against rules and known mutants, for ./lab hint.
add_library(octet_hints STATIC
  compile_command.cc hint.cc lesson_hints.cc mistakes.cc pages.cc ranking.cc static_analysis.cc symptoms.cc)
target_link_libraries(octet_hints PUBLIC octet_lab PRIVATE octet_catalog_reader octet_runtime octet_strict)

add_unit_tests(hints_test tests/compile_command_test.cc tests/hints_test.cc tests/lesson_hints_test.cc LIBRARIES octet_hints)
set_source_files_properties(tests/compile_command_test.cc tests/hints_test.cc
  PROPERTIES COMPILE_DEFINITIONS OCTET_ROOT="${CMAKE_SOURCE_DIR}")
