# With the reference's store.
add_unit_tests(bench_3_test ../staleness.cc ../store_load.cc staleness_test.cc store_load_test.cc
  LIBRARIES stage3_reference octet_bench fmt::fmt
  LABELS reference)
