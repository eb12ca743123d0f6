#pragma once

#include <optional>
#include <unordered_map>

#include "checker/linearizability/operation.h"

namespace octet::checker {

/// SequentialModel of a lock, whose state is the current holder. Holders that will never release
/// the lock are indistinguishable, so we merge them into `held_forever`.
class LockModel {
 public:
  using State = std::uint64_t;

  explicit LockModel(const Operations& operations);

  static State initial_state() { return {}; }
  static std::size_t hash(State state) { return state * 0xbf58476d1ce4e5b9; }
  bool enables_others(std::size_t operation) const;
  bool changes_nothing(State state, std::size_t operation) const;
  std::optional<State> after(State state, std::size_t operation, std::size_t now) const;
  State canonicalize(State state, std::size_t now) const;
  bool overwrites(std::size_t) const { return false; }
  bool may_be_overwritten(std::size_t) const { return false; }

 private:
  static constexpr State free = 0;
  static constexpr State held_forever = ~State{0};
  static State held_by(std::uint64_t client) { return client + 1; }

  const Operations& operations_;
  std::unordered_map<State, std::size_t> last_release_;  // by holder: latest return of a release
};

}  // namespace octet::checker
