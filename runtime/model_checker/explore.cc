#include "runtime/model_checker/explore.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <utility>

#include "runtime/model_checker/counterexample.h"
#include "runtime/model_checker/transitions.h"
#include "runtime/setup_error.h"
#include "runtime/support/builtin_properties.h"

namespace octet::model_checker {
namespace {

using End = Result::End;

/// Path from the initial state, in which each step is an index into that state's transitions.
using Path = std::vector<Id>;

std::uint8_t budget(std::uint32_t maximum) {
  if (maximum > 255) throw SetupError("a model allows at most 255 faults of each kind");
  return static_cast<std::uint8_t>(maximum);
}

std::string quoted(const std::string& name) {
  return "\"" + name + "\"";
}

bool is_met(const Model::Condition& condition, std::string_view kind, const Snapshot& snapshot) {
  return guarded([&] { return condition.is_met(snapshot); },
                 [&] { return "the " + std::string(kind) + " " + quoted(condition.name); });
}

/// Breadth-first search from the root, which is the state after the model's prefix or, without a
/// prefix, the state before startup. A state's level is its distance from the root.
///
/// Methods that return an optional End use nullopt to mean that the search should continue.
class BreadthFirst {
 public:
  BreadthFirst(const Model& model, const Bounds& bounds)
      : bounds_(bounds),
        catalog_(model),
        transitions_(catalog_, bounds.max_choices),
        start_(model.prefix.empty() ? model.nodes.size() : 0),
        unreached_(model.goals.size()) {
    if (start_ == 0 && model.prefix.size() < model.nodes.size())
      throw SetupError("a prefix must begin with every node's start event");
    if (std::max<std::uint64_t>(bounds.max_states, bounds.max_depth) >=
        std::numeric_limits<Id>::max())
      throw SetupError("max_states and max_depth must be less than 2^32 - 1");
    if (bounds.max_choices == 0) throw SetupError("max_choices must be positive");

    for (const auto& goal : model.goals) result_.goals.push_back({.name = goal.name});
  }

  Result run() {
    const End end = visit_all();
    const bool lacks_choices = end == End::exhausted && transitions_.truncated_choices();
    result_.end = lacks_choices ? End::max_choices : end;
    return std::move(result_);
  }

 private:
  End visit_all() {
    if (const auto end = replay_prefix()) return *end;
    const Id root = visited_.insert({.fingerprint = state_.fingerprint()}).number;
    if (const auto end = visit(root, state_, 0)) return end_at(path_to_root_, *end);

    for (std::size_t level = 0; !frontier_.empty(); ++level) {
      if (level == start_ + bounds_.max_depth) return end_at_last_level();
      for (std::uint64_t left = std::exchange(queued_, 0); left > 0; --left) {
        if (const auto end = expand(level + 1)) return *end;
      }
    }
    return End::exhausted;
  }

  /// Executes the model's prefix, leaving the root in state_.
  std::optional<End> replay_prefix() {
    state_ = initial_state();
    for (const Event& event : catalog_.model.prefix) {
      transitions_.list(state_, enabled_);
      const auto found = std::ranges::find(enabled_, event, [&](const Transition& transition) {
        return transitions_.event(transition);
      });
      if (found == enabled_.end()) {
        result_.violation = "step " + std::to_string(path_to_root_.size() + 1) +
                            " of the prefix cannot be taken; the steps before it can";
        return end_at(path_to_root_, End::prefix);
      }

      path_to_root_.push_back(static_cast<Id>(found - enabled_.begin()));
      if (const auto* failure = transitions_.failure(*found))
        return fail_at(path_to_root_, *failure);
      transitions_.take(*found, state_, next_);
      std::swap(state_, next_);
    }
    return std::nullopt;
  }

  State initial_state() {
    const Model& model = catalog_.model;
    std::vector<Id> hosts;
    for (Id index = 0; index < model.nodes.size(); ++index) {
      Host host;
      host.index = index;
      hosts.push_back(catalog_.hosts.id_of(std::move(host)));
    }

    return {std::move(hosts),
            {.crashes = budget(model.max_crashes),
             .losses = budget(model.max_losses),
             .duplicates = budget(model.max_duplicates)}};
  }

  /// Pops a state from the frontier and visits its successors. `level` is their search depth.
  std::optional<End> expand(std::size_t level) {
    const Id number = frontier_.pop(state_);
    transitions_.list(state_, enabled_);
    for (Id i = 0; i < enabled_.size(); ++i) {
      if (const auto* failure = transitions_.failure(enabled_[i])) {
        return fail_at(path_to(number, i), *failure);
      }

      transitions_.take(enabled_[i], state_, next_);
      ++result_.transitions;
      const auto found =
          visited_.insert({.fingerprint = next_.fingerprint(), .parent = number, .transition = i});
      if (!found.is_new) continue;
      if (const auto end = visit(found.number, next_, level))
        return end_at(path_to(number, i), *end);
    }
    return std::nullopt;
  }

  /// Checks a new state and adds it to the frontier unless pruned. We skip the checks until every
  /// node has started, and we don't prune the root.
  std::optional<End> visit(Id number, const State& state, std::size_t level) try {
    if (level >= start_) {
      const Snapshot snapshot(catalog_, state);
      if (const auto end = check_state(snapshot, level - start_)) return end;
      if (is_pruned(snapshot) && level > 0) {
        ++result_.pruned;
        return std::nullopt;
      }
    }
    frontier_.push(number, state);
    ++queued_;
    return std::nullopt;
  } catch (const Breakdown& breakdown) {
    result_.violation = breakdown.what();
    return End::violation;
  }

  std::optional<End> check_state(const Snapshot& snapshot, std::size_t depth) {
    if (result_.states == bounds_.max_states) return End::max_states;
    ++result_.states;
    result_.depth = std::max(result_.depth, depth);
    result_.states_by_depth.resize(result_.depth + 1);
    ++result_.states_by_depth[depth];

    if (violates_invariant(snapshot)) return End::violation;
    if (unreached_ == 0) return std::nullopt;
    note_goals(snapshot, depth);
    const bool is_over = bounds_.until_goals && unreached_ == 0;
    return is_over ? std::optional(End::goals) : std::nullopt;
  }

  bool violates_invariant(const Snapshot& snapshot) {
    for (const auto& invariant : catalog_.model.invariants) {
      const Violation broken = guarded([&] { return invariant.broken(snapshot); },
                                       [&] { return "the invariant " + quoted(invariant.name); });
      if (broken.empty()) continue;
      result_.violation = quoted(invariant.name) + " does not hold: " + broken;
      result_.violation.property = invariant.name;
      return true;
    }
    return false;
  }

  void note_goals(const Snapshot& snapshot, std::size_t depth) {
    for (std::size_t i = 0; i < result_.goals.size(); ++i) {
      Result::Goal& goal = result_.goals[i];
      if (goal.reached || !is_met(catalog_.model.goals[i], "goal", snapshot)) continue;
      goal.reached = true;
      goal.depth = depth;
      --unreached_;
    }
  }

  bool is_pruned(const Snapshot& snapshot) const {
    return std::ranges::any_of(catalog_.model.prunes, [&](const Model::Condition& prune) {
      return is_met(prune, "prune", snapshot);
    });
  }

  /// At the depth limit, the search is still exhaustive if no frontier state has a new successor.
  End end_at_last_level() {
    while (!frontier_.empty()) {
      frontier_.pop(state_);
      transitions_.list(state_, enabled_);
      for (const Transition& transition : enabled_) {
        if (transitions_.failure(transition) != nullptr) return End::max_depth;
        transitions_.take(transition, state_, next_);
        if (!visited_.contains(next_.fingerprint())) return End::max_depth;
      }
    }
    return End::exhausted;
  }

  Path path_to(Id number, Id last_transition) const {
    Path backwards{last_transition};
    for (; visited_[number].parent != none; number = visited_[number].parent) {
      backwards.push_back(visited_[number].transition);
    }
    Path path = path_to_root_;
    path.insert(path.end(), backwards.rbegin(), backwards.rend());
    return path;
  }

  End fail_at(const Path& path, const Breakdown& breakdown) {
    result_.violation = breakdown.what();
    result_.violation.property = breakdown.property;
    if (result_.violation.property == handler_property) result_.violation.kind = FailureKind::crash;
    return end_at(path, End::violation);
  }

  /// Stores the path as the result's trace, unless we hit `max_states`. We have to replay the path
  /// because visited states are stored only as fingerprints.
  End end_at(const Path& path, End end) {
    if (end == End::max_states) return end;

    State state = initial_state();
    State next;
    std::vector<Transition> all;
    for (const Id index : path) {
      transitions_.list(state, all);
      const Transition& transition = all[index];
      const Event event = transitions_.event(transition);
      const bool fails = transitions_.failure(transition) != nullptr;
      const Host& host = catalog_.hosts[state.host(transition.index)];

      result_.trace.push_back(event);
      result_.trace_lines.push_back(fails ? to_sentence(event, catalog_)
                                          : to_sentence(event, host, catalog_));

      if (fails) break;
      transitions_.take(transition, state, next);
      std::swap(state, next);
    }
    return end;
  }

  Bounds bounds_;
  Catalog catalog_;
  Transitions transitions_;
  std::size_t start_;      // the level at which every node has started
  std::size_t unreached_;  // number of goals that no visited state satisfies
  Path path_to_root_;
  Visited visited_;
  Frontier frontier_;
  std::uint64_t queued_ = 0;  // number of states queued for the next level
  State state_;
  State next_;
  std::vector<Transition> enabled_;  // transitions enabled in state_
  Result result_;
};

}  // namespace

Result explore(const Model& model, const Bounds& bounds) {
  return BreadthFirst(model, bounds).run();
}

}  // namespace octet::model_checker
