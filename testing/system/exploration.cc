#include "testing/system/exploration.h"

#include <algorithm>
#include <memory>
#include <ranges>
#include <set>

#include "testing/system/history.h"

namespace octet::grading {
namespace {

using model_checker::ClientEvent;
using model_checker::Model;
using model_checker::Snapshot;

Violation check_history(const SystemDescription::Clients& group, const Snapshot& at) {
  CallHistory history(group.specification);
  for (const ClientEvent& event : at.history()) {
    if (!std::ranges::contains(group.nodes, event.client)) continue;

    if (!event.is_result) {
      history.call(event.client, Bytes(event.bytes));
    } else if (Violation extra = history.complete(event.client, Bytes(event.bytes), 0);
               !extra.empty()) {
      return extra;
    }
  }
  return history.check_all();
}

void add_clients(const SystemDescription::Clients& group, Model& model) {
  const auto outcome_of = [&group](const Bytes& output) {
    return group.specification.completion(output).outcome;
  };
  for (const NodeId id : group.nodes) model.clients[id] = outcome_of;

  // Many states share a history. Its key means something only within one search.
  const auto checked = std::make_shared<std::set<std::uint32_t>>();
  const auto check = [&group, checked](const Snapshot& at) {
    return checked->insert(at.history_key()).second ? check_history(group, at) : Violation();
  };
  model.invariant(linearizability_property, check, group.site);

  const auto has_success = [&group, outcome_of](const Snapshot& at) {
    return std::ranges::any_of(at.history(), [&](const ClientEvent& event) {
      return event.is_result && std::ranges::contains(group.nodes, event.client) &&
             outcome_of(Bytes(event.bytes)) == Outcome::ok;
    });
  };
  model.goal("a call succeeds", has_success, group.site);
}

void add_inputs(NodeId id, const SystemDescription::Node& node, std::size_t operations,
                Random random, Model& model) {
  for (const Bytes& input : node.inputs) model.inputs.push_back({id, input});
  if (!node.inputs.empty() || !node.draw_input) return;

  for (std::size_t i = 0; i < operations; ++i)
    model.inputs.push_back({id, node.draw_input(random)});
}

}  // namespace

Model model_of(const SystemDescription& system, const SearchOptions& options, std::uint64_t seed) {
  Model model{.nodes = system.order,
              .make = [&system](NodeId id) { return system.nodes.at(id).make(); },
              .max_crashes = options.max_crashes,
              .max_duplicates = options.max_duplicates,
              .max_copies = options.max_copies,
              .fires_timers = options.fires_timers,
              .allows = options.allows};

  for (const auto& [id, node] : system.nodes)
    add_inputs(id, node, options.operations, Random(seed ^ mix(id.value), "inputs"), model);
  for (const SystemDescription::Clients& group : system.clients) add_clients(group, model);
  if (!options.crashes_clients && model.clients.size() < model.nodes.size())
    model.reliable.append_range(model.clients | std::views::keys);

  for (const SystemDescription::Invariant& invariant : system.invariants) {
    model.invariant(
        invariant.name, [&invariant](const Snapshot& at) { return invariant.check(Moment(at)); },
        invariant.site);
  }
  for (const SystemDescription::Condition& goal : system.goals)
    model.goal(
        goal.name, [&goal](const Snapshot& at) { return goal.is_met(Moment(at)); }, goal.site);
  for (const SystemDescription::Condition& prune : system.prunes)
    model.prune(prune.name, [&prune](const Snapshot& at) { return prune.is_met(Moment(at)); });
  return model;
}

model_checker::Bounds bounds_of(const SearchOptions& options) {
  return {.max_states = options.max_states,
          .max_depth = options.max_depth,
          .max_choices = options.max_choices,
          .may_be_cut_off = options.may_be_cut_off};
}

}  // namespace octet::grading
