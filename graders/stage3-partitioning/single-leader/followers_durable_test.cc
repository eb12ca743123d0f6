#include <fmt/format.h>

#include "graders/stage3-partitioning/single-leader/replicas.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

/// Tests when a leader is allowed to acknowledge a write (3c.1, 3c.8).
namespace octet::single_leader::grader {
namespace {

struct Setup {
  std::size_t replicas;
  std::size_t min_replicas;
  Duration retry_interval = 100ms;
  int backlog = 0;  // additional pending writes
};

/// Checks that the write isn't acknowledged, rejected or applied for 50 retry intervals.
void expect_that_it_waits(World& world, const Replicas& replicas, std::size_t put) {
  const Write& write = std::get<Submit>(replicas.request(put).what).write;
  world.run_for(50 * replicas.config().retry_interval);

  if (replicas.answer<NotLeader>(put) != nullptr) {
    fail(describe("[{}] must wait for more replicas, no matter how many writes are already "
                  "waiting, but the leader rejects it",
                  to_string(write)) +
         cite("3c.8"));
  }
  EXPECT_EQ(replicas.answer<Acknowledged>(put), nullptr)
      << "[" << to_string(write) << "] must wait for more replicas, but the leader acknowledges it"
      << cite("3c.1", "3c.8");

  for (const NodeId id : replicas.ids()) {
    if (!world.is_up(id)) continue;
    EXPECT_NE(value_of(replicas.view(id).values, "x"), std::get<Put>(write).value)
        << "a value must not be shown before enough replicas have it, but " << name(id)
        << " shows it" << cite("3c.3");
  }
}

/// Leaves the leader one follower short of a quorum while duplicating messages, and then reconnects
/// one more.
void write_without_quorum(World& world, const Setup& size) {
  Replicas replicas(world, size.replicas,
                    {.min_replicas = size.min_replicas, .retry_interval = size.retry_interval});
  const NodeId leader = replicas.elect(replicas.ids().front());
  replicas.put_acknowledged(leader);

  const auto followers = replicas.others({leader});
  const std::size_t reached = size.min_replicas > 1 ? size.min_replicas - 2 : 0;
  for (std::size_t i = reached; i < followers.size(); ++i) {
    world.isolate(followers[i]);  // also from other followers, which could relay entries
  }

  // We duplicate messages only without a backlog, since duplicates could multiply over the many
  // round trips that a backlog takes.
  if (size.backlog == 0) world.duplicate(every_message, 50ms);
  for (int i = 0; i < size.backlog; ++i) replicas.add(leader);
  const std::size_t put = replicas.put(leader);

  if (size.min_replicas > 1) {
    expect_that_it_waits(world, replicas, put);
    const NodeId next = followers[size.min_replicas - 2];
    world.heal_one_way(leader, next);
    world.heal_one_way(next, leader);
  }

  for (std::size_t write = 0; write <= put; ++write) replicas.acknowledged(write);
  world.heal();
  replicas.expect_agreement();
}

GRADED_TEST(Followers, WritesWaitForMinReplicas, 3,
            "a leader acknowledges a write only once min_replicas replicas have it on disk" +
                cite("3c.1", "3c.8")) {
  const std::vector<Setup> sizes = {
      {.replicas = 1, .min_replicas = 1}, {.replicas = 2, .min_replicas = 2},
      {.replicas = 3, .min_replicas = 1}, {.replicas = 3, .min_replicas = 2},
      {.replicas = 3, .min_replicas = 3}, {.replicas = 4, .min_replicas = 3},
      {.replicas = 5, .min_replicas = 2}, {.replicas = 5, .min_replicas = 3},
      {.replicas = 7, .min_replicas = 4},
  };
  for (const Setup& size : sizes) {
    simulate(once, write_without_quorum, size);
  }
}

GRADED_TEST(Followers, ManyWritesMayWait, 1,
            "a leader keeps accepting writes, however many are waiting for its followers" +
                cite("3c.8")) {
  grading::simulate_untraced({.max_events = 1'000'000}, [](World& world) {
    write_without_quorum(world, {.replicas = 2,
                                 .min_replicas = 2,
                                 .retry_interval = long_retry,
                                 .backlog = beyond_usual_caps});
  });
}

/// Confines a write to the leader and one follower, one of which has a slow disk, and crashes all
/// replicas as soon as the write is acknowledged.
void crash_when_acknowledged(World& world, bool leader_is_slow) {
  Replicas replicas(world, /*size=*/3, {.min_replicas = 2});
  const NodeId leader = replicas.elect(replicas.ids().front());
  replicas.put_acknowledged(leader);

  const auto followers = replicas.others({leader});
  cut(world, {followers.back()}, {leader, followers.front()});
  world.run_for(500ms);
  constexpr Duration disk_latency = 1s;
  world.slow_disk(leader_is_slow ? leader : followers.front(), disk_latency);

  const Duration begin = world.now();
  const std::size_t put = replicas.put(leader);
  world.run_until([&] { return replicas.answer<Acknowledged>(put) != nullptr; }, replicas.bound());
  const Token token = replicas.acknowledged(put);
  if (world.now() - begin < disk_latency) {
    fail(fmt::format("the write must wait for the disk of {}, which needs 1s, but the leader "
                     "acknowledges it after {}",
                     leader_is_slow ? "the leader" : "the only reachable follower",
                     codec::duration_text(world.now() - begin)) +
         cite("3c.1"));
  }

  for (const NodeId id : replicas.ids()) {
    world.crash(id);
    world.slow_disk(id, 1ms);
    world.restart(id);
  }
  world.heal();

  // Isolate the replica whose disk was fast, so that the write has to come from the slow one.
  const NodeId gone = leader_is_slow ? followers.front() : leader;
  world.isolate(gone);
  const NodeId next = replicas.elect(followers.back());
  replicas.wait_until_applied(token, replicas.others({gone}));
  EXPECT_NE(next, gone) << "an isolated replica must not become leader" << cite("3c.10");

  world.heal();
  replicas.expect_agreement();
}

GRADED_TEST(Followers, AcknowledgedIsDurable, 3,
            "an acknowledged write survives even if the leader and its follower crash immediately "
            "afterward" +
                cite("3c.1")) {
  simulate(once, [](World& world) { crash_when_acknowledged(world, /*leader_is_slow=*/false); });
  simulate(once, [](World& world) { crash_when_acknowledged(world, /*leader_is_slow=*/true); });
}

/// Restarts two replicas after enough writes to trigger log compaction. We isolate the former
/// leader only in the variant with a few large entries, because it might have to catch up one entry
/// at a time.
void crash_after_compaction(World& world, bool many_entries) {
  Replicas replicas(world, /*size=*/3, {.min_replicas = 2});
  const NodeId old = replicas.bootstrap();  // with equal logs, any replica can lead
  if (!many_entries) world.isolate(old);
  const NodeId leader = replicas.elect(replicas.others({old}).front());

  for (int i = 0; many_entries && i < beyond_usual_caps; ++i) {
    replicas.add(leader);
    if (i % 20 == 0) world.run_for(5ms);
  }
  for (int i = 0; i < 12; ++i) {
    replicas.submit(leader, Put{"large", replicas.next_value() + std::string(100'000, 'v')});
  }
  const Token token = replicas.put_acknowledged(leader);
  replicas.wait_until_applied(token, replicas.others({old}));

  const Epoch epoch = replicas.view(leader).epoch;
  for (const NodeId id : replicas.others({old})) {
    world.crash(id);
    world.restart(id);
  }
  for (const NodeId id : replicas.others({old})) {
    EXPECT_EQ(number(replicas.view(id).epoch), number(epoch))
        << "a restarted replica must remember the latest epoch, but " << name(id) << " does not"
        << cite("3c.5");
  }

  world.heal();
  replicas.submit(old, Put{"x", "of an old leader"});
  world.run_for(replicas.bound());
  replicas.expect_agreement();
}

GRADED_TEST(Followers, StateSurvivesCompaction, 1,
            "a replica with a long log still has its entries and its epoch after a restart" +
                cite("3c.1", "3c.5")) {
  for (const bool many_entries : {false, true}) {
    grading::simulate_untraced({},
                               [=](World& world) { crash_after_compaction(world, many_entries); });
  }
}

}  // namespace
}  // namespace octet::single_leader::grader
