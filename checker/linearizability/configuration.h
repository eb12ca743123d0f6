#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace octet::checker {

/// One hypothesis about the history so far: the object's state and the operations that remain to be
/// linearized.
template <class State, class Slots>
struct Configuration {
  Slots open;  // operations that can still take effect
  Slots due;   // subset of `open` that has to take effect before returning
  State state{};
  std::uint32_t last_step = 0;  // id of the list in Steps that holds the operations so far

  /// Returns true if every continuation of `other` is also possible from here, making `other`
  /// redundant. This holds if the two differ only in operations that are optional here (open but
  /// not due).
  bool covers(const Configuration& other) const {
    return state == other.state && other.open.is_equal_outside(open, open - due) &&
           other.due.is_equal_outside(due, open - due);
  }
};

/// Set of configurations that uses covers() to prune redundant ones on insertion.
template <class Model, class Slots>
class Configurations {
 public:
  using Config = Configuration<typename Model::State, Slots>;

  /// Inserts `one` and returns true, unless an existing configuration covers it.
  bool add(Config one) {
    std::vector<std::size_t>& same_state = with_state_[one.state];
    const auto at = [this](std::size_t position) -> Config& { return all_[position]; };
    if (std::ranges::any_of(
            same_state, [&](const Config& rival) { return rival.covers(one); }, at)) {
      return false;
    }

    const auto covered = std::ranges::find_if(
        same_state, [&](const Config& rival) { return one.covers(rival); }, at);
    if (covered != same_state.end()) {
      at(*covered) = std::move(one);
    } else {
      same_state.push_back(all_.size());
      all_.push_back(std::move(one));
    }
    return true;
  }

  std::size_t size() const { return all_.size(); }
  auto begin() { return all_.begin(); }
  auto end() { return all_.end(); }

 private:
  struct Hash {
    std::size_t operator()(const typename Model::State& state) const { return Model::hash(state); }
  };

  std::vector<Config> all_;
  std::unordered_map<typename Model::State, std::vector<std::size_t>, Hash> with_state_;
};

/// Stores the linearization order of each configuration, using linked lists that share their
/// prefixes.
class Steps {
 public:
  /// Returns the id of a new list that extends list `before` by one operation. Id 0 is the empty
  /// list.
  std::uint32_t add(std::uint32_t before, std::size_t operation) {
    all_.push_back({before, static_cast<std::uint32_t>(operation)});
    return count();
  }

  std::uint32_t count() const { return static_cast<std::uint32_t>(all_.size()); }

  /// Discards all but the first `count` lists.
  void truncate(std::uint32_t count) { all_.resize(count); }

  /// Returns a list's operations in order. An optional operation can be linearized twice, in which
  /// case we keep the later position.
  std::vector<std::size_t> list(std::uint32_t number) const {
    std::vector<std::size_t> backwards;
    std::unordered_set<std::size_t> known;
    for (; number != 0; number = all_[number - 1].before) {
      const std::size_t operation = all_[number - 1].operation;
      if (known.insert(operation).second) backwards.push_back(operation);
    }
    return {backwards.rbegin(), backwards.rend()};
  }

 private:
  struct Step {
    std::uint32_t before = 0;
    std::uint32_t operation = 0;
  };
  std::vector<Step> all_;
};

}  // namespace octet::checker
