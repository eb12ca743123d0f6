// Part 4i: single-decree Paxos. Start with this file, where paxos_cluster.h checks every vote, and
// continue with paxos_model_check_test.cc, which explores the message orderings of two proposers.

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "graders/harness/coverage.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage4-raft/any-log/nemesis.h"
#include "graders/stage4-raft/paxos/paxos_cluster.h"

namespace octet::paxos::grader {
namespace {

using grading::FaultKind;

/// Chooses a value with a bare majority of acceptors, then restarts a learner and proposes once
/// more.
void choose_with_a_bare_majority(World& world, std::size_t size) {
  PaxosCluster cluster(world, size);
  const Config& config = cluster.config();
  for (std::size_t i = 0; i < size - config.majority(); ++i) world.crash(config.acceptors[i]);
  cluster.propose(config.proposers.back());
  cluster.wait_until_learned(config.retry_timeout / 2);

  world.run_for(1s);
  world.crash(config.learners.front());
  world.restart(config.learners.front());
  const auto traffic = measure(world, config.acceptors, config.proposers.back());
  // A proposer that keeps retrying passes the check below by sending during this wait.
  world.run_for(cluster.bound());
  cluster.propose(config.proposers.back());
  world.run_for(config.retry_timeout / 2);
  EXPECT_GT(traffic->messages, 0U)
      << "an idle proposer must start a ballot as soon as it receives a Propose" << cite("4i.5");
  cluster.wait_until_learned(cluster.bound());
}

/// Leaves the proposer one acceptor short of a majority, in phase 1 (`messages` is 0) or phase 2
/// (`messages` is 1). We duplicate all replies to expose double counting.
void wait_for_a_majority(World& world, std::size_t size, int messages, Duration time) {
  PaxosCluster cluster(world, size, /*retry_timeout=*/130ms);
  const Config& config = cluster.config();
  const NodeId proposer = config.proposers.front();

  const std::vector<NodeId> reachable = grading::first_of(config.acceptors, config.majority() - 1);
  const std::vector<NodeId> unreachable = without(config.acceptors, reachable);
  std::map<NodeId, int> sent;
  world.duplicate(
      [&](const Envelope& each) { return std::ranges::contains(config.acceptors, each.from); });
  world.drop([&](const Envelope& each) {
    return each.from == proposer && std::ranges::contains(unreachable, each.to) &&
           ++sent[each.to] > messages;
  });

  cluster.propose(proposer);
  world.run_for(time);
  world.heal();
  cluster.wait_until_learned(cluster.bound());
}

GRADED_TEST(Paxos, OneProposer, 1,
            "all learners report the proposer's value if it reaches a majority of the acceptors" +
                cite("4i.4", "4i.5")) {
  for (const std::size_t size : {1U, 2U, 3U, 4U, 5U, 7U}) {
    simulate({.options = limited}, choose_with_a_bare_majority, size);
  }
}

GRADED_TEST(Paxos, AProposerWaitsForAMajority, 1,
            "a proposer that reaches only a minority chooses nothing, and retries until it reaches "
            "a majority" +
                cite("4i.2", "4i.5")) {
  for (const std::size_t size : {1U, 2U, 3U, 4U, 5U, 7U}) {
    for (const int messages : {0, 1})
      simulate({.options = limited}, wait_for_a_majority, size, messages, 2s);
  }
  simulate({}, wait_for_a_majority, /*size*/ 2U, /*messages=*/0, 4min);  // over a thousand ballots
}

/// In each of the first three ballots, phase 2 reaches a single, different acceptor. We also replay
/// every vote to the proposer during a later ballot.
GRADED_TEST(Paxos, VotesCountPerBallot, 1,
            "votes from different ballots never add up to a majority" + cite("4i.4", "4i.5")) {
  simulate({.options = limited, .runs = 10}, [](World& world) {
    PaxosCluster cluster(world, /*acceptors=*/3);
    const Config& config = cluster.config();

    std::map<NodeId, std::size_t> sent;
    world.drop([&](const Envelope& each) {
      if (!std::ranges::contains(config.acceptors, each.to)) return false;

      // An acceptor is sent two messages per ballot, one for each phase.
      const std::size_t earlier = sent[each.to]++;
      const std::size_t ballot = earlier / 2;
      const bool is_phase_2 = earlier % 2 == 1;
      return ballot < config.acceptors.size() && is_phase_2 && each.to != config.acceptors[ballot];
    });
    world.duplicate(
        [&](const Envelope& each) { return std::ranges::contains(config.proposers, each.to); },
        2 * config.retry_timeout);

    cluster.propose(config.proposers.front());
    world.run_for(6 * config.retry_timeout);
    world.heal();
    cluster.wait_until_learned(cluster.bound());
  });
}

/// Runs competing proposers under random faults. Because few bugs can surface after a value is
/// chosen, we keep the runs short and drop most phase 2 messages.
void compete(World& world, const std::set<FaultKind>& faults, int turns) {
  Random draws(world.seed(), "configuration");
  const auto retry_timeout = one_of<Duration>(draws, {130ms, 300ms, 5s, 5s});
  PaxosCluster cluster(world, one_of<std::size_t>(draws, {3, 3, 3, 4, 5}), retry_timeout);
  const Config& config = cluster.config();

  // Per link, a bitmask of the upcoming messages to drop, lowest bit first.
  std::map<std::pair<NodeId, NodeId>, std::uint64_t> lost;
  world.drop([&](const Envelope& sent) {
    std::uint64_t& bits = lost[{sent.from, sent.to}];
    return std::exchange(bits, bits / 2) % 2 == 1;
  });

  const auto propose = [&](NodeId, Random& random) {
    const NodeId proposer = one_of(random, config.proposers);
    for (const NodeId id : config.acceptors) {
      lost[{proposer, id}] = one_of<std::uint64_t>(random, {0b11, 0b10, 0b10, 0b10, 0b01, 0b00});
    }
    cluster.propose(proposer);
    world.run_for(one_of<Duration>(random, {0ms, 8ms, 15ms, 30ms}));
  };

  const auto is_quorum = [&](const std::vector<NodeId>& nodes) {
    const bool has_a_proposer = without(config.proposers, nodes) != config.proposers;
    const std::size_t missing_acceptors = without(config.acceptors, nodes).size();
    return has_a_proposer && 2 * missing_acceptors < config.acceptors.size();
  };
  const auto expect_progress = [&](const std::vector<NodeId>& healthy) {
    lost.clear();
    cluster.expect_a_choice(healthy.front());
  };

  grading::run_nemesis(world, {.nodes = grading::joined(config.proposers, config.acceptors),
                               .timeout = 60ms,
                               .turns = turns,
                               .faults = faults,
                               .clients = config.learners,
                               .workload = {propose},
                               .is_quorum = is_quorum,
                               .expect_progress = expect_progress});
}

/// Lets phase 1 reach every acceptor but phase 2 reach only `voter`, and crashes the proposer.
void get_one_vote(World& world, PaxosCluster& cluster, NodeId proposer, NodeId voter) {
  world.drop([=, &cluster, reached = std::set<NodeId>()](const Envelope& sent) mutable {
    return sent.from == proposer && std::ranges::contains(cluster.config().acceptors, sent.to) &&
           !reached.insert(sent.to).second && sent.to != voter;
  });
  cluster.propose(proposer);
  world.run_for(60ms);
  world.crash(proposer);
}

/// Delays the deciding votes so that the learners first see a lone vote from another ballot.
void reorder_votes_to_learners(World& world, std::size_t first, std::size_t second) {
  PaxosCluster cluster(world, /*acceptors=*/3);
  const Config& config = cluster.config();

  world.delay([&](const Envelope& sent) { return std::ranges::contains(config.learners, sent.to); },
              1s);
  cluster.propose(config.proposers[first]);
  world.run_for(60ms);
  world.heal();

  get_one_vote(world, cluster, config.proposers[second], config.acceptors.front());
  cluster.wait_until_learned(cluster.bound());
}

/// 1. One value receives a single vote.
/// 2. The other two acceptors choose a different value.
/// 3. A third ballot learns of both votes, with the older one arriving last.
GRADED_TEST(Paxos, AChosenValueIsAdopted, 2,
            "a proposer adopts the value of the highest-numbered vote that the promises report" +
                cite("4i.1", "4i.2")) {
  simulate({.options = limited}, [](World& world) {
    PaxosCluster cluster(world, /*acceptors=*/3);
    const Config& config = cluster.config();
    get_one_vote(world, cluster, config.proposers[2], config.acceptors[0]);

    world.isolate(config.acceptors[0]);
    cluster.propose(config.proposers[0]);
    cluster.wait_until_learned(cluster.bound());

    world.run_for(20ms);
    world.heal();
    world.isolate(config.acceptors[2]);
    world.delay(sent_by(config.acceptors[0]), 20ms);
    cluster.propose(config.proposers[0]);
    world.run_for(1s);
  });
}

GRADED_TEST(Paxos, LearnersHearVotesOutOfOrder, 1,
            "a learner reports the chosen value once, even if it hears of a higher ballot first" +
                cite("4i.4", "4i.5")) {
  simulate({.options = limited}, reorder_votes_to_learners, /*first=*/1, /*second=*/2);
  simulate({.options = limited}, reorder_votes_to_learners, /*first=*/2, /*second=*/1);
}

/// Tempts a proposer to reuse a ballot:
/// 1. The proposer collects a single vote and crashes.
/// 2. After restarting, it proposes a different value without being able to reach that voter.
/// 3. Duplicates of the promises for the old ballot arrive.
void forget_a_ballot(World& world, bool has_tried_before) {
  PaxosCluster cluster(world, /*acceptors=*/3);
  const Config& config = cluster.config();
  const NodeId proposer = config.proposers.front();

  if (has_tried_before) {
    world.isolate(proposer);
    cluster.propose(proposer);
    world.run_for(20ms);
    world.heal();
    world.crash(proposer);
    world.restart(proposer);
  }

  world.duplicate(sent_to(proposer), 100ms);
  get_one_vote(world, cluster, proposer, config.acceptors.front());

  world.heal();
  world.isolate(config.acceptors.front());
  world.restart(proposer);
  cluster.propose(proposer);
  world.run_for(1s);
  world.heal();
  cluster.expect_a_choice(proposer);
}

GRADED_TEST(Paxos, Restarts, 2,
            "acceptors keep their promises and votes across crashes" + cite("4i.1", "4i.2")) {
  using enum FaultKind;
  grading::expect_marks({"an acceptor restarts with a vote"});
  simulate({.options = limited, .runs = 150}, compete,
           std::set{crash, crash_in_handler, duplication}, /*turns=*/8);
}

GRADED_TEST(Paxos, ABallotIsNotReused, 1,
            "a restarted proposer never uses the same ballot for another value" + cite("4i.2")) {
  for (const bool has_tried_before : {false, true}) {
    simulate({.options = limited}, forget_a_ballot, has_tried_before);
  }
}

/// With a round trip of 80 ms, starting the proposers 70 ms apart makes each one's phase 1 arrive
/// between the previous proposer's two phases.
GRADED_TEST(Paxos, DuelingProposers, 1,
            "a value is chosen even if proposers keep interrupting each other's ballots" +
                cite("4i.5")) {
  const sim::WorldOptions slow = {.network = {.min_latency = 40ms, .max_latency = 40ms},
                                  .max_events = limited.max_events};
  simulate({.options = slow, .runs = 3}, [](World& world) {
    PaxosCluster cluster(world, /*acceptors=*/3);
    for (const NodeId proposer : cluster.config().proposers) {
      cluster.propose(proposer);
      world.run_for(70ms);
    }
    cluster.wait_until_learned(cluster.bound());
  });
}

/// One proposer drives up the ballot for two minutes without receiving replies, after which a
/// second proposer has to catch up.
GRADED_TEST(Paxos, AHighPromiseIsOvertaken, 1,
            "a proposer quickly overtakes a promise that is hundreds of ballots ahead" +
                cite("4i.5")) {
  simulate({.options = limited}, [](World& world) {
    PaxosCluster cluster(world, /*acceptors=*/3);
    const NodeId send_only = cluster.config().proposers.front();
    for (const NodeId id : cluster.config().acceptors) world.cut_one_way(id, send_only);
    cluster.propose(send_only);
    world.run_for(2min);
    world.crash(send_only);
    cluster.propose(cluster.config().proposers.back());
    cluster.wait_until_learned(cluster.bound());
  });
}

/// Proposes values that can be long, binary or equal to an earlier one.
void propose_drawn_values(World& world) {
  grading::DrawnWorkload workload(world.seed(), {.age = 3, .burst = 3, .bytes = 100'000});
  PaxosCluster cluster(world, /*acceptors=*/3);
  const Config& config = cluster.config();

  const auto propose = [&](NodeId, Random& random) {
    const std::string value = workload.value(random);
    if (!value.empty()) cluster.propose(one_of(random, config.proposers), value);
  };
  grading::run_nemesis(world,
                       {.nodes = grading::joined(config.proposers, config.acceptors),
                        .timeout = 60ms,
                        .turns = 4,
                        .clients = config.learners,
                        .workload = {propose}},
                       workload);
  cluster.expect_a_choice(config.proposers.front());
}

GRADED_TEST(Paxos, RandomFaults, 2,
            "competing proposers choose exactly one value despite random faults" +
                cite("4i.1", "4i.2", "4i.3", "4i.4", "4i.5")) {
  using enum FaultKind;
  grading::expect_marks({"an acceptor votes for another value"});
  simulate({.options = limited, .runs = 300}, compete, std::set{delay, duplication}, /*turns=*/6);
  simulate({.options = limited, .runs = 40}, compete, grading::all_faults_except(), /*turns=*/20);
  simulate({.options = limited, .runs = 10}, propose_drawn_values);
}

}  // namespace
}  // namespace octet::paxos::grader
