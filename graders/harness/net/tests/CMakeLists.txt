add_executable(net_test
  event_loop_test.cc
  leaks_test.cc
  network_namespace_test.cc
  server_process_test.cc
  tcp_table_test.cc
  wire_test.cc)
target_link_libraries(net_test PRIVATE octet_grading octet_strict GTest::gtest_main)
add_program_test(net COMMAND net_test --gtest_brief=1)
