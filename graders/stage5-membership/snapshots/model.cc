#include "graders/stage5-membership/snapshots/model.h"

#include <map>

#include "graders/harness/world/models.h"
#include "graders/stage4-raft/raft_model.h"
#include "graders/stage4-raft/servers.h"
#include "graders/stage4-raft/text.h"
#include "runtime/describe.h"

namespace octet::raft::grader {
namespace {

/// Returns the application's state after this output, or nullopt if the state is unaffected.
std::optional<SaveSnapshot> state_after(const AnyOutput& output) {
  if (const auto* entry = std::get_if<Committed>(&output)) return {{entry->index, entry->command}};
  if (const auto* install = std::get_if<Install>(&output))
    return {{install->index, install->state}};
  return std::nullopt;
}

std::vector<Bytes> save_after_a_command(const Bytes& bytes) {
  AnyOutput output;
  decode(bytes, output);
  if (!std::holds_alternative<Committed>(output)) return {};
  return {encode(AnyInput(*state_after(output)))};
}

Violation check_equal_states(const model_checker::Snapshot& at) {
  std::map<Index, std::pair<NodeId, std::string>> states;
  for (const NodeId id : at.nodes()) {
    for (const AnyOutput& output : at.outputs<AnyOutput>(id)) {
      const auto after = state_after(output);
      if (!after) continue;
      const auto& [other, state] = states.try_emplace(after->index, id, after->state).first->second;
      if (state == after->state) continue;
      return describe("{} and {} give their applications different states at index {}", name(other),
                      name(id), number(after->index)) +
             cite("4b.4", "5c.6");
    }
  }
  return "";
}

/// This invariant assumes no crashes, because a restart rewinds the application to the snapshot.
Violation check_no_way_back(const model_checker::Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    Index reached{};
    for (const AnyOutput& output : at.outputs<AnyOutput>(id)) {
      const auto after = state_after(output);
      if (after && after->index < reached) {
        return describe("{} takes its application back from index {} to index {}", name(id),
                        number(reached), number(after->index)) +
               cite("5c.7");
      }
      if (after) reached = after->index;
    }
  }
  return "";
}

model_checker::Model bus_servers(const Config& config) {
  model_checker::Model model = saving_servers(/*spares=*/0, config);
  model.inputs = {proposal(21, "park"), proposal(21, "dock"), proposal(4, "mall")};
  return model;
}

const grading::NamedModel late_snapshots(
    "5c", "three",
    "Three servers keep the position of a bus. Elect server 21, commit two commands without server "
    "9, and save a snapshot. Then let server 9 catch up, and deliver an old snapshot late.",
    [] { return bus_servers({}).invariant("no application goes back", check_no_way_back); });

const grading::NamedModel chunked_snapshots(
    "5c", "chunks",
    "Three servers keep the position of a bus, and a snapshot travels in two chunks. Between the "
    "chunks, crash the follower or let the leader save a newer snapshot.",
    [] {
      model_checker::Model model = bus_servers({.servers = {}, .max_bytes = 2});
      model.max_crashes = 1;
      return model;
    });

}  // namespace

model_checker::Model saving_servers(std::size_t spares, Config config) {
  model_checker::Model model = raft_servers(/*size=*/3, std::move(config));
  model.nodes = servers_of_size(3 + spares);
  model.max_duplicates = 1;

  for (const NodeId id : model.nodes) model.applications[id] = save_after_a_command;

  // The other invariants of stage 4 cannot read the outputs of this stage.
  std::erase_if(model.invariants,
                [](const auto& check) { return check.name != "one leader in a term"; });
  return model.invariant("one state at an index", check_equal_states);
}

}  // namespace octet::raft::grader
