#include <functional>

#include "graders/stage4-raft/reads.h"
#include "graders/stage4-raft/transfer/transfers.h"
#include "runtime/random.h"

/// Leases assume that no other server can be elected before they expire, which is exactly the
/// assumption that a leadership transfer breaks (dissertation, §6.4.1).
namespace octet::raft::grader {
namespace {

/// Cuts all of the old leader's links except the outgoing one to the target.
void isolate_except_to(World& world, NodeId old, NodeId target) {
  world.isolate(old);
  world.heal_one_way(old, target);
}

/// Isolates the old leader a few milliseconds into a transfer, and keeps reading there.
void isolate_during_a_transfer(World& world, Cluster& cluster, Reader& reader, Random& random) {
  const NodeId old = cluster.wait_for_stable_leader();
  const NodeId target = cluster.others({old}).front();
  reader.read_for(old, /*every=*/5ms, /*time=*/20ms);

  const bool lags = cluster.servers().size() > 3;  // makes TimeoutNow wait for an acknowledgment
  if (lags) cluster.propose(old);
  transfer(world, old, target);
  if (lags) {
    world.run_until([&] { return cluster.view(target).role != Role::follower; }, 200ms);
  } else {
    reader.read_during_failover(old, /*every=*/2ms, std::chrono::milliseconds(2 * random.below(3)));
  }

  isolate_except_to(world, old, target);
  reader.read_during_failover(old, /*every=*/2ms, /*time=*/500ms);
}

/// Delays messages to the target by 4/3 of an election timeout, so that TimeoutNow arrives after
/// the leader has aborted the transfer. We isolate the leader just before that and keep reading
/// there.
void delay_timeout_now(World& world, Cluster& cluster, Reader& reader, Random& random) {
  const NodeId old = cluster.wait_for_stable_leader();
  const NodeId target = cluster.others({old}).front();

  const Duration late = cluster.config().election_timeout * 4 / 3;
  world.delay(sent_from_to(old, target), late);
  world.skew_clock(target, half_speed);  // keep it from timing out on its own
  world.run_for(1s);
  world.skew_clock(target, normal_speed);

  reader.read_for(old, /*every=*/5ms, /*time=*/20ms);
  transfer(world, old, target);
  reader.read_during_failover(old, /*every=*/2ms,
                              late - std::chrono::milliseconds(1 + random.below(6)));

  isolate_except_to(world, old, target);
  reader.read_during_failover(old, /*every=*/2ms, /*time=*/500ms);
}

/// Delivers TimeoutNow long after the transfer was aborted.
void replay_timeout_now(World& world, bool misses_a_command) {
  Cluster cluster(world, /*size=*/5, with_reads(Reads::lease));
  Reader reader(world, cluster);
  const NodeId old = cluster.wait_for_committing_leader();
  const NodeId target = cluster.others({old}).front();
  const NodeId away = cluster.others({old}).back();

  world.isolate(away);
  world.skew_clock(target, half_speed);  // keep it from timing out
  cluster.expect_progress(cluster.others({away}));

  // 1. At 0 s, start a transfer whose TimeoutNow is lost, except for a duplicate due at 5 s.
  world.run_for(1s);
  world.duplicate(sent_to(target), 5s);
  transfer(world, old, target);
  world.cut_one_way(old, target);
  world.run_for(350ms);
  world.heal_one_way(old, target);
  world.run_for(650ms);

  // 2. At 1 s, start a transfer to an isolated server, which is too far behind to be sent
  //    TimeoutNow.
  transfer(world, old, away);
  world.run_for(3'800ms);

  // 3. At 4.8 s, commit a command. At 5 s, isolate the leader and read as the duplicate arrives.
  if (misses_a_command) world.drop(sent_from_to(old, target));
  cluster.propose(old);
  world.run_for(200ms);
  isolate_except_to(world, old, target);
  reader.read_during_failover(old, /*every=*/2ms, /*time=*/500ms);

  world.heal();
  world.skew_clock(target, normal_speed);
  world.run_for(6s);  // until the last duplicate has arrived
  expect_some_transfer(world, cluster);
}

using Scenario = std::function<void(World&, Cluster&, Reader&, Random&)>;

void run_scenario(std::size_t size, bool pre_vote, const Scenario& scenario) {
  simulate({.options = fast}, [&](World& world) {
    Config config = with_reads(Reads::lease);
    config.pre_vote = pre_vote;
    Cluster cluster(world, size, config);
    Reader reader(world, cluster, cite("4g.4", "4e.1"));
    Random random(world.seed(), "moments");

    for (int i = 0; i < 5; ++i) {
      reader.expect_read(cluster.servers());
      scenario(world, cluster, reader, random);
      world.heal();
      cluster.connect_all();
    }

    reader.expect_read(cluster.servers());
    expect_some_transfer(world, cluster);
    reader.expect_read(cluster.servers());
  });
}

GRADED_TEST(Transfer, LeasesEnd, 1,
            "a leader stops using its lease as soon as it sends TimeoutNow" + cite("4g.4")) {
  for (const std::size_t size : {3U, 5U}) {
    for (const bool pre_vote : {false, true})
      run_scenario(size, pre_vote, isolate_during_a_transfer);
  }
}

GRADED_TEST(
    Transfer, ADelayedTimeoutNow, 1,
    "the lease does not return after an aborted transfer, because TimeoutNow may still arrive" +
        cite("4g.4")) {
  for (const std::size_t size : {3U, 5U}) {
    for (const bool pre_vote : {false, true}) run_scenario(size, pre_vote, delay_timeout_now);
  }
}

GRADED_TEST(Transfer, ADuplicatedTimeoutNow, 1,
            "a duplicate of an old TimeoutNow causes no stale read and elects no outdated log, "
            "even after another transfer" +
                cite("4a.5", "4g.4")) {
  for (const bool misses_a_command : {false, true}) {
    simulate({.options = fast}, replay_timeout_now, misses_a_command);
  }
}

GRADED_TEST(Transfer, TheLeaseReturnsInALaterTerm, 1,
            "a server that has transferred its leadership uses a lease again when it leads in a "
            "later term" +
                cite("4g.4")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/3, with_reads(Reads::lease));
    Reader reader(world, cluster);
    const NodeId leader = cluster.wait_for_committing_leader();
    const NodeId other = cluster.others({leader}).front();
    expect_transfer(world, cluster, leader, other);
    cluster.expect_progress();
    expect_transfer(world, cluster, other, leader);
    cluster.expect_progress();
    reader.expect_lease(leader);
  });
}

}  // namespace
}  // namespace octet::raft::grader
