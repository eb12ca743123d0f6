#include "graders/stage4-raft/reads.h"
#include "graders/stage4-raft/reads/confirmation.h"

/// Reads at followers, which may either reject a read or consult the leader (dissertation, §6.4).
namespace octet::raft::grader {
namespace {

/// Checks that a follower doesn't confuse reads from different incarnations:
/// 1. The follower receives three reads, and we delay the leader's replies by 3 s.
/// 2. The follower restarts, and the leader commits another command.
/// 3. Three new reads reuse the same numbers and are pending when the stale replies arrive.
void reply_to_an_old_incarnation(World& world, Reads reads) {
  Cluster cluster(world, /*size=*/3, with_reads(reads));
  Reader reader(world, cluster);
  reader.expect_read(cluster.servers());
  const NodeId leader = cluster.wait_for_stable_leader();
  const NodeId follower = cluster.others({leader}).front();

  bool is_slow = true;
  world.delay([&](const Envelope& sent) { return is_slow && sent.to == follower; }, 3s);
  reader.read_many(follower, 3);
  world.run_for(80ms);
  is_slow = false;

  world.crash(follower);
  world.restart(follower);
  world.run_for(500ms);
  const std::string command = cluster.propose(leader);
  cluster.wait_until_committed(command, {leader}, cluster.heartbeats(20));

  for (const NodeId id : cluster.others({follower})) world.cut_one_way(follower, id);
  reader.read_many(follower, 3);
  world.run_for(4s);

  world.heal();
  cluster.connect_all();
  reader.expect_read(cluster.servers());
}

GRADED_TEST(Reads, FollowerReads, 1,
            "a restarted follower does not answer a read with an index that was confirmed for its "
            "previous incarnation" +
                cite("4e.1", "4e.5")) {
  for (const Reads reads : read_modes) {
    simulate({.options = limited}, reply_to_an_old_incarnation, reads);
  }
  expect_reads_to_need_a_majority();
}

/// Restarts the leader while it holds reads forwarded by the followers, without dropping messages.
GRADED_TEST(
    Reads, FollowerReadsEndAfterAFailover, 1,
    "a follower answers or rejects every read, even if its leader restarts in the meantime" +
        cite("4e.5")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, /*size=*/3, with_reads(Reads::index));
    Reader reader(world, cluster);
    const NodeId old = cluster.wait_for_committing_leader();

    world.delay(sent_by(old), 50ms);
    std::vector<Reader::Request> requests;
    for (const NodeId id : cluster.others({old})) {
      for (int i = 0; i < 2; ++i) requests.push_back(reader.read(id));
    }

    world.run_for(20ms);
    world.heal();
    world.skew_clock(old, half_speed);
    world.crash(old);
    world.restart(old);
    for (const Reader::Request& request : requests) {
      ASSERT_TRUE(
          world.run_until([&] { return reader.has_ended(request); }, cluster.election_bound()))
          << name(request.at) << " must answer or reject every read, because no message was lost; "
          << "it does neither after its leader has restarted" << cite("4e.5");
    }
  });
  expect_reads_to_need_a_majority();
}

}  // namespace
}  // namespace octet::raft::grader
