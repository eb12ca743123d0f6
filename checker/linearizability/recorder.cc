#include "checker/linearizability/recorder.h"

#include <stdexcept>

#include "checker/linearizability/explain/report.h"
#include "checker/linearizability/linearizability.h"

namespace octet::checker {

std::size_t Recorder::invoke(std::uint64_t client, Invocation invocation) {
  calls_.push_back({client, std::move(invocation), ++events_});
  return calls_.size() - 1;
}

void Recorder::ok(std::size_t call, std::string result, bool succeeded) {
  calls_[call].returned = ++events_;
  calls_[call].result = std::move(result);
  calls_[call].succeeded = succeeded;
}

Operations Recorder::operations_on(const std::string& key) const {
  Operations operations;
  for (std::size_t i = 0; i < calls_.size(); ++i) {
    const auto& [client, what, called, returned, result, succeeded, failed] = calls_[i];
    if (what.key != key || failed) continue;
    operations.push_back({.client = client,
                          .kind = what.kind,
                          .succeeded = succeeded,
                          .called = called,
                          .returned = returned,
                          .argument = what.argument,
                          .expected = what.expected,
                          .result = result,
                          .line = i + 1});
  }
  return operations;
}

std::string Recorder::why_not_linearizable(const std::string& key) const {
  return why_not_linearizable(key, operations_on(key));
}

std::string Recorder::why_not_linearizable(const std::string& key,
                                           const Operations& operations) const {
  if (operations.empty()) return "";

  const Linearizability found = check_linearizability(operations);
  if (found.verdict == Linearizability::Verdict::yes) return "";
  if (found.verdict == Linearizability::Verdict::undecided) {
    throw std::logic_error("a history of this test is too long for the checker");
  }

  const History history{.objects = {{key, operations}}, .unit = noun_, .texts = {}};
  const Violation whole = first_violation(operations, found);
  return sentence_of(whole, history, key) + ".\n" + events_of(shrink(whole), whole, history);
}

}  // namespace octet::checker
