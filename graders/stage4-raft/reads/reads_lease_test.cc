#include <functional>

#include "graders/stage4-raft/reads.h"
#include "graders/stage4-raft/reads/confirmation.h"
#include "runtime/random.h"

/// Tests for leases, which rely on no other server being elected for some time after a majority has
/// acknowledged the leader (dissertation, §6.4.1).
namespace octet::raft::grader {
namespace {

GRADED_TEST(Reads, ALeaseNeedsNoMessage, 1,
            "with Reads::lease, a leader that reaches a majority answers reads without sending any "
            "message" +
                cite("4e.5", "4e.4")) {
  for (const std::size_t size : {3U, 5U}) {
    simulate({.options = limited}, [&](World& world) {
      Cluster cluster(world, size, with_reads(Reads::lease));
      Reader reader(world, cluster);
      reader.expect_read(cluster.servers());
      const NodeId leader = cluster.wait_for_committing_leader();
      reader.expect_lease(leader);
    });
  }
  expect_reads_to_need_a_majority();
}

/// Keeps entries in flight for longer than a lease, so the leader might never send an empty
/// heartbeat.
GRADED_TEST(Reads, ABusyLeaderRenewsItsLease, 1,
            "a leader renews its lease while it is continuously replicating commands" +
                cite("4e.5", "4e.4")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/3, with_reads(Reads::lease));
    Reader reader(world, cluster);
    const NodeId leader = cluster.wait_for_committing_leader();
    for (int round = 0; round < 3; ++round) {
      // 440 ms of proposals, which outlast any lease from before them.
      for (int i = 0; i < 220; ++i) {
        cluster.propose(leader);
        world.run_for(2ms);
      }

      const auto request = reader.read(leader);
      world.isolate(leader);
      world.run_for(5ms);
      world.heal();
      if (reader.is_answered(request)) return;
    }

    ADD_FAILURE() << name(leader) << " must renew its lease while it replicates commands; it "
                  << "could not serve any read without contacting other servers"
                  << cite("4e.5", "4e.4");
  });
  expect_reads_to_need_a_majority();
}

/// Repeatedly isolates the leader at a random moment and keeps reading there, under worst-case
/// drift: the leader's clock runs 30% slow and all other clocks run 30% fast.
void lose_slow_leaders(World& world) {
  constexpr std::int32_t drift = 300'000;  // in parts per million
  Cluster cluster(world, /*size=*/5, with_reads(Reads::lease, drift));
  Reader reader(world, cluster);
  Random random(world.seed(), "moments");
  for (int i = 0; i < 8; ++i) {
    const NodeId leader = cluster.wait_for_stable_leader();
    for (const NodeId id : cluster.servers()) world.skew_clock(id, id == leader ? -drift : drift);
    world.run_for(std::chrono::milliseconds(1'000 + random.below(100)));
    reader.read_for(leader, /*every=*/5ms, /*time=*/20ms);

    world.isolate(leader);
    world.jump_clock(leader, -1h);
    reader.read_during_failover(leader, /*every=*/4ms, /*time=*/600ms);

    world.heal();
    reader.expect_read(cluster.servers());
  }
}

GRADED_TEST(Reads, ALeaseEndsInTime, 1,
            "a lease expires before the followers may vote again, despite clock drift" +
                cite("4e.4")) {
  simulate({.options = fast}, lose_slow_leaders);
}

/// Fault to inject at the one follower that acknowledged the leader's last round.
enum class VoterFault { nothing, restarts, wall_clock_jumps, is_asked_late };

/// Tempts a voter to break the lease:
/// 1. The candidate loses contact with the leader, whose lease now depends on the voter.
/// 2. As soon as the candidate starts an election, we isolate the leader and inject the fault.
/// 3. We keep reading at the old leader, which will be stale if the vote is granted too early.
void request_vote_during_lease(World& world, Cluster& cluster, Reader& reader, VoterFault what) {
  const NodeId leader = cluster.wait_for_stable_leader();
  NodeId voter = cluster.others({leader}).front();
  NodeId candidate = cluster.others({leader}).back();
  // Prefer a voter that didn't vote in this term, since it has to honor the lease regardless.
  if (!cluster.view(candidate).voted_for) std::swap(voter, candidate);
  cluster.expect_agreement();

  cluster.connect({{leader, voter}, {voter, candidate}});
  const Term term = cluster.view(candidate).term;
  world.run_until([&] { return cluster.view(candidate).term != term; },
                  2 * cluster.config().election_timeout);

  world.isolate(leader);
  if (what == VoterFault::restarts) {
    world.crash(voter);
    world.restart(voter);
  }
  if (what == VoterFault::wall_clock_jumps) world.jump_clock(voter, 1h);
  if (what == VoterFault::is_asked_late) {
    const Duration delay_until = world.now() + 5ms;
    world.delay([&world, delay_until](const Envelope&) { return world.now() < delay_until; },
                180ms);
  }

  reader.read_during_failover(leader, /*every=*/4ms, /*time=*/400ms);
  cluster.wait_for_leader({voter, candidate});
  cluster.connect_all();
  reader.expect_read(cluster.servers());
}

/// Restarts the follower that the lease depends on. If that follower campaigned immediately, it
/// would win the vote of the third server, which has long been out of contact with the leader.
void restart_a_voter(World& world, Cluster& cluster, Reader& reader) {
  const NodeId leader = cluster.wait_for_stable_leader();
  const NodeId voter = cluster.others({leader}).front();
  const NodeId third = cluster.others({leader}).back();
  cluster.expect_agreement();

  world.skew_clock(third, half_speed);  // keep it from starting an election
  world.run_for(200ms);
  cluster.connect({{leader, voter}, {voter, third}});
  world.run_for(2 * cluster.config().election_timeout + 10ms);

  world.isolate(leader);
  world.crash(voter);
  world.restart(voter);
  reader.read_during_failover(leader, /*every=*/4ms, /*time=*/400ms);

  world.skew_clock(third, normal_speed);
  cluster.connect_all();
  reader.expect_read(cluster.servers());
}

/// Checks that a rejected AppendEntries doesn't extend the lease too far:
/// 1. The voter misses a command, and `leader` is elected.
/// 2. The leader commits through the candidate, and then loses contact with both for 150 ms.
/// 3. The last reply to the leader is the voter's rejection, which we duplicate 280 ms later, just
///    before CheckQuorum would depose the leader.
/// 4. We keep reading at the leader while the other two elect a successor.
void end_lease_with_a_rejection(World& world) {
  Cluster cluster(world, /*size=*/3, with_reads(Reads::lease));
  Reader reader(world, cluster);
  const NodeId candidate = cluster.wait_for_committing_leader();
  const NodeId voter = cluster.others({candidate}).front();
  const NodeId leader = cluster.others({candidate}).back();

  cluster.connect({{candidate, leader}});
  cluster.expect_progress({candidate, leader});

  cluster.elect(leader, {voter});
  cluster.connect({{candidate, leader}});
  const std::string command = cluster.propose(leader);
  world.run_until([&] { return cluster.is_committed(command); }, cluster.heartbeats(3));

  cluster.connect({{candidate, voter}});
  world.run_for(150ms);
  world.duplicate(sent_to(leader), 280ms);

  const auto replies = measure(world, {leader});
  cluster.connect({{candidate, voter}, {leader, voter}});
  world.run_until([&] { return replies->messages > 0; }, cluster.heartbeats(2));

  world.cut_one_way(leader, voter);
  world.drop(sent_to(leader));
  reader.read_during_failover(leader, /*every=*/10ms, /*time=*/1'400ms);

  world.heal();
  reader.expect_read(cluster.servers());
}

/// Runs a scenario four times in one cluster of three servers that use leases.
void repeat_with_leases(const std::function<void(World&, Cluster&, Reader&)>& round) {
  simulate({.options = fast}, [&](World& world) {
    Cluster cluster(world, /*size=*/3, with_reads(Reads::lease));
    Reader reader(world, cluster);
    reader.expect_read(cluster.servers());
    for (int i = 0; i < 4; ++i) round(world, cluster, reader);
  });
}

GRADED_TEST(Reads, NoVoteDuringALease, 2,
            "a server that has heard from a leader grants no vote until the lease has expired, "
            "even after a restart" +
                cite("4e.4")) {
  for (const VoterFault what : {VoterFault::nothing, VoterFault::restarts,
                                VoterFault::wall_clock_jumps, VoterFault::is_asked_late}) {
    repeat_with_leases([=](World& world, Cluster& cluster, Reader& reader) {
      request_vote_during_lease(world, cluster, reader, what);
    });
  }
}

GRADED_TEST(
    Reads, NoCampaignRightAfterARestart, 1,
    "a restarted server starts no election while the lease of its leader may still be valid" +
        cite("4e.4")) {
  repeat_with_leases(restart_a_voter);
}

GRADED_TEST(Reads, ARejectionAndTheLease, 1,
            "a rejected AppendEntries extends the lease no further than the follower has promised" +
                cite("4e.4")) {
  simulate({.options = fast, .runs = 16}, steered(end_lease_with_a_rejection));
}

/// We imitate a stale leader by replaying its old heartbeats, because a real one would soon step
/// down (CheckQuorum).
GRADED_TEST(Reads, AStaleLeaderBlocksNoVotes, 1,
            "requests from the leader of an earlier term do not keep a server from voting" +
                cite("4e.4")) {
  simulate({.options = fast}, [](World& world) {
    Cluster cluster(world, /*size=*/5, with_reads(Reads::lease));
    Reader reader(world, cluster);
    const NodeId old = cluster.wait_for_stable_leader();
    const Duration bound = cluster.election_bound();

    // Record the leader's heartbeats for two bounds. They start to replay one bound after its
    // crash.
    world.duplicate(sent_by(old), 3 * bound);
    world.run_for(2 * bound);
    world.crash(old);
    world.run_for(bound);

    // The next failover has to succeed while the old heartbeats keep arriving.
    const NodeId next = cluster.wait_for_stable_leader();
    world.crash(next);
    reader.expect_read(cluster.others({old, next}));
  });
}

GRADED_TEST(Reads, APartialPartitionBlocksNoElection, 1,
            "with leases, a leader without a majority steps down, so that its remaining followers "
            "can vote again" +
                cite("4e.7")) {
  for (const std::size_t size : {4U, 5U, 7U}) {
    simulate({.options = limited, .runs = 2}, [=](World& world) {
      Cluster cluster(world, size, with_reads(Reads::lease));
      Reader reader(world, cluster);
      elect_despite_a_partial_partition(world, cluster, cite("4e.7"));
      reader.expect_read(cluster.servers());
    });
  }
}

}  // namespace
}  // namespace octet::raft::grader
