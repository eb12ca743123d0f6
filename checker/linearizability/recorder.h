#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <utility>

#include "checker/linearizability/operation.h"

namespace octet::checker {

/// What a client asks a key-value store to do.
struct Invocation {
  std::string key;
  Operation::Kind kind = Operation::Kind::get;
  std::string argument = {};
  std::string expected = {};
};

/// Records the history of a key-value store while a test runs, with Jepsen's events: invoke, ok and
/// fail. A call without an ok or a fail may take effect at any later time, or never.
class Recorder {
 public:
  /// Explanations count the calls from 1, and use this word for them.
  explicit Recorder(std::string noun = "call") : noun_(std::move(noun)) {}

  /// Returns the index of the new call. Requires that `client` has no other call in flight.
  std::size_t invoke(std::uint64_t client, Invocation invocation);
  /// The call has taken effect. A get has read `result`, and a cas has `succeeded` or not.
  void ok(std::size_t call, std::string result = {}, bool succeeded = true);
  /// The call has not taken effect, and never will.
  void fail(std::size_t call) { calls_[call].has_failed = true; }

  std::size_t size() const { return calls_.size(); }
  const std::string& key(std::size_t call) const { return calls_[call].invocation.key; }
  bool has_failed(std::size_t call) const { return calls_[call].has_failed; }
  /// Whether one call had returned when the other was invoked.
  bool precedes(std::size_t one, std::size_t other) const {
    return calls_[one].returned < calls_[other].called;
  }

  /// The calls on this key that have not failed. They refer to the memory of the recorder.
  Operations operations_on(const std::string& key) const;

  /// Returns "" if all operations on the key, or these, are linearizable. Throws std::logic_error
  /// if the history is too long to decide.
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
