# The checker of linearizability.
add_library(octet_history STATIC
  check_history.cc
  history.cc
  linearizability.cc
  explain/removals.cc
  explain/report.cc
  explain/shrink.cc
  explain/timeline.cc
  explain/unique_pieces.cc
  explain/value_text.cc
  explain/violation.cc
  formats/edn.cc
  formats/json_history.cc
  formats/text_history.cc
  formats/vocabulary.cc
  models/value_model.cc
  models/lock_model.cc
  models/queue_model.cc
  models/sequential.cc
  models/value_trie.cc)
target_link_libraries(octet_history
  PUBLIC octet_worlds
  PRIVATE octet_strict fmt::fmt nlohmann_json::nlohmann_json)
target_compile_options(octet_history PRIVATE ${optimised})  # fast enough for long histories in everyday work

add_unit_tests(history_test
  tests/brute_force.cc
  tests/linearizability_test.cc
  tests/made_history.cc
  tests/read_test.cc
  tests/report_test.cc
  tests/shrink_test.cc
  LIBRARIES octet_history)
