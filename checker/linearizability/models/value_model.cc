#include "checker/linearizability/models/value_model.h"

#include <algorithm>

#include "checker/linearizability/explain/unique_pieces.h"

namespace octet::checker {

using Kind = Operation::Kind;

ValueModel::ValueModel(const Operations& operations)
    : operations_(operations), has_nil_(!operations.empty() && operations.front().starts_as_nil) {
  const std::size_t last = last_to_return(operations_);
  for (std::size_t i = 0; i < operations_.size(); ++i) {
    const Operation& each = operations_[i];
    if (each.only_reads() && !each.is_known()) continue;  // its result is unknown
    if (each.only_reads() || each.kind == Kind::cas) {
      trie_.add(seen(each), each.returned, proves_value(each) && i != last);
    }
  }

  find_observed_writes(last);
  for (const Operation& each : operations_) seen_.push_back(state_of(seen(each)));
}

ValueModel::State ValueModel::initial_state() const {
  return has_nil_ ? absent : ValueTrie::empty;
}

ValueModel::State ValueModel::canonicalize(State state, std::size_t now) const {
  return state == absent ? absent : trie_.at(state, now);
}

ValueModel::State ValueModel::state_of(std::string_view value) const {
  return has_nil_ && value == nil ? absent : trie_.walk(ValueTrie::empty, value);
}

/// Returns true if the operation might change the value.
bool ValueModel::writes(const Operation& operation) {
  if (operation.kind == Kind::cas) return operation.may_succeed();
  return !operation.only_reads();
}

/// Returns true if the result reveals the exact value that the operation found.
bool ValueModel::proves_value(const Operation& operation) {
  if (!operation.is_known()) return false;
  return operation.only_reads() || (operation.kind == Kind::cas && operation.succeeded);
}

/// Returns the result of a read or the expected value of a cas.
std::string_view ValueModel::seen(const Operation& operation) {
  return operation.only_reads() ? operation.result : operation.expected;
}

/// Fills in observed_ and has_other_cas_, where `last` is the last operation to return.
void ValueModel::find_observed_writes(std::size_t last) {
  observed_.resize(operations_.size(), Observed::maybe);
  has_other_cas_ = std::ranges::any_of(operations_, [](const Operation& each) {
    return each.kind == Kind::cas && !proves_value(each);
  });

  const Writers writers = writers_of_unique_pieces(operations_);
  if (writers.empty()) return;
  for (const auto& [text, writer] : writers) observed_[writer] = Observed::never;

  const auto raise = [&](std::string_view piece, Observed observed) {
    const auto writer = writers.find(piece);
    if (writer != writers.end()) {
      observed_[writer->second] = std::max(observed_[writer->second], observed);
    }
  };

  const char end = writers.begin()->first.back();
  trie_.for_each_observed_piece(end,
                                [&](std::string_view piece) { raise(piece, Observed::surely); });
  if (last == operations_.size() || !proves_value(operations_[last])) return;
  for_each_piece(seen(operations_[last]), end,
                 [&](std::string_view piece) { raise(piece, Observed::maybe); });
}

/// Returns true if this write can't have influenced any result. We can't be sure if some cas failed
/// or has an unknown outcome, since any write might be the reason.
bool ValueModel::is_unobservable(std::size_t operation) const {
  return observed_[operation] == Observed::never && !has_other_cas_;
}

bool ValueModel::enables_others(std::size_t operation) const {
  const Operation& each = operations_[operation];
  const bool needs_a_value = each.kind == Kind::cas && each.is_known();
  return writes(each) && (needs_a_value || !is_unobservable(operation));
}

bool ValueModel::may_be_overwritten(std::size_t operation) const {
  const Operation& each = operations_[operation];
  return (each.only_writes() || each.kind == Kind::append) &&
         observed_[operation] != Observed::surely;
}

bool ValueModel::changes_nothing(State state, std::size_t index) const {
  const Operation& operation = operations_[index];
  if (operation.only_reads()) return state == seen_[index];
  if (!writes(operation)) return state != seen_[index];

  // An unobservable write changes nothing if it only turns one unseen value into another.
  if (!is_unobservable(index) || state != ValueTrie::unseen) return false;
  if (operation.kind == Kind::append) return true;
  return operation.only_writes() && state_of(operation.argument) == ValueTrie::unseen;
}

std::optional<ValueModel::State> ValueModel::after(State state, std::size_t index,
                                                   std::size_t now) const {
  const Operation& operation = operations_[index];
  if (!writes(operation)) return std::nullopt;
  if (operation.kind == Kind::cas && state != seen_[index]) return std::nullopt;

  const bool extends = operation.kind == Kind::append && state != absent;
  const State next = canonicalize(
      extends ? trie_.walk(state, operation.argument) : state_of(operation.argument), now);
  // Prune early: some result contains this write's text, but no remaining operation sees the value
  // that the write would produce in this order.
  if (observed_[index] == Observed::surely && next == ValueTrie::unseen) return std::nullopt;
  return next;
}

}  // namespace octet::checker
