#include <functional>
#include <string>

#include "graders/stage4-raft/invariant_checker.h"
#include "graders/stage4-raft/transfer/transfers.h"

/// Leadership transfers in which the target does not take over (dissertation, §3.10).
namespace octet::raft::grader {
namespace {

/// Expects that this leader commits a new proposal within this time, in its current term.
void expect_to_resume(World& world, Cluster& cluster, NodeId leader, Duration within) {
  const Term term = cluster.view(leader).term;
  bool is_taken = false;
  for (Duration passed{}; !is_taken && passed < within; passed += 50ms) {
    const std::string command = cluster.propose(leader);
    is_taken = world.run_until([&] { return cluster.is_committed(command); }, 50ms);
  }
  EXPECT_TRUE(is_taken) << "the leader must accept proposals again after a failed transfer, but "
                        << name(leader) << " has committed none of them in " << within / 1ms
                        << " ms" << cite("4g.2");

  EXPECT_EQ(cluster.view(leader).role, Role::leader)
      << name(leader) << " has stepped down after a failed transfer" << cite("4g.2");
  EXPECT_EQ(number(cluster.view(leader).term), number(term))
      << name(leader) << " has not kept its term after a failed transfer" << cite("4g.2");
}

using Fault = std::function<void(World&, const Cluster&, NodeId target)>;

/// Attempts two transfers to an unreachable target, and then checks that later transfers succeed,
/// both to another server and after the target is back.
void abort_a_transfer(std::size_t size, const Fault& lose) {
  for (const bool pre_vote : {false, true}) {
    simulate({.options = limited, .runs = 2}, [&](World& world) {
      Config config;
      config.pre_vote = pre_vote;
      Cluster cluster(world, size, config);
      const NodeId leader = cluster.wait_for_committing_leader();
      const NodeId target = cluster.others({leader}).front();
      const NodeId other = cluster.others({leader}).back();

      lose(world, cluster, target);
      for (int i = 0; i < 2; ++i) {
        transfer(world, leader, target);
        const Duration limit = 5 * config.election_timeout;  // as 4g.2 allows
        expect_to_resume(world, cluster, leader, limit);
      }

      expect_transfer(world, cluster, leader, other);
      world.heal();
      world.restart(target);
      world.run_for(1s);
      const NodeId last = cluster.wait_for_committing_leader();
      expect_transfer(world, cluster, last, last == target ? other : target);
    });
  }
}

GRADED_TEST(
    Transfer, AFailedTransferIsAborted, 1,
    "if the target is unreachable, the leader resumes accepting proposals in the same term" +
        cite("4g.2")) {
  for (const std::size_t size : {3U, 5U}) {
    abort_a_transfer(size, [](World& world, auto&, NodeId target) { world.crash(target); });
    abort_a_transfer(size, [](World& world, auto&, NodeId target) { world.isolate(target); });
    abort_a_transfer(size, [](World& world, const Cluster& cluster, NodeId target) {
      for (const NodeId id : cluster.others({target})) world.cut_one_way(target, id);
    });
  }
}

/// The target keeps replying but needs hundreds of round trips to catch up. InvariantChecker
/// verifies when the leader stops and resumes accepting proposals.
GRADED_TEST(
    Transfer, ASlowTransferTimesOut, 1,
    "a transfer lasts until its time limit and no longer, even if the target keeps replying" +
        cite("4g.2")) {
  simulate({.options = limited}, [](World& world) {
    CheckedCluster cluster(world, /*size=*/3, with_max_bytes(1), {ExtraRule::transfer});
    const NodeId leader = cluster.wait_for_committing_leader();
    cluster.propose_many(leader, 250);

    const auto observation = world.observe([](const Envelope& sent) {
      EXPECT_TRUE(sent.bytes.find("command ") == sent.bytes.rfind("command "))
          << name(sent.from) << " exceeded max_bytes with several commands in one message"
          << cite("4g.1");
    });

    transfer(world, leader, cluster.others({leader}).front());

    // Invalid transfers must not disturb the one in progress.
    constexpr NodeId stranger = 1000;
    for (const NodeId invalid : {leader, stranger}) transfer(world, leader, invalid);

    for (int i = 0; i < 20; ++i) {
      cluster.propose(leader);
      world.run_for(100ms);
    }
  });
}

}  // namespace
}  // namespace octet::raft::grader
