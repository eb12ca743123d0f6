add_unit_tests(stage4_reference_test batch_test.cc chunks_test.cc reads_test.cc
  LIBRARIES stage4_reference
  LABELS reference)

# The plain reference has its own copies of these files, so that it can be read and released by itself.
unit_labels(labels reference)
register_test(units.PlainRaft.HasCurrentCopies LABELS ${labels} quick
  COMMAND ${CMAKE_SOURCE_DIR}/cmake/check-copies ${CMAKE_CURRENT_SOURCE_DIR}/..
          replication/raft_log.cc replication/raft_log.h store/kv_client.cc store/kv_client.h store/kv_messages.h
          store/store.cc store/store.h)
