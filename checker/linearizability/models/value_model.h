#pragma once

#include <optional>
#include <vector>

#include "checker/linearizability/models/value_trie.h"
#include "checker/linearizability/operation.h"

namespace octet::checker {

/// SequentialModel of a key or register. Representing the value by its position in a ValueTrie
/// keeps the state to one integer and merges all values that no later operation can observe.
class ValueModel {
 public:
  using State = ValueTrie::Position;

  explicit ValueModel(const Operations& operations);

  State initial_state() const;
  static std::size_t hash(State state) { return state * 0xbf58476d1ce4e5b9; }
  bool enables_others(std::size_t operation) const;
  bool changes_nothing(State state, std::size_t operation) const;
  std::optional<State> after(State state, std::size_t operation, std::size_t now) const;
  State canonicalize(State state, std::size_t now) const;
  bool overwrites(std::size_t operation) const { return operations_[operation].only_writes(); }
  bool may_be_overwritten(std::size_t operation) const;

 private:
  /// The state of an object whose value is nil, which has no position in the trie.
  static constexpr State absent = ValueTrie::unseen - 1;

  State state_of(std::string_view value) const;
  static bool writes(const Operation& operation);
  static bool proves_value(const Operation& operation);
  static std::string_view seen(const Operation& operation);
  void find_observed_writes(std::size_t last);
  bool is_unobservable(std::size_t operation) const;

  /// Whether a write's text appears in some observed value. If only the last operation to return
  /// saw the text, we use `maybe`, so that a wrong result of that operation isn't blamed on an
  /// earlier one.
  enum class Observed : std::uint8_t { never, maybe, surely };

  const Operations& operations_;
  bool has_nil_;  // otherwise, the byte that stands for nil is an ordinary value
  ValueTrie trie_;
  std::vector<State> seen_;         // by operation: the value read or expected
  std::vector<Observed> observed_;  // by operation
  bool has_other_cas_ = false;      // some cas failed to swap or has an unknown outcome
};

}  // namespace octet::checker
