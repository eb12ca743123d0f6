#include "graders/stage4-raft/script.h"

#include <algorithm>
#include <utility>

#include "graders/harness/world/model_check.h"
#include "graders/stage4-raft/cluster.h"

namespace octet::raft::grader {

using model_checker::Event;
using model_checker::Snapshot;

namespace {

constexpr std::uint64_t max_states_of_all = 200'000;
constexpr std::uint64_t max_states_of_a_dialogue = 20'000;

model_checker::Result search_for_goal(const model_checker::Model& model, std::uint64_t max_states) {
  return grading::model_check(
      model, {.max_states = max_states, .max_choices = max_choices, .until_goals = true});
}

/// Two servers that talk to each other while the others stay silent.
struct Dialogue {
  NodeId one;
  NodeId other;
  std::ptrdiff_t window;  // how many more messages than at first may be in flight between them
};

/// Restricts `model` to this dialogue. Whatever the other servers had sent before, which is among
/// the messages `in_flight`, stays in the network.
model_checker::Model restricted_to(const Dialogue& dialogue, model_checker::Model model,
                                   const std::vector<Event>& in_flight) {
  const auto talks = [=](NodeId id) { return id == dialogue.one || id == dialogue.other; };

  const auto is_from_bystander = [=](const auto& message) { return !talks(message.from); };
  const auto from_bystanders = std::ranges::count_if(in_flight, is_from_bystander);
  model.prune("a bystander takes part", [=](const Snapshot& at) {
    return std::ranges::count_if(at.messages(), is_from_bystander) != from_bystanders;
  });

  const auto at_first = std::ranges::count_if(
      in_flight, [=](const Event& loss) { return talks(loss.from) && talks(loss.node); });
  return model.prune("messages pile up", [=](const Snapshot& at) {
    const auto now = std::ranges::count_if(at.messages(), [=](const auto& message) {
      return talks(message.from) && talks(message.to);
    });
    return now > at_first + dialogue.window;
  });
}

/// Returns the dialogues of all pairs, beginning with those that have the fewest states. Wider
/// windows are for leaders that send several requests at once.
std::vector<Dialogue> dialogues_among(const std::vector<NodeId>& servers) {
  std::vector<Dialogue> dialogues;
  for (const std::ptrdiff_t window : {1, 2, 8}) {
    for (const NodeId one : servers) {
      for (const NodeId other : servers) {
        if (one < other) dialogues.push_back({one, other, window});
      }
    }
  }
  return dialogues;
}

/// Searches for a run that reaches the model's goal. A leader that backs up or sends one entry at a
/// time needs many round trips to a follower, which are too deep to find among everything else that
/// can happen meanwhile. If we run out of states, we therefore search each dialogue by itself.
model_checker::Result reach_goal(const model_checker::Model& model,
                                 const std::vector<Event>& in_flight) {
  using End = model_checker::Result::End;
  model_checker::Result broad = search_for_goal(model, max_states_of_all);
  if (broad.end != End::max_states) return broad;

  for (const Dialogue& dialogue : dialogues_among(model.nodes)) {
    model_checker::Result deep =
        search_for_goal(restricted_to(dialogue, model, in_flight), max_states_of_a_dialogue);
    if (deep.end == End::goals) return deep;
  }
  return broad;
}

Predicate are_rivals_in(std::uint64_t term) {
  return [=](const Snapshot& at) {
    return std::ranges::all_of(grading::first_of(servers_of_size(3), 2), [&](NodeId id) {
      return is_candidate_in(at, id, term) || is_leader_in(at, id, term);
    });
  };
}

}  // namespace

Script::Script(std::size_t size, std::vector<model_checker::GivenInput> inputs, Config config)
    : config_(std::move(config)), servers_(servers_of_size(size)), inputs_(std::move(inputs)) {}

Script& Script::until(const Description& what, const Violation& rule, std::uint64_t last_term,
                      const Predicate& predicate) {
  model_checker::Model model = from_here(last_term);

  model.goal(what, [&](const Snapshot& at) {
    if (!predicate(at)) return false;
    in_flight_.clear();
    for (const model_checker::InFlight& message : at.messages()) {
      in_flight_.push_back({.kind = Event::Kind::lose,
                            .node = message.to,
                            .from = message.from,
                            .bytes = Bytes(message.bytes)});
    }
    return true;
  });

  const model_checker::Result result = reach_goal(model, in_flight_);
  expect_goals(model, result, rule);
  prefix_ = result.trace;
  return *this;
}

Script& Script::lose_all() {
  return lose([](const Event&) { return true; });
}

Script& Script::lose_all_but(NodeId from, NodeId to) {
  return lose([=](const Event& event) { return event.from != from || event.node != to; });
}

Script& Script::lose_all_but_those_to(NodeId to) {
  return lose([=](const Event& event) { return event.node != to; });
}

Script& Script::crash(NodeId id) {
  prefix_.push_back({.kind = Event::Kind::crash, .node = id});
  ++crashes_;
  down_.insert(id);
  return *this;
}

Script& Script::let_restart(NodeId id) {
  down_.erase(id);
  return *this;
}

Script& Script::crash_with(NodeId leader, const std::string& command, std::uint64_t term) {
  ++crashes_;
  until(name(leader) + " restarts with the proposal in its log", rules::restart, term,
        [&](const Snapshot& at) {
          return is_follower_in(at, leader, term) && has_in_log(at, leader, command);
        });
  return crash(leader);
}

model_checker::Model Script::from_here(std::uint64_t last_term) const {
  model_checker::Model model = raft_model(servers_.size(), last_term, config_);
  model.inputs = inputs_;
  model.max_crashes = crashes_;
  model.max_losses = losses_;
  model.prefix = prefix_;

  model.prune("up again", [down = down_](const Snapshot& at) {
    return std::ranges::any_of(down, [&](NodeId id) { return at.is_up(id); });
  });
  return model;
}

Script& Script::lose(const std::function<bool(const Event&)>& is_lost) {
  const auto kept = std::ranges::partition(
      in_flight_, [&](const Event& event) { return event.from != event.node && is_lost(event); });
  losses_ += static_cast<std::uint32_t>(kept.begin() - in_flight_.begin());
  prefix_.insert(prefix_.end(), in_flight_.begin(), kept.begin());
  in_flight_.erase(in_flight_.begin(), kept.begin());
  return *this;
}

Script two_rivals(std::uint64_t term) {
  Script script = term > 1 ? two_rivals(term - 1).lose_all() : Script(/*size=*/3, /*inputs=*/{});
  script.until("two servers are candidates in the same term", rules::campaign, term,
               are_rivals_in(term));
  return script.lose_all_but_those_to(script.servers()[2]);
}

model_checker::Model contest(std::uint64_t term) {
  model_checker::Model model = two_rivals(term).from_here(term);
  return model.prune("a rival has given up", std::not_fn(are_rivals_in(term)));
}

}  // namespace octet::raft::grader
