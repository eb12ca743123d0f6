#include "graders/harness/world/cut.h"
#include "graders/stage4-raft/viewstamped/vr_cluster.h"

/// Recovery tests, which tempt a replica that has lost its state, or its peers, to proceed too
/// early.
namespace octet::vr::grader {
namespace {

using grading::cut;

/// Restarts the backups of a new view, and lets them reach only each other and the replicas that
/// missed the view change, including the old primary.
void recover_beside_an_old_primary(World& world, std::size_t size) {
  VrCluster cluster(world, size);
  const std::vector<NodeId> replicas = cluster.wait_for_a_view();
  std::vector<NodeId> old = {replicas[0]};
  if (size == 5) old.push_back(replicas.back());  // the last in the order of succession

  cluster.connect({old, cluster.others(old)});
  cluster.expect_progress(cluster.others(old));

  for (const NodeId id : without(cluster.others(old), {replicas[1]})) {
    cluster.restart(id);
    old.push_back(id);
  }

  cluster.connect({old});
  world.run_for(5 * cluster.election_timeout());
  world.heal();
  cluster.expect_agreement();
}

/// Runs until the replica has left `view`, for at most ten election timeouts.
void wait_until_it_leaves(World& world, VrCluster& cluster, NodeId id, Term view) {
  world.run_until([&] { return cluster.status(id).term > view; }, 10 * cluster.election_timeout());
  world.run_for(1ms);
}

/// Lets a replica join a view change, crash, and recover into the old view. Its view-change
/// messages reach only `recipient`, two seconds later.
void leave_and_forget(World& world, VrCluster& cluster, NodeId id, NodeId recipient, Term view) {
  world.drop(sent_by(id));
  world.delay(sent_from_to(id, recipient), 2s);
  wait_until_it_leaves(world, cluster, id, view);
  cluster.restart(id);
  world.heal();
  cluster.wait_until_recovered(id);
}

/// Makes two replicas in succession forget that they have left a view (Michael et al. 2017).
void forget_a_view_change(World& world) {
  VrCluster cluster(world, /*size=*/3);
  const std::vector<NodeId> replicas = cluster.wait_for_a_view();
  const NodeId primary = replicas[0];
  const NodeId backup = replicas[1];
  const NodeId other_backup = replicas[2];
  const Term view = cluster.status(primary).term;

  world.cut_one_way(primary, backup);
  leave_and_forget(world, cluster, backup, other_backup, view);
  leave_and_forget(world, cluster, other_backup, backup, view);

  world.drop([&](const Envelope& sent) { return sent.from == backup; });
  world.run_for(3s);
  world.heal();
  cluster.expect_agreement();
}

/// Variant in which the next primary can learn of the crash only indirectly:
/// 1. `forgetful` reports a view change to the next primary alone.
/// 2. It crashes and recovers into the old view while the next primary is cut off.
/// 3. `witness`, which saw the recovery, also reports. That must not complete a majority.
void forget_a_view_change_unobserved(World& world) {
  VrCluster cluster(world, /*size=*/5);
  const std::vector<NodeId> replicas = cluster.wait_for_a_view();
  const Term view = cluster.status(replicas[0]).term;
  const NodeId next = replicas[1];
  const NodeId forgetful = replicas[2];
  const NodeId witness = replicas[3];

  for (const NodeId id : cluster.others({next})) world.cut_one_way(next, id);
  const auto leave_view_unobserved = [&](NodeId id) {
    cut(world, {id}, cluster.others({next}));
    wait_until_it_leaves(world, cluster, id, view);
    world.run_for(10ms);
  };

  leave_view_unobserved(forgetful);
  cluster.restart(forgetful);
  cluster.connect({cluster.others({next})});
  world.pause(next);
  cluster.wait_until_recovered(forgetful);

  world.heal_one_way(witness, next);
  leave_view_unobserved(witness);

  world.resume(next);
  world.run_for(50ms);
  world.heal();
  cluster.expect_agreement();
}

/// By the end, every replica has lost the first commands and had to recover them from a peer.
GRADED_TEST(Viewstamped, Recovery, 3,
            "the log survives when all replicas restart, one after another" + cite("L3", "4k.5")) {
  simulate({.options = limited}, [](World& world) {
    VrCluster cluster(world, {.servers = servers_of_size(3), .max_bytes = 30});
    for (const NodeId id : cluster.wait_for_a_view()) {
      cluster.propose_many(cluster.wait_for_leader(), 5);
      cluster.expect_progress();

      cluster.restart(id);
      const auto is_early = [&, end = world.now() + 1s](const Envelope&) {
        return world.now() < end;
      };
      if (id == cluster.servers().back()) world.drop(is_early);  // forces a retry
      cluster.wait_until_recovered(id);
      cluster.expect_to_catch_up(cluster.servers());
    }
  });
}

GRADED_TEST(Viewstamped, RecoveryBesideAStalePrimary, 1,
            "a replica does not recover from the primary of an outdated view" + cite("4k.5")) {
  for (const std::size_t size : {3U, 5U}) {
    simulate({.options = limited, .runs = 4}, recover_beside_an_old_primary, size);
  }
}

/// 1. One backup acknowledges an entry and restarts, leaving the primary with the only copy.
/// 2. That backup reaches every replica except the primary, and must not finish recovering.
/// 3. The primary receives a second backup's acknowledgment, which completes a majority.
GRADED_TEST(Viewstamped, RecoveryWaitsForThePrimary, 1,
            "a replica finishes its recovery only after the primary has responded" + cite("4k.5")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    VrCluster cluster(world, /*size=*/5);
    const std::vector<NodeId> replicas = cluster.wait_for_a_view();
    const NodeId primary = replicas[0];
    const NodeId backup = replicas[1];
    const NodeId other_backup = replicas[2];

    cluster.connect({{primary, backup}});
    cluster.propose(primary);
    world.run_for(25ms);

    cluster.restart(backup);
    cluster.connect({cluster.others({primary})});
    world.run_for(50ms);

    cluster.connect({{primary, other_backup}});
    world.run_for(200ms);
    world.heal();
    cluster.expect_agreement();
  });
}

/// 1. A backup recovers, and we duplicate the responses with a delay of 2 s.
/// 2. Just before the duplicates are due, the backup helps commit a command and restarts.
/// 3. For one second, the stale duplicates are the only messages that the backup receives.
GRADED_TEST(Viewstamped, StaleRecoveryResponsesAreIgnored, 1,
            "a recovering replica ignores the responses to its earlier recoveries" + cite("4k.5")) {
  simulate({.options = in_order}, [](World& world) {
    VrCluster cluster(world, /*size=*/3);
    const std::vector<NodeId> replicas = cluster.wait_for_a_view();
    const NodeId primary = replicas[0];
    const NodeId backup = replicas[1];
    const NodeId other_backup = replicas[2];
    const auto is_to_recovering = [&](const Envelope& sent) { return sent.to == backup; };

    const Duration again = world.now() + 2s;
    world.duplicate(is_to_recovering, 2s);
    cluster.restart(backup);
    cluster.wait_until_recovered(backup);
    world.heal();
    world.run_for(again - 100ms - world.now());

    world.cut_one_way(primary, other_backup);
    cluster.propose(primary);
    world.run_for(50ms);
    world.drop(is_to_recovering);

    cluster.restart(backup);
    world.run_for(1s);
    world.heal();
    cluster.expect_agreement();
  });
}

GRADED_TEST(Viewstamped, AForgottenViewChange, 2,
            "a DoViewChange no longer counts once its sender has restarted" + cite("4k.4")) {
  simulate({.options = in_order}, forget_a_view_change);
  simulate({.options = in_order, .runs = 8}, forget_a_view_change_unobserved);
}

}  // namespace
}  // namespace octet::vr::grader
