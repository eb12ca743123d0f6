#include "graders/stage3-partitioning/rebalancing/model.h"

#include <fmt/format.h>

#include "graders/harness/world/about.h"
#include "graders/harness/world/models.h"
#include "graders/harness/world/sandbox_inputs.h"
#include "runtime/describe.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::rebalancing::grader {
namespace {

using model_checker::Snapshot;

/// In the sandbox, reads come from other clients than appends, so each numbers its own requests.
constexpr std::uint64_t first_reader = 100;

Violation check_single_owner(const Snapshot& at) {
  std::optional<NodeId> first;
  for (const NodeId id : at.nodes()) {
    if (!serves(at, id)) continue;
    if (first)
      return describe("a slot must have at most one server, but {} and {} both serve slot 0",
                      name(*first), name(id)) +
             about_slot(*first, Slot{0}) + about_slot(id, Slot{0}) + cite("3b.2");
    first = id;
  }
  return "";
}

/// Two Appends that report the same version reveal a lost update.
Violation check_no_lost_append(const Snapshot& at) {
  std::map<std::uint64_t, RequestId> written;
  for (const NodeId id : at.nodes()) {
    for (const Output& output : at.outputs<Output>(id)) {
      const auto* const done = std::get_if<Done>(&output);
      const auto* const result = done == nullptr ? nullptr : std::get_if<Written>(&done->result);
      if (result == nullptr) continue;

      const auto [other, is_new] = written.emplace(result->version, done->id);
      if (is_new || other->second == done->id) continue;
      return fmt::format(
                 "no Append may be lost, but those of clients {} and {} both got version {}",
                 other->second.client, done->id.client, result->version) +
             grading::about_value(other->second) + grading::about_value(done->id) + cite("3b.1");
    }
  }
  return "";
}

Violation check_slot_is_held(const Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    const View* const view = at.view<View>(id);
    if (view == nullptr || view->held.contains(Slot{0})) return "";
  }

  Description loss = "a server must hold slot 0, but all servers are up and none does";
  for (const NodeId id : at.nodes()) loss += about_slot(id, Slot{0});
  return loss + cite("3b.4").as(FailureKind::safety);
}

model_checker::GivenInput append(NodeId server, std::uint64_t number) {
  return {server, encode(Input(Request{{server.value, number}, Append{"x", "a"}}))};
}

/// Map 2 gives the slot to server 4, and map 3 gives it to `last_owner`.
model_checker::Model two_moves(const std::vector<NodeId>& servers, NodeId last_owner) {
  const SlotMap second = reassigned(assigned_to({21}, 1), {4});
  const SlotMap third = reassigned(second, {last_owner});
  model_checker::Model model =
      one_slot(servers, {{21, {second, third}}, {4, {third}}, {9, {third}}});
  model.max_duplicates = 1;
  return model;
}

/// Each map passes the slot on to the next server. The first server appends "a", the second "b"
/// and the third "c", so that the value shows where it has been.
model_checker::Model endless_moves() {
  const std::vector<NodeId> servers = {21, 4, 9};
  model_checker::Model model = one_slot(servers, {{21, {}}, {4, {}}, {9, {}}});
  model.max_duplicates = 1;
  model.inputs.clear();

  SlotMap map = assigned_to({servers.front()}, 1);
  for (std::uint64_t round = 1; 3 * round <= grading::sandbox_inputs; ++round) {
    map = reassigned(map, {servers[round % servers.size()]});

    char letter = 'a';
    for (const NodeId id : servers) {
      const RequestId writer{.client = id.value, .number = round};
      const RequestId reader{.client = first_reader + id.value, .number = round};
      model.inputs.push_back({id, encode(Input(Request{writer, Append{"x", {letter}}}))});
      model.inputs.push_back({id, encode(Input(Request{reader, Get{"x"}}))});
      model.inputs.push_back({id, encode(Input(NewMap{map}))});
      ++letter;
    }
  }
  return model;
}

const grading::NamedModel shards_sandbox(
    "3b", "sandbox",
    "Each new map passes the only slot, which holds the key x, on to the next server. Can its "
    "value get lost along the way?",
    endless_moves);

const grading::NamedModel there_and_back(
    "3b", "back",
    "Map 2 moves the only slot from server 21 to server 4, and map 3 moves it back. Crash a server "
    "in the middle of a move, and keep a duplicate of the content for later.",
    [] { return two_moves({21, 4}, 21); });

const grading::NamedModel passed_onwards(
    "3b", "onwards",
    "Map 2 gives the only slot to server 4, and map 3 gives it to server 9. Let server 21 get map "
    "3 while its content is in flight.",
    [] { return two_moves({21, 4, 9}, 9); });

}  // namespace

bool serves(const Snapshot& at, NodeId id) {
  const View* const view = at.view<View>(id);
  if (view == nullptr) return false;
  const auto held = view->held.find(Slot{0});
  return held != view->held.end() && held->second.serves;
}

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

  model.invariant("a slot has one server at most", check_single_owner);
  model.invariant("nothing acknowledged is lost", check_no_lost_append);
  model.invariant("somebody has the content", check_slot_is_held);
  return model;
}

}  // namespace octet::rebalancing::grader
