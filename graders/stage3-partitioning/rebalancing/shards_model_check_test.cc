#include <algorithm>

#include "graders/stage3-partitioning/rebalancing/model.h"
#include "graders/stage3-partitioning/verdicts/verdicts.h"
#include "stage3-partitioning/api/solution.h"

/// Bounded model checking of all orders of events while one slot moves.
namespace octet::rebalancing::grader {
namespace {

using model_checker::Snapshot;

std::size_t count_done(const Snapshot& at, NodeId id) {
  const auto& outputs = at.outputs<Output>(id);
  return static_cast<std::size_t>(std::ranges::count_if(
      outputs, [](const Output& output) { return std::holds_alternative<Done>(output); }));
}

GRADED_TEST(Shards, ModelCheck, 4,
            "in every order of events, including a crash, at most one server serves a slot and no "
            "acknowledged write is lost" +
                cite("3b.1", "3b.2", "3b.4")) {
  constexpr std::size_t max_states = 30'000;

  // The slot moves from server 21 to server 4, which has to learn the map from its peer.
  const SlotMap initial_map = assigned_to({21}, /*slots=*/1);
  const SlotMap second = reassigned(initial_map, {4});
  model_checker::Model there = one_slot({21, 4}, {{21, {second}}, {4, {}}});
  there.max_duplicates = 1;
  there.goal("the slot moves, and the new owner has done a request",
             [](const Snapshot& at) { return count_done(at, 4) > 0; });
  there.goal("the old owner has done a request before",
             [](const Snapshot& at) { return count_done(at, 4) > 0 && count_done(at, 21) > 0; });
  there.goal("the old owner has crashed, and the slot moves",
             [](const Snapshot& at) { return !at.is_up(21) && serves(at, 4); });
  check_model(there, max_states, cite("3b.7"));

  // The slot moves there and back.
  const SlotMap third = reassigned(second, {21});
  model_checker::Model back = one_slot({21, 4}, {{21, {second, third}}, {4, {second, third}}});
  back.goal("the slot moves", [](const Snapshot& at) { return serves(at, 4); });
  check_model(back, max_states, cite("3b.7"));

  // A later map redirects the slot to server 9.
  model_checker::Model on =
      one_slot({21, 4, 9}, {{21, {second, reassigned(second, {9})}}, {4, {}}, {9, {}}});
  on.goal("the slot moves to server 4", [](const Snapshot& at) { return serves(at, 4); });
  on.goal("the slot moves to server 9", [](const Snapshot& at) { return serves(at, 9); });
  check_model(on, max_states, cite("3b.7"));
}

}  // namespace
}  // namespace octet::rebalancing::grader
