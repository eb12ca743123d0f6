#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/world/cut.h"
#include "graders/stage7-crdt-bft/hotstuff/hotstuff_cluster.h"

/// Tests in which Byzantine replicas equivocate or forge messages, using the twins, sybils and
/// forgers of ../byzantine/replicas.h.
///
/// Most timings are based on `fixed_latency`, where a message takes 10 ms (`latency`), a view takes
/// about one round trip, and the view timeout is 100 ms. Waiting for an odd multiple of latency / 2
/// injects a fault while messages are in flight.
namespace octet::hotstuff::grader {
namespace {

GRADED_TEST(
    HotStuff, EquivocatingLeaders, 3,
    "a leader that proposes different blocks to different replicas cannot make them disagree" +
        cite("7g.2")) {
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = limited, .runs = 3}, [=](World& world) {
      Cluster cluster(world, size);
      cluster.equivocate();
      cluster.expect_progress();
    });
  }
}

/// Tries to make a replica vote twice in one view by restarting it between conflicting proposals.
/// The leader's blocks are empty until iteration `command_step`.
void restart_between_proposals(World& world, Cluster& cluster, int command_step, Duration uptime) {
  constexpr Duration write_time = 600us;  // time to persist a block and a vote, and send the vote
  const NodeId leader = cluster.leader();
  const NodeId twin = cluster.add_twin(leader);
  const std::vector<NodeId> others = cluster.without({leader});
  const NodeId shared_voter = others[2];

  // 1. Give the leader and its twin one voter each, so that both need the shared voter for a
  //    quorum. Delay the twin's proposals enough for that voter to restart in between.
  grading::cut(world, {leader, others[0]}, {twin, others[1]});
  world.delay(sent_by(twin), 2 * write_time);
  world.slow_disk(shared_voter, write_time / 3);
  world.crash(leader);
  world.restart(leader);  // repeat the first proposal, in step with the twin
  for (const NodeId id : {twin, others[1]}) cluster.submit(id);

  // 2. Restart the shared voter `uptime` after each event that it handles.
  for (int i = 0; i < 100; ++i) {
    if (i == command_step) cluster.submit(leader);
    const std::uint64_t handled = world.handled(shared_voter);
    world.run_until([&] { return world.handled(shared_voter) != handled; }, 10 * latency);
    world.run_for(uptime);
    world.crash(shared_voter);
    world.restart(shared_voter);
  }
  world.heal();
}

GRADED_TEST(HotStuff, RestartBetweenProposals, 3,
            "a replica votes once per view, even across a restart, and counts the votes for "
            "competing proposals separately" +
                cite("7g.2")) {
  // At 200 us per write, an uptime of 600 us lets the vote reach the disk, but 300 us might not.
  struct Timing {
    int command_step;
    Duration uptime;
  };
  for (const Timing timing :
       {Timing{.command_step = 0, .uptime = 600us}, Timing{.command_step = 30, .uptime = 600us},
        Timing{.command_step = 0, .uptime = 300us}}) {
    simulate({.options = fixed_latency, .runs = 8}, [=](World& world) {
      Cluster cluster(world, /*size=*/4);
      cluster.watch_votes();
      restart_between_proposals(world, cluster, timing.command_step, timing.uptime);
      cluster.expect_progress();
    });
  }
}

GRADED_TEST(HotStuff, ForgedCertificates, 1,
            "a replica rejects a certificate with forged signatures" + cite("7g.2")) {
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, size);
      const NodeId faulty = cluster.leader();
      const NodeId victim = cluster.without({faulty}).back();
      const std::vector<NodeId> sybils = cluster.add_sybils(faulty, cluster.without({faulty}));

      // The sybils certify blocks among themselves, and the Byzantine leader shows these to the
      // victim.
      world.partition({sybils, {sybils.front(), victim}, cluster.without({victim})});
      for (const NodeId id : world.ids()) cluster.submit(id);
      world.run_for(1s);

      for (const NodeId sybil : sybils) world.crash(sybil);
      world.heal();
      cluster.expect_progress();
    });
  }
}

/// Configures two Byzantine replicas out of seven for a cluster of four, so that they will form
/// three-vote certificates and send them to the other two members.
void certify_without_quorum(World& world, Cluster& cluster) {
  const std::vector<NodeId> four = {cluster[0], cluster[1], cluster[2], cluster[3]};
  std::vector<NodeId> misconfigured = {four[2], four[3]};
  for (const NodeId faulty : {four[0], four[1]}) {
    Config own = cluster.config(faulty);
    own.replicas = four;
    misconfigured.push_back(cluster.add_twin(faulty, own));
  }

  world.cut_off(misconfigured);
  for (const NodeId id : world.ids()) cluster.submit(id);
  world.run_for(500ms);
  world.crash(misconfigured[2]);
  world.crash(misconfigured[3]);
  world.heal();
}

GRADED_TEST(HotStuff, ACertificateNeedsAQuorum, 1,
            "a replica rejects a certificate with fewer than 2f + 1 signatures" + cite("7g.2")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, /*size=*/7);
    certify_without_quorum(world, cluster);
    cluster.expect_progress();
  });
}

/// One replica signs with the wrong key. We delay a second replica so that the badly signed vote is
/// among the first 2f + 1 that a leader receives.
GRADED_TEST(HotStuff, ForgedVotes, 1,
            "a leader leaves votes with invalid signatures out of its certificates" +
                cite("7g.4")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, /*size=*/4);
    Config wrong_key = cluster.config(cluster[0]);
    wrong_key.keys = cluster.config(cluster[1]).keys.impersonating({cluster[0]});
    cluster.add_twin(cluster[0], wrong_key);

    world.crash(cluster[0]);
    world.delay(sent_by(cluster[3]), latency);
    cluster.expect_progress();
  });
}

void run_with_nemesis(World& world, Adversary adversary) {
  Random random(world.seed(), "setup");
  const std::size_t size = one_in(random, 20) ? 7 : 4;
  Cluster cluster(world, size, one_of<Duration>(random, {25ms, 50ms}));
  cluster.watch_votes();

  grading::Nemesis nemesis = cluster.add_adversary(adversary, random.below(2), random);
  nemesis.may_crash = {};
  nemesis.phase = [&](NodeId id) { return world.view<View>(id).leader.value; };
  nemesis.leaders = [&] {
    const std::vector<NodeId> followers = cluster.without({cluster.leader()});
    return cluster.without(followers);  // empty if the solution names a leader that is no replica
  };
  cluster.run_nemesis(nemesis);

  // Whatever the nemesis has left on the disks must be enough to continue.
  for (const NodeId id : world.ids()) world.crash(id);
  world.run_for(1s);  // drain the messages in flight
  for (const NodeId id : cluster.replicas()) world.restart(id);
  cluster.expect_progress();
}

GRADED_TEST(
    HotStuff, ForgedMessages, 1,
    "f replicas that alter their messages can neither make the others disagree nor stop them" +
        cite("7g.2", "7g.4")) {
  simulate({.options = fixed_latency, .runs = 70}, run_with_nemesis, Adversary::forgers);
}

GRADED_TEST(HotStuff, AnEclipsedReplica, 1,
            "a replica that hears only from a Byzantine replica still follows the voting rules" +
                cite("7g.2", "7g.3")) {
  simulate({.options = fixed_latency, .runs = 350}, [](World& world) {
    Cluster cluster(world, /*size=*/4);
    cluster.watch_votes();
    cluster.eclipse();
  });
}

GRADED_TEST(HotStuff, RandomFaults, 3,
            "replicas agree despite twins, message loss, restarts and partitions, and make "
            "progress once the network recovers" +
                cite("7g.1", "7g.2", "7g.3", "7g.4")) {
  grading::expect_marks({"a vote for a block after a gap"});
  simulate({.options = limited, .runs = 100}, run_with_nemesis, Adversary::twins);
}

}  // namespace
}  // namespace octet::hotstuff::grader
