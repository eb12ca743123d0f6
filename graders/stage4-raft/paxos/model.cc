#include "graders/stage4-raft/paxos/model.h"

#include <algorithm>

#include "graders/harness/world/models.h"
#include "graders/stage4-raft/paxos/paxos_cluster.h"
#include "runtime/describe.h"

namespace octet::paxos::grader {
namespace {

using model_checker::Snapshot;

const std::vector<NodeId> model_acceptors = servers_of_size(3);
constexpr NodeId model_learner = 51;

std::vector<Vote> votes_in(const Snapshot& at) {
  std::vector<Vote> votes;
  for (const NodeId id : model_acceptors) {
    const View* const view = at.view<View>(id);
    if (view != nullptr && view->vote) votes.push_back(*view->vote);
  }
  return votes;
}

bool has_majority(const std::vector<Vote>& votes, const Vote& vote) {
  return std::ranges::count(votes, vote) > std::ssize(model_acceptors) / 2;
}

Violation unsafe_vote(const Snapshot& at) {
  const std::vector<Vote> votes = votes_in(at);
  for (const Vote& one : votes) {
    for (const Vote& other : votes) {
      if (one.value == other.value || one.ballot > other.ballot) continue;
      if (one.ballot < other.ballot && !has_majority(votes, one)) continue;
      return describe("an acceptor votes for {} in ballot {}, although {} {} ballot {}",
                      in_quotes(other.value), number(other.ballot), in_quotes(one.value),
                      one.ballot == other.ballot ? "is the value of" : "is chosen in",
                      number(one.ballot)) +
             cite("4i.2");
    }
  }
  return "";
}

/// Since a View shows just the latest vote, we use the learner's output as proof of an earlier
/// choice.
Violation second_choice(const Snapshot& at) {
  const std::vector<Vote> votes = votes_in(at);
  for (const Output& output : at.outputs<Output>(model_learner)) {
    const std::string& reported = std::get<Chosen>(output).value;
    for (const Vote& vote : votes) {
      if (vote.value == reported || !has_majority(votes, vote)) continue;
      return describe("learner {} has reported {}, but {} is chosen in ballot {}", model_learner,
                      in_quotes(reported), in_quotes(vote.value), number(vote.ballot)) +
             cite("4i.2", "4i.4");
    }
  }
  return "";
}

const grading::NamedModel two_drivers(
    "4i", "taxi",
    "Proposer 64 wants Ada, and proposer 70 wants Ben. Let them interrupt each other, and crash an "
    "acceptor between its promise and its vote.",
    [] {
      model_checker::Model model = rival_proposers("Ben", "Ada", {model_learner});
      model.max_crashes = model.max_duplicates = 1;
      return model.invariant("one chosen value", second_choice);
    });

}  // namespace

model_checker::Model rival_proposers(const std::string& value_of_70, const std::string& value_of_64,
                                     const std::vector<NodeId>& learners) {
  const Config config = {.proposers = {70, 64}, .acceptors = model_acceptors, .learners = learners};
  model_checker::Model model{.nodes = {70, 64, 21, 4, 9},
                             .make = [config](NodeId id) -> std::unique_ptr<AnyNode> {
                               if (std::ranges::contains(config.proposers, id))
                                 return make_proposer(config);
                               return std::ranges::contains(config.learners, id)
                                          ? make_learner(config)
                                          : make_acceptor(config);
                             },
                             .inputs = {{70, encode(Input(Propose{value_of_70}))},
                                        {64, encode(Input(Propose{value_of_64}))}},
                             .max_copies = 1};
  model.nodes.insert(model.nodes.end(), learners.begin(), learners.end());
  return model.invariant("a chosen value stays", unsafe_vote);
}

bool is_chosen_now(const Snapshot& at, const std::string& value) {
  const std::vector<Vote> votes = votes_in(at);
  return std::ranges::any_of(
      votes, [&](const Vote& vote) { return vote.value == value && has_majority(votes, vote); });
}

}  // namespace octet::paxos::grader
