#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "graders/stage4-raft/raft_model.h"
#include "runtime/text/description.h"

namespace octet::raft::grader {

/// Builds a prefix for the model checker from a list of goals, by finding the shortest sequence of
/// events that reaches each goal in turn. Crashes and message losses carry over to the final model,
/// which keeps the remaining state space small.
class Script {
 public:
  Script(std::size_t size, std::vector<model_checker::GivenInput> inputs, Config config = {});

  const std::vector<NodeId>& servers() const { return servers_; }

  /// Extends the run until `predicate` holds, without exceeding last_term. If the search finds no
  /// such run, fails the test and cites the `rule` that this step relies on.
  Script& until(const Description& what, const Violation& rule, std::uint64_t last_term,
                const Predicate& predicate);

  /// Drops the messages in flight between servers. Messages from a server to itself are spared,
  /// since a candidate might collect its own vote that way.
  Script& lose_all();
  Script& lose_all_but(NodeId from, NodeId to);
  Script& lose_all_but_those_to(NodeId to);

  /// Crashes a server, which stays down until let_restart().
  Script& crash(NodeId id);
  Script& let_restart(NodeId id);

  /// Has the leader accept this proposal, and crashes the leader once the entry is durable.
  Script& crash_with(NodeId leader, const std::string& command, std::uint64_t term);

  /// Returns a model of everything that can happen after the script, up to last_term.
  model_checker::Model from_here(std::uint64_t last_term) const;

 private:
  Script& lose(const std::function<bool(const model_checker::Event&)>& is_lost);

  Config config_;
  std::vector<NodeId> servers_;
  std::vector<model_checker::GivenInput> inputs_;
  std::vector<model_checker::Event> prefix_;
  std::vector<model_checker::Event> in_flight_;  // one `lose` event per message in flight
  std::set<NodeId> down_;
  std::uint32_t crashes_ = 0;
  std::uint32_t losses_ = 0;
};

/// Returns a script in which the first two of three servers are candidates in `term`, and the only
/// messages in flight are addressed to the third, which has yet to vote.
Script two_rivals(std::uint64_t term);

/// Models everything that can follow two_rivals() until a candidate gives up. Pruning there saves
/// enough states to explore the ways in which the third server could vote twice.
model_checker::Model contest(std::uint64_t term);

}  // namespace octet::raft::grader
