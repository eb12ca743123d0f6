#include "graders/harness/graded_test.h"
#include "graders/harness/world/cut.h"
#include "graders/stage7-crdt-bft/hotstuff/hotstuff_cluster.h"

/// Tests of the locking rule, in which a leader proposes a branch that conflicts with certified
/// blocks. The timings are explained in hotstuff_twins_test.cc.
///
/// The tests build Byzantine nodes from the solution's own code, in two ways:
///
/// - A *twin* is a second instance of a replica, with the same identity and key. When the two see
///   different parts of the network, they send conflicting messages that are both validly signed.
/// - A *sybil* is an instance in which a Byzantine replica impersonates another replica, using its
///   own key. Sybils believe each other, so together they can pose as a quorum and drive a twin to
///   any view, but correct replicas reject the signatures that they make in others' names.
namespace octet::hotstuff::grader {
namespace {

/// Makes a new leader's first proposal arrive `late`, after the old leader has had a chance to
/// extend the chain.
void propose_late(World& world, Cluster& cluster, Duration late) {
  const NodeId old = cluster.leader();
  const NodeId next = successor_of(world, cluster, old);
  const std::vector<NodeId> others = cluster.without({old, next});
  const auto cut_some = [&] { world.isolate(others.back()).cut_one_way(old, next); };

  // 1. Delay the old leader by more than the 100 ms timeout. Halfway to that timeout, isolate one
  //    replica and hide the old leader from its successor.
  world.delay(sent_by(old), 150ms);
  world.delay(sent_by(next), late);
  world.run_for(50ms);
  cut_some();

  // 2. Let requests for a leader change reach `next` alone, so that no one else sees a quorum.
  for (const NodeId id : others) {
    for (const NodeId other : cluster.without({next, id})) world.cut_one_way(id, other);
  }
  cluster.submit_to_all();

  // 3. At 150 ms, after the timeouts but before the old leader's delayed messages arrive, restore
  //    all links except those cut in step 1.
  world.run_for(100ms);
  world.heal();
  cut_some();

  // 4. Wait for the late proposal, plus enough views to commit it if it is wrongly accepted.
  world.run_for(late + 500ms);
  world.heal();
}

GRADED_TEST(HotStuff, LateProposals, 1,
            "a replica does not vote for a late proposal that conflicts with a committed block" +
                cite("7g.3")) {
  Scenarios scenarios;
  // Start just above the old leader's delay of 150 ms, and add one view at a time.
  for (Duration late = 160ms; late <= 400ms; late += 20ms) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, /*size=*/7);
      cluster.expect_progress();
      propose_late(world, cluster, late);
      cluster.expect_progress();
    });
  }
  simulate_each(fixed_latency, scenarios);
}

/// Cuts a twin of `faulty` off for the duration `missed`, and then has it propose a block that
/// conflicts with the blocks certified meanwhile. Correct replicas that have locked one of those
/// blocks must reject the proposal.
void propose_from_stale_state(World& world, Cluster& cluster, NodeId faulty, Duration when,
                              Duration missed) {
  const NodeId old = cluster.leader();
  const std::vector<NodeId> others = cluster.without({old, faulty});
  const NodeId twin = cluster.add_twin(faulty);
  cluster.watch_votes(faulty);
  std::vector<NodeId> sybils = {twin};
  for (const NodeId id : others) sybils.push_back(cluster.add_sybil(faulty, id));

  // 1. For `when`, the twin silently follows the chain.
  world.partition({cluster.replicas()});
  for (const NodeId id : cluster.replicas()) world.heal_one_way(id, twin);
  if (when > Duration()) {
    world.crash(old);
    world.restart(old);  // repeat the first proposal for the twin
  }
  cluster.submit(twin);  // ensures that the twin's block differs

  const auto work_for = [&](Duration time) {
    for (Duration passed{}; passed < time; passed += latency / 2) {
      cluster.submit(old);
      world.run_for(latency / 2);
    }
  };
  work_for(when);

  // 2. For `missed`, the chain grows while the twin hears from no one but the sybils.
  world.heal();
  world.partition({sybils, cluster.replicas()});
  for (const NodeId id : others) world.heal_one_way(twin, id);
  work_for(missed);

  // 3. Isolate the leader. Posing as a quorum, the sybils time out and make the twin the leader
  //    without telling it about the newer certificates.
  world.crash(faulty);
  world.isolate(old);
  world.run_until([&] { return world.view<View>(twin).leader == faulty; }, 1s);

  // 4. Give the twin a second to collect real votes for its stale branch.
  for (const NodeId id : others) world.heal_one_way(id, twin);
  for (std::size_t i = 1; i < sybils.size(); ++i) world.crash(sybils[i]);
  world.run_for(1s);
  world.crash(twin);
  world.heal();
}

GRADED_TEST(
    HotStuff, AProposalFromAStaleState, 1,
    "a replica's lock stops it from voting for a block that omits recently certified blocks" +
        cite("7g.3")) {
  Scenarios scenarios;
  // Miss one, two or three views, starting at four different points within a view.
  for (const Duration missed : {2 * latency, 4 * latency, 6 * latency}) {
    for (Duration when = 5 * latency; when < 7 * latency; when += latency / 2) {
      for (std::size_t faulty = 1; faulty < 4; ++faulty) {
        scenarios.emplace_back([=](World& world) {
          Cluster cluster(world, /*size=*/4);
          propose_from_stale_state(world, cluster, cluster[faulty], when, missed);
          cluster.expect_progress();
        });
      }
    }
  }
  simulate_each(fixed_latency, scenarios);
}

/// With the first leader silent, the two or three blocks that the twin misses follow a view without
/// a certificate.
GRADED_TEST(HotStuff, LockingAfterAGap, 1,
            "a replica locks a block even if the view before it produced no certificate" +
                cite("7g.3")) {
  Scenarios scenarios;
  for (const Duration missed : {9 * latency / 2, 13 * latency / 2}) {
    for (std::size_t faulty = 0; faulty < 4; ++faulty) {
      scenarios.emplace_back([=](World& world) {
        Cluster cluster(world, /*size=*/4);
        const NodeId silent = cluster.leader();
        world.drop(sent_by(silent));
        cluster.submit_to_all();
        world.run_until([&] { return cluster.leader() != silent; }, cluster.liveness_timeout());

        world.heal();
        propose_from_stale_state(world, cluster, cluster[faulty], /*when=*/Duration(), missed);
        cluster.expect_progress();
      });
    }
  }
  simulate_each(fixed_latency, scenarios);
}

/// Lets one instance of the Byzantine leader make `count` proposals to `voters`, withholding the
/// last certificate.
void lead(World& world, Cluster& cluster, NodeId instance, const std::vector<NodeId>& voters,
          int count) {
  const auto is_behind = [&] {
    return world.view<View>(instance).view < world.view<View>(voters[0]).view;
  };

  // We bring the instance up to the voters' view by restarting it repeatedly. Each time, 12 ms is
  // enough for it to vote for its own proposal and advance one view.
  for (int i = 0; i < 4 && is_behind(); ++i) {
    world.crash(instance);
    world.restart(instance);
    world.run_for(12ms);
  }

  for (const NodeId id : voters) {
    world.heal_one_way(instance, id);
    world.heal_one_way(id, instance);
  }
  world.crash(instance);
  world.restart(instance);
  cluster.submit(instance);

  // Allow a round trip plus 1 ms of disk writes per view, and stop with the last votes in flight.
  world.run_for(count * (2 * latency + 1ms) - latency / 2);
  for (const NodeId id : voters) world.cut_one_way(instance, id);
  world.run_for(2 * latency);
  grading::cut(world, {instance}, voters);
}

/// Has the leader and its twin build competing branches and try to commit each at different
/// replicas.
void build_two_branches(World& world, Cluster& cluster, int before, int after) {
  const NodeId leader = cluster.leader();
  const NodeId twin = cluster.add_twin(leader);
  const std::vector<NodeId> all = cluster.without({leader});
  const std::vector<NodeId> others = {all[0], all[1]};

  // 1. The leader runs for `before` views, while the twin listens for just the first round trip.
  for (const NodeId id : all) world.cut_one_way(twin, id);
  world.at(5 * latency / 2, [&world, twin, all] { grading::cut(world, {twin}, all); });
  lead(world, cluster, leader, all, before);

  // 2. Optionally give the twin one view, which leaves a gap in the leader's branch.
  if (after > 0) {
    lead(world, cluster, twin, all, /*count=*/1);
    lead(world, cluster, leader, all, after);
  }

  // 3. Reveal the leader's last certificate to a single replica, and isolate that replica.
  lead(world, cluster, leader, {all[2]}, /*count=*/1);
  world.isolate(all[2]);
  for (const NodeId id : others) world.heal_one_way(twin, id);

  // 4. Deliver one stale proposal to the other two, making it their last block, and restart them.
  world.crash(twin);
  world.restart(twin);
  world.run_for(3 * latency / 2);
  for (const NodeId id : others) {
    world.cut_one_way(twin, id);
    world.crash(id);
    world.restart(id);
  }

  // 5. Offer them four blocks on the twin's branch, enough to commit it unless a lock prevents
  //    that.
  lead(world, cluster, twin, others, /*count=*/4);
  world.crash(leader);
  world.crash(twin);
  world.heal();
}

GRADED_TEST(HotStuff, TwoBranches, 1,
            "at most one of two competing branches is committed, even if replicas restart" +
                cite("7g.3")) {
  Scenarios scenarios;
  for (const int after : {0, 1, 2}) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, /*size=*/4);
      build_two_branches(world, cluster, /*before=*/4 - after, after);
      cluster.expect_progress();
    });
  }
  simulate_each(fixed_latency, scenarios);
}

}  // namespace
}  // namespace octet::hotstuff::grader
