#include "checker/linearizability/models/queue_model.h"

#include <algorithm>
#include <unordered_map>

namespace octet::checker {

using Kind = Operation::Kind;

namespace {

bool dequeues_value(const Operation& each) {
  return each.kind == Kind::dequeue && each.is_known() && each.succeeded;
}

}  // namespace

QueueModel::QueueModel(const Operations& operations) : operations_(operations) {
  std::unordered_map<std::string_view, char32_t> numbers;
  for (std::size_t i = 0; i < operations_.size(); ++i) {
    const Operation& each = operations_[i];
    has_open_dequeue_ |= each.kind == Kind::dequeue && !each.is_known();
    if (each.kind == Kind::dequeue && !dequeues_value(each)) {
      value_.push_back(never_dequeued);
      continue;
    }

    const auto number = static_cast<char32_t>(values_.size());
    const std::string_view text = dequeues_value(each) ? each.result : each.argument;
    const auto [value, is_new] = numbers.emplace(text, number);
    if (is_new) values_.emplace_back();
    value_.push_back(value->second);
    count(i);
  }

  find_times();
}

void QueueModel::count(std::size_t operation) {
  Value& value = values_[value_[operation]];
  if (!dequeues_value(operations_[operation])) {
    ++value.enqueues;
    return;
  }
  ++value.dequeues;
  value.last_returned = std::max(value.last_returned, operations_[operation].returned);
}

/// Computes the lookahead used for pruning. We exclude the last return so that, if its result is
/// wrong, the search fails there instead of at an innocent earlier operation.
void QueueModel::find_times() {
  const std::size_t last = last_to_return(operations_);
  for (std::size_t i = 0; i < operations_.size(); ++i) {
    Value& value = values_[value_[i]];
    if (!dequeues_value(operations_[i]) || i == last) continue;
    ++value.needed;
    if (value.enqueues != 1 || value.dequeues != 1) continue;
    value.from = operations_[i].called;
    value.until = operations_[i].returned;
  }
  // A placeholder never leaves the queue, so we set its dequeue time to `never`. This makes
  // keeps_fifo_order() refuse to enqueue a value behind it if we know when that value is dequeued.
  if (!has_open_dequeue_) values_[never_dequeued].from = Operation::never;
}

/// Returns true for an enqueue whose element can never leave the queue.
bool QueueModel::is_never_dequeued(std::size_t operation) const {
  return operations_[operation].kind == Kind::enqueue && !has_open_dequeue_ &&
         values_[value_[operation]].dequeues == 0;
}

bool QueueModel::enables_others(std::size_t operation) const {
  const Operation& each = operations_[operation];
  return each.kind == Kind::dequeue ? each.may_succeed() : values_[value_[operation]].dequeues > 0;
}

bool QueueModel::changes_nothing(const State& state, std::size_t operation) const {
  const Operation& each = operations_[operation];
  if (each.kind == Kind::dequeue) return each.is_known() && !each.succeeded && state.empty();
  return is_never_dequeued(operation) && !state.empty() && state.back() == never_dequeued;
}

/// Returns false if `value` is known to leave the queue before one of the elements ahead of it.
bool QueueModel::keeps_fifo_order(const State& before, char32_t value) const {
  return std::ranges::none_of(
      before, [&](char32_t other) { return values_[value].until < values_[other].from; });
}

std::optional<QueueModel::State> QueueModel::after(const State& state, std::size_t operation,
                                                   std::size_t now) const {
  const Operation& each = operations_[operation];
  const char32_t value = value_[operation];
  if (each.kind == Kind::enqueue) {
    if (!keeps_fifo_order(state, value)) return std::nullopt;
    return canonicalize(state + value, now);
  }

  if (state.empty() || !each.may_succeed()) return std::nullopt;
  // A dequeue with an unknown outcome can take only an element that the known dequeues don't need.
  const Value& first = values_[state[0]];
  const bool is_spare = state[0] == never_dequeued || first.needed < first.enqueues;
  if (each.is_known() ? state[0] != value : !is_spare) return std::nullopt;
  return state.substr(1);
}

QueueModel::State QueueModel::canonicalize(State state, std::size_t now) const {
  for (char32_t& value : state) {
    if (values_[value].last_returned < now) value = never_dequeued;
  }

  const std::size_t first = state.find(never_dequeued);
  if (!has_open_dequeue_ && first != State::npos) state.resize(first + 1);
  return state;
}

}  // namespace octet::checker
