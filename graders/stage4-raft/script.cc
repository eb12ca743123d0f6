#include "graders/stage4-raft/script.h"

#include <algorithm>
#include <utility>

#include "graders/harness/world/model_check.h"
#include "graders/stage4-raft/cluster.h"

namespace octet::raft::grader {

using model_checker::Event;
using model_checker::Snapshot;

namespace {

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

  const auto result = grading::model_check(
      model, {.max_states = 200'000, .max_choices = max_choices, .until_goals = true});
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
