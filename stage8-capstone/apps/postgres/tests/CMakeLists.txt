add_unit_tests(postgres_test postgres_test.cc
  LIBRARIES app_postgres stage8_reference
  LABELS reference)
