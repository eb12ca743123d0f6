#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <utility>

#include "checker/linearizability/operation.h"

namespace octet::checker {

/// One client request to a key-value store.
struct Invocation {
  using Kind = Operation::Kind;

  std::string key;
  Kind kind = Kind::get;
  std::string argument = {};
  std::string expected = {};
};

/// Records the history of a key-value store during a test, using Jepsen's invoke, ok and fail
/// events. Until a call is marked ok or failed, it could take effect at any later time, or never.
class Recorder {
 public:
  /// Failure messages will refer to calls as `noun` 1, `noun` 2, and so on.
  explicit Recorder(std::string noun = "call") : noun_(std::move(noun)) {}

  /// Returns the index of the new call. Requires that `client` has no other call in flight.
  std::size_t invoke(std::uint64_t client, Invocation invocation);
  /// Records that the call took effect, along with the `result` of a get or whether a cas
  /// `succeeded`.
  void ok(std::size_t call, std::string result = {}, bool succeeded = true);
  /// Records that the call has not taken effect and never will.
  void fail(std::size_t call) { calls_[call].has_failed = true; }

  std::size_t size() const { return calls_.size(); }
  const std::string& key(std::size_t call) const { return calls_[call].invocation.key; }
  bool has_failed(std::size_t call) const { return calls_[call].has_failed; }
  /// Returns true if call `one` returned before `other` was invoked.
  bool precedes(std::size_t one, std::size_t other) const {
    return calls_[one].returned < calls_[other].called;
  }

  /// Returns the calls on this key, except for failed ones. Their strings point into the recorder.
  Operations operations_on(const std::string& key) const;

  /// Describes a violation in the key's history (or in `operations`), or returns "" if there is
  /// none. Throws std::logic_error if the search is inconclusive.
  std::string why_not_linearizable(const std::string& key) const;
  std::string why_not_linearizable(const std::string& key, const Operations& operations) const;

 private:
  struct Call {
    std::uint64_t client = 0;
    Invocation invocation;
    std::size_t called = 0;
    std::size_t returned = Operation::never;
    std::string result = {};
    bool succeeded = true;
    bool has_failed = false;
  };

  std::string noun_;
  std::deque<Call> calls_;
  std::size_t events_ = 0;
};

}  // namespace octet::checker
