add_executable(bench_8_test ../served.cc served_test.cc)
target_link_libraries(bench_8_test PRIVATE octet_bench octet_strict GTest::gtest_main)
gtest_discover_tests(bench_8_test PROPERTIES LABELS reference)
