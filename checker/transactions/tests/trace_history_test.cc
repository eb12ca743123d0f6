#include "checker/transactions/trace_history.h"

#include <gtest/gtest.h>

#include "checker/transactions/isolation.h"
#include "runtime/trace/json_lines.h"

namespace octet::checker {
namespace {

/// Appends a call to the trace, followed by its result unless `result` is empty.
void call(trace::Trace& run, const char* name, const char* fields, const std::string& result) {
  const std::uint64_t id = run.events.size() + 1;
  run.events.push_back({.kind = trace::Event::Kind::call, .id = id, .name = name, .json = fields});
  if (result.empty()) return;
  run.events.push_back(
      {.kind = trace::Event::Kind::result, .id = id, .name = "ok", .json = result});
}

std::string anomaly_in(const trace::Trace& run) {
  return check_isolation(transactions_of(run), Level::strict_serializable).anomaly;
}

TEST(TransactionsOfARun, ReadsConditionsAndRejectionsAllCount) {
  trace::Trace run;
  call(run, "Append", R"({"key":"x","value":"1,"})", "{}");
  call(run, "Transaction", R"({"expected":{},"steps":[{"Append":{"key":"x","value":"2,"}}]})", "");
  call(run, "Transaction", R"({"expected":{"x":"1,2,"},"steps":[{"Get":{"key":"y"}}]})",
       R"({"results":[{"Value":{"value":""}}]})");
  call(run, "Cas", R"({"key":"x","expected":"","value":""})", R"({"swapped":false})");
  EXPECT_EQ(anomaly_in(run), "");

  call(run, "Transaction", R"({"expected":{"x":""},"steps":[]})", R"({"key":"x","value":"1,"})");
  EXPECT_EQ(anomaly_in(run), "stale read");
}

TEST(TransactionsOfARun, OtherWritesAreRefused) {
  for (const char* step : {R"({"Put":{"key":"x","value":"1,"}})", R"({"Append":{"key":7}})", "{}",
                           R"({"Append":{"key":"x","value":""}})"}) {
    trace::Trace run;
    call(run, "Transaction", (R"({"expected":{},"steps":[)" + std::string(step) + "]}").c_str(),
         "");
    EXPECT_THROW(transactions_of(run), trace::ParseError) << step;
  }
}

}  // namespace
}  // namespace octet::checker
