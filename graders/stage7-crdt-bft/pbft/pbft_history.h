#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "runtime/violation.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::pbft::grader {

/// Checks executions and client results against a sequential model of the bank. Methods that take
/// an event return the violation, or "" if there is none.
class History {
 public:
  /// Records a request, allowing a Byzantine client to use one number for several payments.
  void invoke(NodeId client, const Invoke& invoke);
  Violation execute(NodeId replica, const Executed& executed);
  Violation finish(NodeId client, const Result& result);

  /// Returns a violation if a client accepted a result for a request that was never executed.
  Violation find_forged_result() const;

  /// Returns the number of requests executed so far.
  std::uint64_t size() const { return entries_.size(); }
  /// Returns the expected state after the first `executed` requests.
  const Bank& bank(std::uint64_t executed) const { return banks_.at(executed); }

 private:
  using RequestId = std::pair<NodeId, std::uint64_t>;  // client and request number

  struct Entry {
    Executed executed;
    NodeId by;  // first replica to execute the request
  };

  Violation append(NodeId replica, const Executed& executed);
  Violation compare_results(RequestId request) const;

  std::multimap<RequestId, Payment> invoked_;
  std::vector<Entry> entries_;
  std::vector<Bank> banks_ = {{}};  // before the first request, and after each
  std::map<RequestId, std::uint64_t> indexes_;
  std::map<NodeId, std::uint64_t> last_indexes_;  // by replica
  std::map<RequestId, std::optional<std::uint64_t>> results_;
};

}  // namespace octet::pbft::grader
