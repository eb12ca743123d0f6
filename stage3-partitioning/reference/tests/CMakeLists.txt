add_unit_tests(stage3_chunks_test chunks_test.cc
  LIBRARIES stage3_reference octet_testing
  LABELS reference)
add_unit_tests(stage3_store_node_test store_test.cc
  LIBRARIES stage3_reference
  LABELS reference)

# The plain reference has its own copies of these files, so that it can be read and released by itself.
unit_labels(labels reference)
register_test(units.PlainStore.HasCurrentCopies LABELS ${labels} quick
  COMMAND ${CMAKE_SOURCE_DIR}/cmake/check-copies ${CMAKE_CURRENT_SOURCE_DIR}/..
          rebalancing/plan.cc rebalancing/plan.h rebalancing/shard_server.cc rebalancing/shard_server.h
          rebalancing/shard_state.cc rebalancing/shard_state.h quorums/quorum.h)
