add_unit_tests(stage7_reference_test hotstuff_test.cc pbft_test.cc text_test.cc
  LIBRARIES stage7_reference
  LABELS reference)
