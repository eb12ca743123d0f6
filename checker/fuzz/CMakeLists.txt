# One program covers every reader of histories and traces, since they share most of their code.
include(fuzz)

set(readers
  checker/edn.cc
  checker/exact_json.cc
  checker/jepsen_entries.cc
  checker/linearizability/explain/timeline.cc
  checker/linearizability/explain/value_text.cc
  checker/linearizability/formats/json_history.cc
  checker/linearizability/formats/spellings.cc
  checker/linearizability/formats/text_history.cc
  checker/linearizability/formats/vocabulary.cc
  checker/linearizability/models/sequential.cc
  checker/trace_operations.cc
  checker/transactions/jepsen_history.cc
  checker/transactions/jepsen_steps.cc
  checker/transactions/trace_history.cc
  runtime/codec/id_text.cc
  runtime/codec/json.cc
  runtime/text/description.cc
  runtime/text/untrusted_text.cc
  runtime/text/utf8.cc
  runtime/trace/event.cc
  runtime/trace/exact_number.cc
  runtime/trace/history.cc
  runtime/trace/compact_json.cc
  runtime/trace/json_lines.cc
  runtime/trace/json_text.cc
  runtime/violation.cc)
list(TRANSFORM readers PREPEND ../../ OUTPUT_VARIABLE inputs)

add_fuzzers(CODECS history IN ../linearizability SOURCES ${readers} LIBRARIES fmt
            DEPENDS ${inputs} ../../runtime/support/fuzz.h ../../runtime/text/json_limits.h)
