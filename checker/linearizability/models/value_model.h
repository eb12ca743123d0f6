#pragma once

#include <optional>
#include <vector>

#include "checker/linearizability/models/value_trie.h"
#include "checker/linearizability/operation.h"

namespace octet::checker {

/// The model of a key in a store, or of a register (SequentialModel). The state is a position in
/// the trie of all values that operations see. So a state is one number, however long the value is,
/// and all values that no later operation sees are the same state.
class ValueModel {
 public:
  using State = ValueTrie::Position;

  explicit ValueModel(const Operations& operations);

  static std::size_t hash(State state) { return state * 0xbf58476d1ce4e5b9; }
  bool enables_others(std::size_t operation) const;
  bool changes_nothing(State state, std::size_t operation) const;
  std::optional<State> after(State state, std::size_t operation, std::size_t now) const;
  State canonicalize(State state, std::size_t now) const { return trie_.at(state, now); }
  bool overwrites(std::size_t operation) const { return operations_[operation].only_writes(); }
  bool may_be_overwritten(std::size_t operation) const;

 private:
  static bool writes(const Operation& operation);
  static bool proves_value(const Operation& operation);
  static std::string_view seen(const Operation& operation);
  void find_observed_writes(std::size_t last);
  bool is_unobservable(std::size_t operation) const;

  /// Whether an operation returns a value that contains the text of a write. The result of the last
  /// return counts as "maybe", because the search must not use it before.
  enum class Observed : std::uint8_t { never, maybe, surely };

  const Operations& operations_;
  ValueTrie trie_;
  std::vector<State> seen_;         // the value that each operation sees
  std::vector<Observed> observed_;  // for each operation, whether its write is seen
  bool has_other_cas_ = false;      // whether a cas did not swap or is unknown
};

}  // namespace octet::checker
