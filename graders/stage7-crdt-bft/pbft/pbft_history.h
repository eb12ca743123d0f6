#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "runtime/description.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::pbft::grader {

/// The requests that correct replicas have executed, in order, and what should have come out of
/// them. A function that takes an event returns what is wrong with it, or "".
class History {
 public:
  /// A client has asked for this payment. A Byzantine client may ask for several with one number.
  void invoke(NodeId client, const Invoke& invoke);
  Description execute(NodeId replica, const Executed& executed);
  Description finish(NodeId client, const Result& result);

  /// Returns a violation if a client has the result of a request that nobody has executed.
  Description find_forged_result() const;

  /// The number of requests.
  std::uint64_t size() const { return entries_.size(); }
  /// The accounts after so many requests.
  const Bank& bank(std::uint64_t executed) const { return banks_.at(executed); }

 private:
  using RequestId = std::pair<NodeId, std::uint64_t>;  // the client, and its number

  struct Entry {
    Executed executed;
    NodeId by;  // the first replica
  };

  Description append(NodeId replica, const Executed& executed);
  Description compare_results(RequestId request) const;

  std::multimap<RequestId, Payment> invoked_;
  std::vector<Entry> entries_;
  std::vector<Bank> banks_ = {{}};  // before the first request, and after each
  std::map<RequestId, std::uint64_t> indexes_;
  std::map<NodeId, std::uint64_t> last_indexes_;  // by replica
  std::map<RequestId, std::optional<std::uint64_t>> results_;
};

}  // namespace octet::pbft::grader
