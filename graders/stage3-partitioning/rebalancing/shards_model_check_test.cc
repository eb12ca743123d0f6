#include <fmt/format.h>

#include <algorithm>

#include "graders/stage3-partitioning/rebalancing/shard_maps.h"
#include "graders/stage3-partitioning/verdicts/verdicts.h"
#include "runtime/describe.h"
#include "stage3-partitioning/api/solution.h"

/// Bounded model checking of all orders of events while one slot moves.
namespace octet::rebalancing::grader {
namespace {

using model_checker::Snapshot;

bool serves(const Snapshot& at, NodeId id) {
  const View* const view = at.view<View>(id);
  if (view == nullptr) return false;
  const auto held = view->held.find(Slot{0});
  return held != view->held.end() && held->second.serves;
}

Description check_single_owner(const Snapshot& at) {
  std::optional<NodeId> first;
  for (const NodeId id : at.nodes()) {
    if (!serves(at, id)) continue;
    if (first)
      return describe("a slot must have at most one server, but {} and {} both serve slot 0 (3b.2)",
                      name(*first), name(id));
    first = id;
  }
  return "";
}

/// If two Appends to the only key got the same version, one of them was lost.
std::string check_no_lost_append(const Snapshot& at) {
  std::map<std::uint64_t, RequestId> written;
  for (const NodeId id : at.nodes()) {
    for (const Output& output : at.outputs<Output>(id)) {
      const auto* const done = std::get_if<Done>(&output);
      const auto* const result = done == nullptr ? nullptr : std::get_if<Written>(&done->result);
      if (result == nullptr) continue;
      const auto [other, is_new] = written.emplace(result->version, done->id);
      if (is_new || other->second == done->id) continue;
      return fmt::format(
          "no Append may be lost, but those of clients {} and {} both got version {} (3b.1)",
          other->second.client, done->id.client, result->version);
    }
  }
  return "";
}

std::string check_slot_is_held(const Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    const View* const view = at.view<View>(id);
    if (view == nullptr || view->held.contains(Slot{0})) return "";
  }
  return "a server must hold slot 0, but all servers are up and none does (3b.4)";
}

std::size_t count_done(const Snapshot& at, NodeId id) {
  const auto& outputs = at.outputs<Output>(id);
  return static_cast<std::size_t>(std::ranges::count_if(
      outputs, [](const Output& output) { return std::holds_alternative<Done>(output); }));
}

model_checker::GivenInput append(NodeId server, std::uint64_t number) {
  return {server, encode(Input(Request{{server.value, number}, Append{"x", "a"}}))};
}

/// A model with one slot. Each server has its own client, which sends an Append after the server
/// has got its maps. The first owner gets one before, too.
model_checker::Model one_slot(const std::vector<NodeId>& servers,
                              const std::map<NodeId, std::vector<SlotMap>>& maps) {
  const Config config{.initial_map = assigned_to({servers.front()}, 1)};
  model_checker::Model model{.nodes = servers,
                             .make = [config](NodeId) { return make_shard_server(config); },
                             .max_crashes = 1,
                             .max_copies = 1};
  model.inputs.push_back(append(servers.front(), 1));
  for (const NodeId id : servers) {
    for (const SlotMap& map : maps.at(id)) model.inputs.push_back({id, encode(Input(NewMap{map}))});
    model.inputs.push_back(append(id, 2));
  }
  model.invariant("a slot has one server at most (3b.2)", check_single_owner);
  model.invariant("nothing acknowledged is lost (3b.1)", check_no_lost_append);
  model.invariant("somebody has the content (3b.4)", check_slot_is_held);
  return model;
}

GRADED_TEST(Shards, ModelCheck, 1,
            "in every order of events, with a crash, a slot has one server and no acknowledged "
            "write is lost (3b.1, 3b.2, 3b.4)") {
  const SlotMap initial_map = assigned_to({21}, 1);
  const SlotMap second = reassigned(initial_map, {4});
  model_checker::Model there = one_slot({21, 4}, {{21, {second}}, {4, {}}});
  there.max_duplicates = 1;
  there.goal("the slot moves, and the new owner has done a request",
             [](const Snapshot& at) { return count_done(at, 4) > 0; });
  there.goal("the old owner has done a request before",
             [](const Snapshot& at) { return count_done(at, 4) > 0 && count_done(at, 21) > 0; });
  there.goal("the old owner has crashed, and the slot moves",
             [](const Snapshot& at) { return !at.is_up(21) && serves(at, 4); });
  check_model(there, 30'000);

  const SlotMap third = reassigned(second, {21});
  model_checker::Model back = one_slot({21, 4}, {{21, {second, third}}, {4, {second, third}}});
  back.goal("the slot moves", [](const Snapshot& at) { return serves(at, 4); });
  check_model(back, 30'000);

  model_checker::Model on =
      one_slot({21, 4, 9}, {{21, {second, reassigned(second, {9})}}, {4, {}}, {9, {}}});
  on.goal("the slot goes to the one", [](const Snapshot& at) { return serves(at, 4); });
  on.goal("the slot goes to the other", [](const Snapshot& at) { return serves(at, 9); });
  check_model(on, 30'000);
}

}  // namespace
}  // namespace octet::rebalancing::grader
