#include "graders/stage4-raft/raft_model.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

#include "graders/harness/sandbox/report.h"
#include "graders/harness/world/model_check.h"
#include "graders/harness/world/unreached_goal.h"
#include "graders/stage4-raft/cluster.h"
#include "runtime/describe.h"

namespace octet::raft::grader {
namespace {

using model_checker::Snapshot;

/// Points to the votes that other servers currently show for this one.
Description about_voters_of(const Snapshot& at, NodeId leader) {
  Description votes;
  for (const NodeId id : at.nodes()) {
    const View* const view = at.view<View>(id);
    if (id != leader && view != nullptr && view->voted_for == leader)
      votes += about_field(id, "voted_for");
  }
  return votes;
}

Violation check_election_safety(const Snapshot& at) {
  std::map<Term, NodeId> leaders;
  for (const NodeId id : at.nodes()) {
    const View* const view = at.view<View>(id);
    if (view == nullptr || view->role != Role::leader) continue;
    const auto [leader, is_new] = leaders.emplace(view->term, id);
    if (is_new) continue;
    return about_voters_of(at, id) + about_field(leader->second, "role") + about_field(id, "role") +
           describe("{} and {} both lead in term {}", name(leader->second), name(id),
                    number(view->term)) +
           cite("4a.1").see("Election Safety, §5.2");
  }
  return "";
}

Violation check_state_machine_safety(const Snapshot& at) {
  std::map<Index, std::pair<NodeId, Committed>> applied;
  for (const NodeId id : at.nodes()) {
    for (const Output& output : at.outputs<Output>(id)) {
      const auto* const committed = std::get_if<Committed>(&output);
      if (committed == nullptr) continue;
      const auto [known, is_new] = applied.try_emplace(committed->index, id, *committed);
      const auto& [other, same] = known->second;
      if (is_new || same == *committed) continue;
      return about_entry(other, same.index) + about_entry(id, same.index) +
             describe("{} applies {} at index {}, and {} {}", name(other),
                      to_string({same.term, same.command}), number(same.index), name(id),
                      to_string({committed->term, committed->command})) +
             cite("4b.4").see("State Machine Safety, §5.4");
    }
  }
  return "";
}

bool holds_entry(const View& view, const Committed& entry) {
  if (entry.index < view.first || entry.index >= view.first + view.log.size()) return false;
  return view.log[entry.index - view.first] == Entry{entry.term, entry.command};
}

bool is_in(const Snapshot& at, NodeId id, std::uint64_t term, Role role) {
  const View* const view = at.view<View>(id);
  return view != nullptr && view->role == role && view->term == nth_term(term);
}

Term initial_term() {
  const Config config{.servers = servers_of_size(3)};
  model_checker::Model model{.nodes = config.servers,
                             .make = [&](NodeId) { return make_server(config); }};
  Term term{};

  model.goal("the servers have started", [&](const Snapshot& at) {
    term = at.view<View>(config.servers.front())->term;
    return true;
  });
  grading::model_check(model, {.max_choices = max_choices, .until_goals = true});
  return term;
}

}  // namespace

Term nth_term(std::uint64_t count) {
  static const Term initial = initial_term();
  return initial + count;
}

model_checker::Model raft_servers(std::size_t size, Config config) {
  config.servers = servers_of_size(size);
  model_checker::Model model{.nodes = config.servers,
                             .make = [config](NodeId) { return make_server(config); },
                             .max_copies = 1};

  model.invariant("one leader in a term", check_election_safety);
  return model.invariant("one command at an index", check_state_machine_safety);
}

model_checker::Model raft_model(std::size_t size, std::uint64_t last_term, Config config) {
  // Although the model checker fires timers regardless of duration, short timeouts reduce the state
  // space for solutions that count heartbeats or ticks.
  config.election_timeout = std::chrono::milliseconds(30);
  config.heartbeat_interval = std::chrono::milliseconds(10);
  model_checker::Model model = raft_servers(size, config);

  model.prune("a later term", [last = nth_term(last_term)](const Snapshot& at) {
    return std::ranges::any_of(at.nodes(), [&](NodeId id) {
      const View* const view = at.view<View>(id);
      return view != nullptr && view->term > last;
    });
  });
  return model;
}

model_checker::Model replicating_servers(std::vector<model_checker::GivenInput> inputs,
                                         Config config) {
  model_checker::Model model = raft_servers(/*size=*/3, std::move(config));
  model.inputs = std::move(inputs);
  model.max_duplicates = 1;
  model.invariant("a majority elects", leader_without_quorum);
  return model.invariant("committed entries stay", committed_without_quorum);
}

Violation leader_without_quorum(const Snapshot& at) {
  for (const NodeId leader : at.nodes()) {
    if (!at.is_up(leader) || at.view<View>(leader)->role != Role::leader) continue;
    const Term term = at.view<View>(leader)->term;
    const auto are_in_it = std::ranges::count_if(
        at.nodes(), [&](NodeId id) { return !at.is_up(id) || at.view<View>(id)->term >= term; });
    if (static_cast<std::size_t>(are_in_it) > at.nodes().size() / 2) continue;
    return about_field(leader, "role") + about_field(leader, "term") +
           describe("{} leads in term {}, which at most {} of {} servers have reached",
                    name(leader), number(term), are_in_it, at.nodes().size()) +
           cite("4a.4").see("§5.2");
  }
  return "";
}

Violation committed_without_quorum(const Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    for (const Output& output : at.outputs<Output>(id)) {
      const auto* const committed = std::get_if<Committed>(&output);
      if (committed == nullptr) continue;
      const auto copies = std::ranges::count_if(at.nodes(), [&](NodeId holder) {
        return !at.is_up(holder) || holds_entry(*at.view<View>(holder), *committed);
      });
      if (static_cast<std::size_t>(copies) > at.nodes().size() / 2) continue;

      Description evidence = about_field(id, "commit_index");
      for (const NodeId holder : at.nodes()) evidence += about_entry(holder, committed->index);
      return evidence +
             describe("{} has committed {}, which is now on at most {} of {} servers", name(id),
                      entry_at(*committed), copies, at.nodes().size()) +
             cite("4b.3", "4b.5");
    }
  }
  return "";
}

Predicate leads_in(NodeId id, std::uint64_t term) {
  return [=](const Snapshot& at) { return is_leader_in(at, id, term); };
}

Predicate campaigns_in(NodeId id, std::uint64_t term) {
  return [=](const Snapshot& at) { return is_candidate_in(at, id, term); };
}

bool is_follower_in(const Snapshot& at, NodeId id, std::uint64_t term) {
  return is_in(at, id, term, Role::follower);
}

bool is_leader_in(const Snapshot& at, NodeId id, std::uint64_t term) {
  return is_in(at, id, term, Role::leader);
}

bool is_candidate_in(const Snapshot& at, NodeId id, std::uint64_t term) {
  return is_in(at, id, term, Role::candidate);
}

bool has_in_log(const Snapshot& at, NodeId id, const std::string& command) {
  const View* const view = at.view<View>(id);
  return view != nullptr && std::ranges::contains(view->log, command, &Entry::command);
}

bool is_in_flight_from(const Snapshot& at, NodeId sender) {
  return std::ranges::any_of(at.messages(), [=](const model_checker::InFlight& message) {
    return message.from == sender;
  });
}

model_checker::GivenInput proposal(NodeId at, const std::string& command) {
  return {at, encode(Input(Propose{command}))};
}

std::size_t count_committed(const Snapshot& at, NodeId id) {
  const auto& outputs = at.outputs<Output>(id);
  return static_cast<std::size_t>(std::ranges::count_if(
      outputs, [](const Output& output) { return std::holds_alternative<Committed>(output); }));
}

void expect_goals(const model_checker::Model& model, const model_checker::Result& result,
                  const Violation& rule) {
  const auto missed = std::ranges::find_if_not(result.goals, &model_checker::Result::Goal::reached);
  if (missed == result.goals.end()) return;

  const std::string complaint = fmt::format(
      "no order of events {}reaches the goal that {}, and the run below is one attempt. The test "
      "relies on this rule: ",
      result.is_complete() ? "" : "that the search has tried ", missed->name);
  grading::report_unreached_goal(model, complaint + rule);
}

void check_model(const model_checker::Model& model, std::uint64_t max_states,
                 const Violation& rule) {
  const model_checker::Result result =
      grading::model_check(model, {.max_states = max_states, .max_choices = max_choices});
  if (result.is_complete()) expect_goals(model, result, rule);
}

}  // namespace octet::raft::grader
