#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "checker/linearizability/history.h"
#include "stage4-raft/api/kv.h"

namespace octet::kv::trial {

/// The calls of all clients in a run, and their results.
class KvHistory {
 public:
  /// Starts a call, and returns its number. Requires that `client` has no other call in flight.
  std::size_t begin(std::uint64_t client, const Operation& operation);

  /// The call has taken effect, with this result.
  void done(std::size_t call, const Result& result);
  /// The call has not taken effect, and never will.
  void failed(std::size_t call);

  /// Says why the operations on this call's key are not linearizable. Empty if they are.
  std::string problem(std::size_t call) const;

 private:
  struct Called {
    std::string key;
    checker::Operation operation;
    bool has_failed = false;
  };

  checker::History of_key(const std::string& key) const;
  std::string_view keep(std::string text) { return texts_.emplace_back(std::move(text)); }

  std::deque<Called> calls_;
  std::deque<std::string> texts_;  // the memory of the operations' keys and values
  std::size_t last_place_ = 0;
};

/// Whether the result is of the kind that belongs to this operation.
bool fits(const Operation& operation, const Result& result);

}  // namespace octet::kv::trial
