#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checker/linearizability/operation.h"

namespace octet::checker {

/// SequentialModel of a FIFO queue. The state lists the elements from front to back, with each
/// distinct value interned as a number (a u32string gives us hashing and comparison for free).
///
/// A naive search is intractable, because n concurrent enqueues produce n! different queues and a
/// wrong order isn't refuted until much later, when the elements reach the front. Since we know the
/// whole history, we can avoid most of these states in three ways.
///
/// First, an element that no later dequeue returns matters only by occupying a place, so we replace
/// it with the placeholder `never_dequeued`. If neither x nor y is ever returned, the queues
/// [a x y] and [a y x] both become [a 0 0].
///
/// Second, a placeholder blocks the queue forever, making the elements behind it unobservable. We
/// therefore truncate the state after the first placeholder, leaving [a 0]. This is disabled if any
/// dequeue has an unknown outcome, since that dequeue could have removed the placeholder.
///
/// Third, we reject a wrong order at the enqueue. If the dequeue of b returned before the dequeue
/// of a was called, then b can't be queued behind a. This applies only to values that are enqueued
/// and dequeued exactly once, as otherwise we can't tell which dequeue belongs to which enqueue.
class QueueModel {
 public:
  using State = std::u32string;

  explicit QueueModel(const Operations& operations);

  static State initial_state() { return {}; }
  static std::size_t hash(const State& state) { return std::hash<State>()(state); }
  bool enables_others(std::size_t operation) const;
  bool changes_nothing(const State& state, std::size_t operation) const;
  std::optional<State> after(const State& state, std::size_t operation, std::size_t now) const;
  State canonicalize(State state, std::size_t now) const;
  bool overwrites(std::size_t) const { return false; }
  bool may_be_overwritten(std::size_t) const { return false; }

 private:
  static constexpr char32_t never_dequeued = 0;

  /// What the history tells us about one distinct value.
  struct Value {
    int enqueues = 0;
    int dequeues = 0;
    int needed = 0;  // `dequeues`, excluding the history's last return (see find_times())
    std::size_t last_returned = 0;  // latest return of a dequeue of this value
    // Call and return of the dequeue, if the value is enqueued and dequeued exactly once. The
    // defaults impose no constraint.
    std::size_t from = 0;
    std::size_t until = Operation::never;
  };

  void count(std::size_t operation);
  void find_times();
  bool is_never_dequeued(std::size_t operation) const;
  bool keeps_fifo_order(const State& before, char32_t value) const;

  const Operations& operations_;
  std::vector<char32_t> value_;    // by operation: its interned value
  std::vector<Value> values_{1};   // by interned value
  bool has_open_dequeue_ = false;  // some dequeue has an unknown outcome
};

}  // namespace octet::checker
