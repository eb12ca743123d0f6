#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "runtime/model_checker/catalog.h"
#include "runtime/model_checker/handler.h"
#include "runtime/model_checker/state.h"

namespace octet::model_checker {

/// Contiguous range of vector indexes.
struct Range {
  Id first = 0;
  Id count = 0;
};

/// Hash table that maps a (host, message) pair to the range of possible host changes.
class DeliveryTable {
 public:
  /// Returns null when the host and the message are not in the table.
  const Range* find(Id host, Id message) const {
    const Slot& slot = slots_[slot_of(key(host, message), slots_)];
    return slot.key == unused ? nullptr : &slot.range;
  }

  void insert(Id host, Id message, Range range) {
    if (++used_ * 2 > slots_.size()) grow();
    slots_[slot_of(key(host, message), slots_)] = {key(host, message), range};
  }

 private:
  static constexpr std::uint64_t unused = ~std::uint64_t{0};
  struct Slot {
    std::uint64_t key = unused;
    Range range = {};  // stored inline to avoid a second cache miss
  };

  static std::uint64_t key(Id host, Id message) {
    return static_cast<std::uint64_t>(host) << 32 | message;
  }

  static std::size_t slot_of(std::uint64_t key, const std::vector<Slot>& slots) {
    const std::size_t mask = slots.size() - 1;
    std::size_t slot = mixed(key) & mask;
    while (slots[slot].key != unused && slots[slot].key != key) slot = (slot + 1) & mask;
    return slot;
  }

  void grow() {
    std::vector<Slot> larger(slots_.size() * 2);
    for (const Slot& slot : slots_) {
      if (slot.key != unused) larger[slot_of(slot.key, larger)] = slot;
    }
    slots_ = std::move(larger);
  }

  std::vector<Slot> slots_ = std::vector<Slot>(1024);  // open addressing; size is a power of two
  std::size_t used_ = 0;
};

/// Compact representation of one outgoing transition of a state.
struct Transition {
  Id change = none;   // index of the HostChange, or `none` for a loss
  Id index = 0;       // the node's index in Model::nodes
  Id message = none;  // the message that arrives or is lost
  bool is_duplicated = false;
};

/// Enumerates and applies the transitions of a state.
///
/// Because handlers are deterministic and affect a single host, we memoize the outcome of each
/// (host, event) pair instead of rerunning the handler.
class Transitions {
 public:
  Transitions(Catalog& catalog, std::size_t max_choices)
      : catalog_(catalog), max_choices_(max_choices) {}

  /// Fills `all` with the state's transitions, in an order that is stable across calls and across
  /// searches of the same model.
  void list(const State& state, std::vector<Transition>& all);

  /// Stores the successor state in `after`.
  void take(const Transition& transition, const State& before, State& after) const;

  Event event(const Transition& transition) const;

  /// Returns the violation if the node's code fails in this transition, which then has no successor
  /// state. Otherwise returns null.
  const Breakdown* failure(const Transition& transition) const {
    if (transition.change == none) return nullptr;
    const Id failure = changes_[transition.change].failure;
    return failure == none ? nullptr : &failures_[failure];
  }

  /// Whether any transitions were omitted because a handler exceeded `max_choices`.
  bool truncated_choices() const { return truncated_choices_; }

 private:
  /// Memoized outcome of an event at a host.
  struct HostChange {
    Id event = none;    // id in Catalog::events
    Id host = none;     // id of the host after the event
    Range sent = {};    // the messages sent, as a range of sent_
    Id failure = none;  // index in failures_; if set, `host` is `none`
    bool crashes = false;
  };

  bool crashes(const Transition& transition) const {
    return transition.change != none && changes_[transition.change].crashes;
  }

  void extend_history(const Host& before, const Host& after, State& state) const;

  void list_local(const State& state, Id index, std::vector<Transition>& all);
  void list_message(const State& state, Id message, std::vector<Transition>& all);
  void append(Range changes, Transition transition, const State& state,
              std::vector<Transition>& all) const;

  /// Returns the possible outcomes of timers, inputs, crashes and starts at this host.
  Range local_changes(Id host);

  /// Returns the possible outcomes of delivering a message to the host, which must be up.
  Range delivery(Id host, Id message);

  void add_local(const Host& before);
  void add_fire(const Host& before, Event event);
  void add_runs(const Host& before, Event event);
  void add_whole_run(const Host& before, const Event& event, Run& run);
  void add_crashes_in_run(const Host& before, Event event, const Run& run);
  void add(const Event& event, Id host, std::span<const Id> sent);
  void add_failure(const Event& event, Breakdown breakdown);
  Range since(std::size_t first) const;

  Catalog& catalog_;
  std::size_t max_choices_;
  bool truncated_choices_ = false;
  std::vector<HostChange> changes_;
  std::vector<Id> sent_;
  std::vector<Breakdown> failures_;
  std::vector<Range> local_changes_;  // by host; `first == none` until computed
  DeliveryTable deliveries_;
};

}  // namespace octet::model_checker
