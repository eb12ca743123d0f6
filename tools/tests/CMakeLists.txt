find_files(tests RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_test.cc)
add_unit_tests(tools_test ${tests}
  LIBRARIES octet_lab octet_chaos octet_plan octet_replay octet_source octet_text_table
  PROGRAMS OCTET_LAB=lab_staff)
target_compile_definitions(tools_test PRIVATE OCTET_ROOT="${CMAKE_SOURCE_DIR}" OCTET_BUILD="${CMAKE_BINARY_DIR}"
  OCTET_COMPILER="${CMAKE_CXX_COMPILER}")
