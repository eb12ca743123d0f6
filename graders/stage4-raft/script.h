#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "graders/stage4-raft/raft_model.h"
#include "runtime/description.h"

namespace octet::raft::grader {

/// A run described by a list of goals, as the prefix for the model checker. For each goal, the
/// script takes the shortest order of events that leads to it. Crashed servers stay down and lost
/// messages stay lost, so the state space after the script is small.
class Script {
 public:
  Script(std::size_t size, std::vector<model_checker::GivenInput> inputs, Config config = {});

  const std::vector<NodeId>& servers() const { return servers_; }

  /// Continues until `predicate` holds, in no term after last_term. Fails the test if no order of
  /// events leads there, and names the `rule` on which this step relies.
  Script& until(const Description& what, std::string_view rule, std::uint64_t last_term,
                const Predicate& predicate);

  /// Loses the messages in flight between servers. Those that a server has sent to itself remain,
  /// since a candidate may collect its own vote that way.
  Script& lose_all();
  Script& lose_all_but(NodeId from, NodeId to);
  Script& lose_all_but_those_to(NodeId to);

  /// Crashes a server, which stays down until let_restart().
  Script& crash(NodeId id);
  Script& let_restart(NodeId id);

  /// The leader accepts this proposal, and crashes once the entry is on its disk.
  Script& crash_with(NodeId leader, const std::string& command, std::uint64_t term);

  /// The model of everything that can happen after the script, in no term after last_term.
  model_checker::Model from_here(std::uint64_t last_term) const;

 private:
  Script& lose(const std::function<bool(const model_checker::Event&)>& is_lost);

  Config config_;
  std::vector<NodeId> servers_;
  std::vector<model_checker::GivenInput> inputs_;
  std::vector<model_checker::Event> prefix_;
  std::vector<model_checker::Event>
      in_flight_;  // messages in flight, each as the event that loses it
  std::set<NodeId> down_;
  std::uint32_t crashes_ = 0;
  std::uint32_t losses_ = 0;
};

/// The first two of three servers are candidates in this term, and only the messages to the third,
/// which has yet to vote, are still in flight.
Script two_rivals(std::uint64_t term);

/// Everything that can follow two_rivals() until a candidate gives up. That bound leaves room to
/// explore whatever could make the third server vote twice.
model_checker::Model contest(std::uint64_t term);

}  // namespace octet::raft::grader
