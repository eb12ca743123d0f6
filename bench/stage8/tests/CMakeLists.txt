add_unit_tests(bench_8_test ../served.cc served_test.cc
  LIBRARIES octet_bench
  LABELS reference)
