#include <algorithm>
#include <map>

#include "graders/harness/world/models.h"
#include "runtime/describe.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::topics::grader {
namespace {

std::vector<Appended> acknowledgements_in(const model_checker::Snapshot& at) {
  std::vector<Appended> all;
  for (const NodeId id : at.nodes()) {
    for (const Output& output : at.outputs<Output>(id)) {
      if (const auto* const appended = std::get_if<Appended>(&output)) all.push_back(*appended);
    }
  }
  return all;
}

/// Returns false for a crashed replica, whose log we can't inspect.
bool lacks_offset(const model_checker::Snapshot& at, NodeId id, Offset offset) {
  return at.is_up(id) && at.view<ReplicaView>(id)->end <= offset;
}

Violation lost_record(const model_checker::Snapshot& at) {
  for (const Appended& appended : acknowledgements_in(at)) {
    const auto lacks_it = [&](NodeId id) { return lacks_offset(at, id, appended.offset); };
    if (!std::ranges::all_of(at.nodes(), lacks_it)) continue;
    return describe("the record at offset {} was acknowledged, but no replica has it anymore",
                    appended.offset) +
           cite("6d.2");
  }
  return "";
}

Violation missing_record(const model_checker::Snapshot& at) {
  std::map<Offset, std::uint64_t> calls;
  for (const auto& [call, offset] : acknowledgements_in(at)) {
    if (calls.emplace(offset, call).first->second != call) {
      return describe("two records are acknowledged with offset {}", offset) + cite("6d.2");
    }
    for (const NodeId id : at.nodes()) {
      if (!lacks_offset(at, id, offset)) continue;
      return describe(
                 "the record at offset {} was acknowledged, but replica {} is in sync and lacks it",
                 offset, id) +
             cite("6d.4", "6d.5");
    }
  }
  return "";
}

/// Builds a model with one epoch per entry of `leaders` and a fixed in-sync set, in which each
/// replica receives one record on first becoming leader.
model_checker::Model replicas_led_by(const std::vector<NodeId>& leaders) {
  const std::set<NodeId> all(leaders.begin(), leaders.end());
  model_checker::Model model{.nodes = {all.begin(), all.end()},
                             .make = [](NodeId) { return make_replica({}); },
                             .max_crashes = 1,
                             .max_duplicates = 1};

  Epoch epoch = 0;
  std::set<NodeId> have_led;
  for (const NodeId leader : leaders) {
    const Input decision = LeaderAndIsr{++epoch, leader, all, all};
    for (const NodeId id : all) model.inputs.push_back({id, encode(decision)});
    if (!have_led.insert(leader).second) continue;
    const Batch batch{.records = fmt::format("scan {}", have_led.size())};
    model.inputs.push_back(
        {leader, encode(Input(Append{.call = have_led.size(), .batch = batch}))});
  }

  model.invariant("an acknowledged record survives", lost_record);
  return model.invariant("all replicas keep an acknowledged record", missing_record);
}

const grading::NamedModel three_replicas(
    "6d", "three",
    "The controller appoints replicas 17, 31 and 5 in turn, keeping all three in the in-sync set. "
    "Let replica 5 fetch a record that replica 31 lacks, and watch it truncate its log in epoch 2.",
    [] { return replicas_led_by({17, 31, 5}); });

const grading::NamedModel two_replicas(
    "6d", "two",
    "Replica 17 leads in epochs 1 and 2, and replica 5 in epoch 3. Both stay in the in-sync set. "
    "Commit a record, restart replica 5, and try to lose the record.",
    [] { return replicas_led_by({17, 17, 5}); });

}  // namespace
}  // namespace octet::topics::grader
