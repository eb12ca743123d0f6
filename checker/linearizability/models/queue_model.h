#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checker/linearizability/operation.h"

namespace octet::checker {

/// The model of a queue (SequentialModel). The state is the list of its values as numbers, the
/// first value in front. A value that no later dequeue returns is 0. The values behind a 0 are left
/// out, unless an unknown dequeue might remove that value.
class QueueModel {
 public:
  using State = std::u32string;

  explicit QueueModel(const Operations& operations);

  static std::size_t hash(const State& state) { return std::hash<State>()(state); }
  bool enables_others(std::size_t operation) const;
  bool changes_nothing(const State& state, std::size_t operation) const;
  std::optional<State> after(const State& state, std::size_t operation, std::size_t now) const;
  State canonicalize(State state, std::size_t now) const;
  bool overwrites(std::size_t) const { return false; }
  bool may_be_overwritten(std::size_t) const { return false; }

 private:
  static constexpr char32_t never_dequeued = 0;

  /// The dequeues that return a value.
  struct Value {
    int enqueues = 0;
    int dequeues = 0;
    int needed = 0;  // the dequeues without the last return, which the search must not use before
    std::size_t last_returned = 0;  // when the last of them returned
    // The time of the dequeue, if exactly one enqueue and one dequeue have this value.
    std::size_t from = 0;
    std::size_t until = Operation::never;
  };

  void count(std::size_t operation);
  void find_times();
  bool is_never_dequeued(std::size_t operation) const;
  bool keeps_fifo_order(const State& before, char32_t value) const;

  const Operations& operations_;
  std::vector<char32_t> value_;    // the number of each operation's value
  std::vector<Value> values_{1};   // by number
  bool has_open_dequeue_ = false;  // whether the outcome of a dequeue is unknown
};

}  // namespace octet::checker
