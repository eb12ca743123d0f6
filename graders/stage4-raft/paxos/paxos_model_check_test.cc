#include <algorithm>

#include "graders/harness/world/model_check.h"
#include "graders/stage4-raft/paxos/paxos_cluster.h"
#include "runtime/describe.h"

/// Every order of the messages of two proposers and three acceptors.
namespace octet::paxos::grader {
namespace {

using model_checker::Snapshot;

const Config model_config = {
    .proposers = {70, 64}, .acceptors = servers_of_size(3), .learners = {}};

std::vector<Vote> votes_in(const Snapshot& at) {
  std::vector<Vote> votes;
  for (const NodeId id : model_config.acceptors) {
    if (const auto& vote = at.view<View>(id)->vote) votes.push_back(*vote);
  }
  return votes;
}

bool has_majority(const std::vector<Vote>& votes, const Vote& vote) {
  return std::ranges::count(votes, vote) >= 2;
}

Description unsafe_vote(const Snapshot& at) {
  const std::vector<Vote> votes = votes_in(at);
  for (const Vote& one : votes) {
    for (const Vote& other : votes) {
      if (one.value == other.value || one.ballot > other.ballot) continue;
      if (one.ballot < other.ballot && !has_majority(votes, one)) continue;
      return describe("an acceptor votes for {} in ballot {}, although {} {} ballot {} (4i.2)",
                      in_quotes(other.value), number(other.ballot), in_quotes(one.value),
                      one.ballot == other.ballot ? "is the value of" : "is chosen in",
                      number(one.ballot));
    }
  }
  return "";
}

GRADED_TEST(Paxos, ModelCheck, 1,
            "no order of messages lets two proposers choose different values (4i.2)") {
  model_checker::Model model{
      .nodes = {70, 64, 21, 4, 9},
      .make =
          [](NodeId id) {
            return contains(model_config.proposers, id) ? make_proposer(model_config)
                                                        : make_acceptor(model_config);
          },
      .inputs = {{70, encode(Input(Propose{"x"}))}, {64, encode(Input(Propose{"y"}))}},
      .max_copies = 1,
      .fires_timers = false};
  model.invariant("a chosen value stays", unsafe_vote);
  for (const std::string value : {"x", "y"}) {
    model.goal(in_quotes(value) + " is chosen", [value](const Snapshot& at) {
      const std::vector<Vote> votes = votes_in(at);
      return std::ranges::any_of(votes, [&](const Vote& vote) {
        return vote.value == value && has_majority(votes, vote);
      });
    });
  }
  const model_checker::Result result =
      grading::model_check(model, {.max_states = 300'000, .max_choices = 1});
  for (const model_checker::Result::Goal& goal : result.goals) {
    EXPECT_TRUE(goal.reached) << "no order leads here: " << goal.name << ". " << result.summary();
  }
}

}  // namespace
}  // namespace octet::paxos::grader
