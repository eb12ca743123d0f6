add_unit_tests(stage4_batch_test batch_test.cc
  LIBRARIES stage4_reference
  LABELS reference)
