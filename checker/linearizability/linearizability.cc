#include "checker/linearizability/linearizability.h"

#include <algorithm>
#include <utility>

#include "checker/linearizability/just_in_time.h"
#include "checker/linearizability/models/lock_model.h"
#include "checker/linearizability/models/queue_model.h"
#include "checker/linearizability/models/value_model.h"
#include "checker/linearizability/slot_set.h"

namespace octet::checker {

namespace {

/// Starts with a narrow search, which usually suffices to find a valid order. Since proving a
/// violation requires an exhaustive search, we widen it on failure until no configuration is
/// dropped.
template <class Slots, class M>
Linearizability search(const Operations& operations, const M& model, std::uint64_t budget) {
  constexpr std::size_t first_width = 16;
  constexpr std::size_t growth = 8;

  std::uint64_t visited = 0;
  for (std::size_t width = first_width;; width *= growth) {
    JustInTime<M, Slots> search(operations, model, width, budget - std::min(budget, visited));
    Linearizability found = search.run();
    visited += found.visited;
    found.visited = visited;
    if (found.verdict != Linearizability::Verdict::no || !search.is_incomplete()) return found;
  }
}

/// Returns the maximum number of concurrently pending operations.
std::size_t max_open(const Operations& operations) {
  std::vector<std::pair<std::size_t, int>> changes;
  for (const Operation& each : operations) {
    changes.emplace_back(each.called, 1);
    if (each.is_known()) changes.emplace_back(each.returned, -1);
  }
  std::ranges::sort(changes);

  int open = 0;
  int max = 0;
  for (const auto& [when, change] : changes) {
    open += change;
    max = std::max(max, open);
  }
  return static_cast<std::size_t>(max);
}

/// Smaller sets are faster, so we use the smallest that has a slot for each pending operation.
template <class M>
Linearizability search_with_slots(const Operations& operations, const M& model,
                                  std::uint64_t budget) {
  const std::size_t open = max_open(operations);
  if (open <= SlotSet<1>::capacity) return search<SlotSet<1>>(operations, model, budget);
  if (open <= SlotSet<8>::capacity) return search<SlotSet<8>>(operations, model, budget);
  return search<SlotSet<64>>(operations, model, budget);
}

/// The SequentialModel of a CustomModel, about which we know nothing that would allow a shortcut.
struct OpaqueModel {
  using State = std::string;

  State initial_state() const { return model.initial_state; }
  static std::size_t hash(const State& state) { return std::hash<State>()(state); }
  bool enables_others(std::size_t) const { return true; }
  bool changes_nothing(const State&, std::size_t) const { return false; }
  std::optional<State> after(const State& state, std::size_t operation, std::size_t) const {
    return model.apply(state, operation);
  }
  State canonicalize(State state, std::size_t) const { return state; }
  bool overwrites(std::size_t) const { return false; }
  bool may_be_overwritten(std::size_t) const { return false; }

  const CustomModel& model;
};

}  // namespace

Linearizability check_linearizability(const Operations& operations, const CustomModel& model,
                                      std::uint64_t budget) {
  return search_with_slots(operations, OpaqueModel{model}, budget);
}

Linearizability check_linearizability(const Operations& operations, std::uint64_t budget) {
  if (operations.empty()) return {};
  const auto check = [&](const auto& model) {
    return search_with_slots(operations, model, budget);
  };

  switch (model_of(operations.front().kind)) {
    case Model::value:
      return check(ValueModel(operations));
    case Model::queue:
      return check(QueueModel(operations));
    case Model::lock:
      return check(LockModel(operations));
  }
  return {};
}

}  // namespace octet::checker
