#pragma once

#include <algorithm>
#include <concepts>
#include <optional>
#include <utility>
#include <vector>

#include "checker/linearizability/configuration.h"
#include "checker/linearizability/linearizability.h"

namespace octet::checker {

/// Sequential specification of an object, tailored to the search. A model is constructed from the
/// whole history and refers to operations by index. Knowing the future allows it to merge states
/// that no later operation can distinguish.
template <class M>
concept SequentialModel = requires(const M& model, const typename M::State& state, std::size_t i) {
  { model.initial_state() } -> std::same_as<typename M::State>;
  { M::hash(state) } -> std::convertible_to<std::size_t>;
  /// False if no other operation depends on operation i, so that we can linearize it as late as
  /// possible, or drop it if its outcome is unknown.
  { model.enables_others(i) } -> std::same_as<bool>;
  /// True if operation i is legal in this state, leaves it unchanged, and gains nothing from being
  /// postponed. We linearize such operations eagerly.
  { model.changes_nothing(state, i) } -> std::same_as<bool>;
  /// Applies operation i at the time given by the last argument. Returns nullopt if the operation
  /// is illegal here, is read-only, or would make a later result impossible.
  { model.after(state, i, i) } -> std::same_as<std::optional<typename M::State>>;
  /// Simplifies a state by dropping details that no operation returning at or after this time can
  /// observe.
  { model.canonicalize(state, i) } -> std::same_as<typename M::State>;
  /// True if the state after operation i is independent of the state before.
  { model.overwrites(i) } -> std::same_as<bool>;
  /// True if operation i is legal in every state and its effect might never be observed.
  { model.may_be_overwritten(i) } -> std::same_as<bool>;
};

/// Just-in-time linearization (Lowe 2017, "Testing for linearizability", section 6). We scan the
/// history once while tracking the set of possible configurations. Instead of branching at every
/// call, we wait until an operation returns and only then explore which pending operations could
/// have preceded it. If no configuration survives a return, the history isn't linearizable.
///
/// Each pending operation occupies a reusable *slot*, which keeps sets of operations small.
template <SequentialModel M, class Slots>
class JustInTime {
 public:
  /// Limits the search to about `width` configurations at a time and `budget` states in total.
  JustInTime(const Operations& operations, const M& model, std::size_t width, std::uint64_t budget)
      : operations_(operations), model_(model), width_(width), budget_(budget) {}

  Linearizability run() {
    Config first;
    first.state = model_.initial_state();
    configurations_.add(std::move(first));
    for (const auto& [when, operation] : events()) {
      result_.visited += configurations_.size();
      const bool is_call = operations_[operation].called == when;
      if (!(is_call ? call(operation) : on_return(operation, when))) return std::move(result_);
    }

    result_.explanations.push_back(explanation(*configurations_.begin()));
    return std::move(result_);
  }

  /// Returns true if `width` forced us to drop configurations, in which case a `no` is
  /// inconclusive.
  bool is_incomplete() const { return is_incomplete_; }

 private:
  using Config = Configuration<typename M::State, Slots>;

  std::vector<std::pair<std::size_t, std::size_t>> events() const {
    std::vector<std::pair<std::size_t, std::size_t>> events;
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      const Operation& each = operations_[i];
      if (!each.is_known() && !model_.enables_others(i)) continue;
      events.emplace_back(each.called, i);
      if (each.is_known()) events.emplace_back(each.returned, i);
    }
    std::ranges::sort(events);
    return events;
  }

  bool call(std::size_t operation) {
    const std::size_t slot = used_.first_free();
    if (slot == Slots::capacity) return give_up();

    used_.insert(slot);
    in_slot_[slot] = operation;
    slot_of_[operation] = slot;
    set(enabling_, slot, model_.enables_others(operation));
    set(overwritable_, slot, model_.may_be_overwritten(operation));
    order_equal_operations(slot);

    for (Config& each : configurations_) {
      each.open.insert(slot);
      if (operations_[operation].is_known()) each.due.insert(slot);
      linearize_no_ops(each);
    }
    return true;
  }

  static void set(Slots& slots, std::size_t slot, bool is_in) {
    if (is_in) {
      slots.insert(slot);
    } else {
      slots.erase(slot);
    }
  }

  /// Breaks the symmetry among interchangeable operations by linearizing them in the order of their
  /// returns.
  void order_equal_operations(std::size_t slot) {
    const Operation& one = operations_[in_slot_[slot]];
    predecessors_[slot] = Slots();
    used_.for_each([&](std::size_t other) {
      predecessors_[other].erase(slot);
      const Operation& rival = operations_[in_slot_[other]];
      if (other == slot || !are_equal(one, rival)) return;
      if (rival.returned <= one.returned) {
        predecessors_[slot].insert(other);
      } else {
        predecessors_[other].insert(slot);
      }
    });
  }

  /// Extends the configurations until the returning operation is no longer due, discarding those
  /// where this is impossible. Returns false if the search is over.
  bool on_return(std::size_t operation, std::size_t now) {
    const std::size_t slot = slot_of_[operation];
    Configurations<M, Slots> next;
    Configurations<M, Slots> known;
    std::vector<Config> todo;

    // Files a configuration under `next` once the operation is no longer due, and under `todo` if
    // it is worth extending. Returns false if the configuration is redundant.
    const auto reach = [&](Config one) {
      const bool is_new = candidates(one, slot).contains(slot) && known.add(one);
      if (is_new) todo.push_back(one);
      if (one.due.contains(slot)) return is_new;
      one.open.erase(slot);
      one.state = model_.canonicalize(std::move(one.state), now + 1);
      return next.add(std::move(one)) || is_new;
    };

    for (const Config& each : configurations_) reach(each);
    for (std::size_t i = 0; i < todo.size(); ++i) {
      if (next.size() >= width_) {
        is_incomplete_ = true;
        break;
      }
      if (++result_.visited > budget_) return give_up();
      const Config from = todo[i];  // NOLINT(performance-*): `todo` grows meanwhile
      candidates(from, slot).for_each([&](std::size_t other) {
        const std::uint32_t steps = steps_.count();
        auto after = linearize(from, other, slot, now);
        if (!after || !reach(std::move(*after))) steps_.truncate(steps);
      });
    }

    if (next.size() == 0) return explain(operation);
    used_.erase(slot);
    configurations_ = std::move(next);
    return true;
  }

  /// Returns the operations worth linearizing next: the returning one and any that enable others.
  Slots candidates(const Config& one, std::size_t returning) const {
    Slots slots = one.open & enabling_;
    if (one.due.contains(returning)) slots.insert(returning);
    return slots;
  }

  /// Returns the configuration after linearizing the operation in `slot`, if that is legal.
  std::optional<Config> linearize(const Config& from, std::size_t slot, std::size_t returning,
                                  std::size_t now) {
    const bool is_due = from.due.contains(slot);
    if (predecessors_[slot].intersects(is_due ? from.due : from.open)) return std::nullopt;
    auto state = model_.after(from.state, in_slot_[slot], now);
    if (!state) return std::nullopt;

    Config after{from.open, from.due, std::move(*state), from.last_step};
    after.open.erase(slot);
    after.due.erase(slot);
    if (model_.overwrites(in_slot_[slot])) overwrite(after, returning);
    after.last_step = steps_.add(after.last_step, in_slot_[slot]);
    linearize_no_ops(after);
    return after;
  }

  /// Pending writes could have taken effect, unobserved, just before an overwrite. Rather than
  /// branching on every subset, we mark them optional, which still allows them to take effect later
  /// instead.
  void overwrite(Config& one, std::size_t returning) {
    (one.due & overwritable_).for_each([&](std::size_t slot) {
      if (slot != returning) mark_linearized(one, slot);
    });
  }

  void linearize_no_ops(Config& one) {
    one.due.for_each([&](std::size_t slot) {
      if (model_.changes_nothing(one.state, in_slot_[slot])) mark_linearized(one, slot);
    });
  }

  void mark_linearized(Config& one, std::size_t slot) {
    one.due.erase(slot);
    one.last_step = steps_.add(one.last_step, in_slot_[slot]);
  }

  bool give_up() {
    result_.verdict = Linearizability::Verdict::undecided;
    return false;
  }

  bool explain(std::size_t operation) {
    constexpr std::size_t max_explanations = 5;
    result_.verdict = Linearizability::Verdict::no;
    result_.unexplained = operation;

    std::vector<typename M::State> reported;
    for (const Config& each : configurations_) {
      if (reported.size() == max_explanations) break;
      if (std::ranges::find(reported, each.state) != reported.end()) continue;
      reported.push_back(each.state);
      result_.explanations.push_back(explanation(each));
    }
    return false;
  }

  Explanation explanation(const Config& one) const {
    Explanation explanation{.order = steps_.list(one.last_step), .pending = {}};
    one.open.for_each([&](std::size_t slot) {
      const bool is_done =
          std::ranges::find(explanation.order, in_slot_[slot]) != explanation.order.end();
      if (!is_done) explanation.pending.push_back(in_slot_[slot]);
    });
    return explanation;
  }

  const Operations& operations_;
  const M& model_;
  std::size_t width_;
  std::uint64_t budget_;
  bool is_incomplete_ = false;
  Slots used_;
  Slots enabling_;      // caches enables_others()
  Slots overwritable_;  // caches may_be_overwritten()
  std::vector<std::size_t> in_slot_ = std::vector<std::size_t>(Slots::capacity);
  std::vector<Slots> predecessors_ =
      std::vector<Slots>(Slots::capacity);  // equal operations that return earlier
  std::vector<std::size_t> slot_of_ = std::vector<std::size_t>(operations_.size());
  Configurations<M, Slots> configurations_;
  Steps steps_;
  Linearizability result_;
};

}  // namespace octet::checker
