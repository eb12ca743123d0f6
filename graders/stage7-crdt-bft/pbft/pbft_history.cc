#include "graders/stage7-crdt-bft/pbft/pbft_history.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/coverage.h"
#include "runtime/describe.h"

namespace octet::pbft::grader {
namespace {

Description to_string(const Payment& payment) {
  const Description from = payment.from.empty() ? "new money" : quote(payment.from);
  return describe("{} from {} to {}", payment.amount, from, quote(payment.to));
}

Description to_string(const Executed& executed) {
  return describe("request {} of client {} ({})", executed.number, executed.client.value,
                  to_string(executed.payment));
}

std::string to_string(const std::optional<std::uint64_t>& balance) {
  return balance ? fmt::format("balance {}", *balance) : "a refusal";
}

}  // namespace

void History::invoke(NodeId client, const Invoke& invoke) {
  invoked_.emplace(RequestId(client, invoke.number), invoke.payment);
}

Violation History::execute(NodeId replica, const Executed& executed) {
  std::uint64_t& last = last_indexes_[replica];
  if (executed.index <= last) {
    return describe("replica {} executes {} at index {}, although it has already reached index {}",
                    replica, to_string(executed), executed.index, last) +
           cite("7f.1");
  }

  if (executed.index > last + 1) grading::mark("a state transfer");
  last = executed.index;
  if (executed.index > entries_.size()) {
    if (Violation error = append(replica, executed); !error.empty()) return error;
  }

  const auto& [expected, by] = entries_[executed.index - 1];
  if (executed == expected) return "";
  const bool is_other_request =
      executed.client != expected.client || executed.number != expected.number;
  if (is_other_request || executed.payment != expected.payment) {
    return describe("at index {}, replica {} executes {}, but replica {} has executed {}",
                    executed.index, replica, to_string(executed), by, to_string(expected)) +
           cite("7f.1");
  }
  return describe("replica {} executes {} with the result {}, but it should be {}", replica,
                  to_string(executed), to_string(executed.balance), to_string(expected.balance)) +
         cite("7f.1");
}

/// Extends the history when a replica is the first to reach an index. Even a state transfer cannot
/// leave a gap, because other replicas have executed the transferred requests.
Violation History::append(NodeId replica, const Executed& executed) {
  const RequestId request(executed.client, executed.number);
  if (executed.index != entries_.size() + 1) {
    return describe(
               "replica {} executes {} at index {}, but no replica has executed a request at index "
               "{}",
               replica, to_string(executed), executed.index, entries_.size() + 1) +
           cite("7f.1");
  }

  const auto [first, end] = invoked_.equal_range(request);
  const bool is_invoked = std::any_of(
      first, end, [&](const auto& invoked) { return invoked.second == executed.payment; });
  if (!is_invoked) {
    return describe("replica {} executes {}, but this client has never asked for it", replica,
                    to_string(executed)) +
           cite("7f.2");
  }

  const auto [index, is_first_time] = indexes_.emplace(request, executed.index);
  if (!is_first_time) {
    return describe("replica {} executes {} at index {}, and has executed it at index {} before",
                    replica, to_string(executed), executed.index, index->second) +
           cite("7f.4");
  }

  Bank bank = banks_.back();
  Executed expected = executed;
  expected.balance = bank.pay(executed.payment);
  banks_.push_back(std::move(bank));
  entries_.push_back({expected, replica});
  return executed == expected ? compare_results(request) : "";
}

Violation History::finish(NodeId client, const Result& result) {
  results_[{client, result.number}] = result.balance;
  return compare_results({client, result.number});
}

Violation History::find_forged_result() const {
  for (const auto& [request, balance] : results_) {
    if (indexes_.contains(request)) continue;
    return describe(
               "client {} reports {} for its request {}, which no correct replica has executed",
               request.first.value, to_string(balance), request.second) +
           cite("7f.4");
  }
  return "";
}

/// Compares the client's result with the replicas' once both are known, in whichever order they
/// arrive.
Violation History::compare_results(RequestId request) const {
  const auto index = indexes_.find(request);
  const auto result = results_.find(request);
  if (index == indexes_.end() || result == results_.end()) return "";

  const Executed& executed = entries_[index->second - 1].executed;
  if (executed.balance == result->second) return "";
  return describe("client {} reports {} for {}, but the result is {}", request.first.value,
                  to_string(result->second), to_string(executed), to_string(executed.balance)) +
         cite("7f.4");
}

}  // namespace octet::pbft::grader
