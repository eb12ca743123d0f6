// Checks that any input is either rejected with a ParseError or read as a well-formed history, and
// that a trace survives a round trip.
#include <sstream>

#include "checker/linearizability/history.h"
#include "checker/transactions/jepsen_history.h"
#include "checker/transactions/trace_history.h"
#include "runtime/support/fuzz.h"

namespace {

using namespace octet;

void check_operations(const std::string& text) {
  const checker::History history = checker::read_history(text);
  for (const auto& [name, operations] : history.objects) {
    for (const checker::Operation& each : operations) {
      fuzz::require(each.called < each.returned, "an operation returns before its call");
    }
  }
}

void check_transactions(const std::string& text) {
  checker::has_transactions(text);
  for (const checker::Transaction& each : checker::read_transactions(text)) {
    const bool is_open = each.outcome == checker::Transaction::Outcome::unknown;
    fuzz::require(is_open || each.called <= each.returned, "a transaction returns before its call");
  }
}

void check_trace(const std::string& text) {
  std::istringstream in(text);
  const trace::Trace run = trace::read_json_lines(in);

  std::stringstream copy;
  trace::write_json_lines(copy, run);
  try {
    fuzz::require(trace::read_json_lines(copy).events.size() == run.events.size(),
                  "writing and rereading the trace changed its length");
  } catch (const trace::ParseError& problem) {
    fuzz::require(false, problem.what());
  }
  checker::transactions_of(run);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const char* data, std::size_t size) {
  const std::string text(data, size);
  const auto others = checker::is_trace(text) ? check_trace : check_transactions;
  for (const auto check : {check_operations, others}) {
    try {
      check(text);
    } catch (const trace::ParseError&) {
      continue;
    }
  }
  return 0;
}
