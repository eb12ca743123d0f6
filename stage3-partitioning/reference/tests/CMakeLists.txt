add_unit_tests(stage3_chunks_test chunks_test.cc
  LIBRARIES stage3_reference octet_nemesis
  LABELS reference)
add_unit_tests(stage3_store_node_test store_test.cc
  LIBRARIES stage3_reference
  LABELS reference)
