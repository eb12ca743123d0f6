#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <cstddef>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/stage7-crdt-bft/counters/replicas.h"
#include "runtime/minimize/ddmin.h"

namespace octet::crdt::model {

struct Counterexample {
  Violation violation;
  std::vector<std::string> lines;
};

/// Reduces a failed history to a few steps that violate the same rule.
template <class Type>
class Shrinker {
 public:
  Shrinker(const Replicas<Type>& failed, Violation violation)
      : history_(failed.history()), best_{std::move(violation), failed.lines()} {}

  Counterexample run() {
    // A merge that takes another state can make further steps unnecessary.
    do {
      delete_steps();
    } while (simplify_a_step());

    try_small_ids();
    return best_;
  }

 private:
  using History = typename Replicas<Type>::History;
  using Step = typename Replicas<Type>::Step;

  /// Limits the effort. We count replayed steps instead of time so that every machine finds the
  /// same counterexample.
  static constexpr std::size_t step_budget = 20'000;

  void delete_steps() {
    ddmin<Step>(history_.steps, [this](const std::vector<Step>& steps) {
      return spent_ < step_budget && adopt_if_failing({history_.ids, steps});
    });
  }

  bool simplify_a_step() {
    for (std::size_t i = 0; i < history_.steps.size(); ++i) {
      for (const Step& simpler : alternatives_to(i)) {
        History changed = history_;
        changed.steps[i] = simpler;
        if (spent_ < step_budget && adopt_if_failing(changed)) return true;
      }
    }
    return false;
  }

  /// A step that takes a saved state might do as well with an older one, which another step may
  /// need anyway, or with a current one, which takes no line to send.
  std::vector<Step> alternatives_to(std::size_t index) const {
    const Step& step = history_.steps[index];
    if (step.action != Action::merge && step.action != Action::restore) return {};

    std::vector<Step> alternatives;
    if (step.action == Action::merge) {
      for (std::size_t sender = 0; sender < history_.ids.size(); ++sender) {
        alternatives.push_back(
            {.action = Action::merge_current, .site = step.site, .sender = sender});
      }
    }

    for (const Step& other : history_.steps) {
      if (other.action != Action::save || other.state >= step.state) continue;
      alternatives.push_back(step);
      alternatives.back().state = other.state;
    }
    return alternatives;
  }

  /// Renumbers the replicas from 1, in the same order. If that makes the history pass, the ids are
  /// part of the cause, and the violation says so.
  void try_small_ids() {
    std::set<ReplicaId> ids(history_.ids.begin(), history_.ids.end());
    for (const Step& step : history_.steps) {
      if (step.action == Action::restore) ids.insert(step.id);
    }
    const auto renumber = [&](ReplicaId& id) { id = 1 + std::distance(ids.begin(), ids.find(id)); };

    History changed = history_;
    for (ReplicaId& id : changed.ids) renumber(id);
    for (Step& step : changed.steps) {
      if (step.action == Action::restore) renumber(step.id);
    }
    if (adopt_if_failing(changed) || !has_last_replay_passed_ || !adopt_if_failing(history_))
      return;

    best_.violation += fmt::format("\nThe same steps pass with the replica ids 1 to {}.{}",
                                   ids.size(), shared_low_bits(ids));
  }

  /// Points out ids that would be equal in a narrower integer type.
  static std::string shared_low_bits(const std::set<ReplicaId>& ids) {
    int most = 0;
    for (const ReplicaId one : ids) {
      for (const ReplicaId other : ids) {
        if (one != other) most = std::max(most, std::countr_zero(one ^ other));
      }
    }

    for (const int width : {32, 16, 8}) {
      if (most >= width) return fmt::format(" Some ids below share their low {} bits.", width);
    }
    return "";
  }

  bool adopt_if_failing(const History& history) try {
    spent_ += history.steps.size();
    has_last_replay_passed_ = false;

    Replicas<Type> replicas(history.ids);
    const std::optional<Violation> violation = replay(history.steps, replicas);
    has_last_replay_passed_ = !violation;
    if (!violation || violation->rule() != best_.violation.rule()) return false;

    best_ = {*violation, replicas.lines()};
    history_ = history;
    return true;
  } catch (...) {
    return false;  // an exception from the solution is a different failure
  }

  /// Checks the value after every step, so that a mistake shows as early as possible. A step whose
  /// state has been deleted is skipped.
  static std::optional<Violation> replay(const std::vector<Step>& steps,
                                         Replicas<Type>& replicas) try {
    std::map<std::size_t, std::size_t> states;  // from the original handles to the new ones
    for (const Step& step : steps) {
      switch (step.action) {
        case Action::update:
          replicas.update(step.site, step.what);
          break;
        case Action::save:
          states[step.state] = replicas.save(step.site);
          break;
        case Action::merge:
          if (states.contains(step.state)) replicas.merge(step.site, states[step.state]);
          break;
        case Action::merge_current:
          replicas.merge(step.site, replicas.save(step.sender));
          break;
        case Action::restore:
          if (states.contains(step.state)) replicas.restore(step.site, states[step.state], step.id);
          break;
      }
      if constexpr (requires { &Type::supersedes; }) replicas.expect_surviving_updates(step.site);
    }
    return std::nullopt;
  } catch (const grading::Failed& failed) {
    return failed.violation;
  }

  History history_;
  Counterexample best_;
  std::size_t spent_ = 0;
  bool has_last_replay_passed_ = false;
};

/// Calls `play`, which drives `replicas`. If a check fails, the test fails with a shrunk history.
template <class Type, class Play>
void shrink_on_failure(Replicas<Type>& replicas, const Play& play) try {
  play();
} catch (const grading::Failed& failed) {
  if (grading::report() == nullptr || grading::current_invocation().verdict_only) throw;

  // The original failure stands even if the solution crashes or hangs in a shorter history.
  grading::report()->failure_before_shrinking.set(failed.violation);
  Counterexample shrunk = Shrinker<Type>(replicas, failed.violation).run();
  replicas.log_instead(std::move(shrunk.lines));
  grading::fail(std::move(shrunk.violation));
}

}  // namespace octet::crdt::model
