# Checks client histories for linearizability and transaction isolation.
add_library(octet_history STATIC
  edn.cc
  exact_json.cc
  jepsen_entries.cc
  trace_operations.cc
  linearizability/check_history.cc
  linearizability/history.cc
  linearizability/linearizability.cc
  linearizability/recorder.cc
  linearizability/explain/removals.cc
  linearizability/explain/report.cc
  linearizability/explain/shrink.cc
  linearizability/explain/timeline.cc
  linearizability/explain/unique_pieces.cc
  linearizability/explain/value_text.cc
  linearizability/explain/violation.cc
  linearizability/formats/json_history.cc
  linearizability/formats/spellings.cc
  linearizability/formats/text_history.cc
  linearizability/formats/vocabulary.cc
  linearizability/models/value_model.cc
  linearizability/models/lock_model.cc
  linearizability/models/queue_model.cc
  linearizability/models/sequential.cc
  linearizability/models/value_trie.cc
  transactions/accesses.cc
  transactions/dependencies.cc
  transactions/graph.cc
  transactions/isolation.cc
  transactions/jepsen_history.cc
  transactions/jepsen_steps.cc
  transactions/order_search.cc
  transactions/proof.cc
  transactions/replay_search.cc
  transactions/session_order.cc
  transactions/topological_order.cc
  transactions/trace_history.cc
  transactions/versions.cc)
target_link_libraries(octet_history
  PUBLIC octet_worlds
  PRIVATE octet_strict fmt::fmt nlohmann_json::nlohmann_json)
optimize(octet_history)  # keeps long histories fast in development builds

add_unit_tests(history_test
  linearizability/tests/brute_force.cc
  linearizability/tests/evidence_test.cc
  linearizability/tests/exactness_test.cc
  linearizability/tests/linearizability_test.cc
  linearizability/tests/random_history.cc
  linearizability/tests/read_test.cc
  linearizability/tests/report_test.cc
  linearizability/tests/shrink_test.cc
  transactions/tests/all_orders_test.cc
  transactions/tests/anomalies_test.cc
  transactions/tests/database.cc
  transactions/tests/jepsen_history_test.cc
  transactions/tests/trace_history_test.cc
  LIBRARIES octet_history)
if(TARGET history_test)
  optimize(history_test)  # brute-forces thousands of histories
endif()

add_folders(fuzz)
