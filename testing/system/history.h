#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "checker/linearizability/linearizability.h"
#include "runtime/violation.h"
#include "testing/system/specification.h"

namespace octet::grading {

inline constexpr const char* linearizability_property = "the calls are linearizable";

/// The calls of some clients and their results, in the order in which they have happened.
class CallHistory {
 public:
  explicit CallHistory(const Specification& specification) : specification_(specification) {}

  /// Any earlier call of this client that has no result stays open forever.
  void call(NodeId client, Bytes input);

  /// Completes the client's latest call, and fails if that has a result already. `witness` is the
  /// output's number in the trace, or 0.
  Violation complete(NodeId client, Bytes output, std::uint64_t witness);

  /// Returns the input of the client's latest call if that has no result, and otherwise null.
  const Bytes* open_call(NodeId client) const;

  Violation check_all() const;

 private:
  struct Call {
    NodeId client;
    Bytes input;
    Invocation invocation;
    std::size_t called = 0;
    std::size_t returned = checker::Operation::never;
    Bytes output = {};
    Completion completion = {Outcome::unknown};
    std::uint64_t witness = 0;
  };
  using Calls = std::vector<const Call*>;

  Violation check(const std::string& key) const;
  checker::Operation operation_of(const Call& call) const;
  checker::CustomModel model_of(const Calls& calls) const;
  Description describe_call(const Call& call) const;
  Violation explain(const Calls& calls, const checker::Linearizability& found) const;
  std::string expected_results(const Calls& calls, const checker::Linearizability& found) const;
  bool may_write(const Call& call) const;

  const Specification& specification_;
  std::map<std::string, std::deque<Call>> calls_;  // by key
  std::map<NodeId, Call*> open_calls_;
  std::size_t events_ = 0;
};

}  // namespace octet::grading
