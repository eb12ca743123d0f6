add_unit_tests(stage4_reference_test batch_test.cc chunks_test.cc
  LIBRARIES stage4_reference
  LABELS reference)
