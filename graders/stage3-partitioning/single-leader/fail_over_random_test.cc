#include <memory>
#include <optional>

#include "graders/stage3-partitioning/single-leader/replicas.h"

/// Leaders and followers during random faults.
namespace octet::single_leader::grader {
namespace {

/// A client that reads at any replica, always with its latest token.
struct Session {
  Token seen = {};
  std::optional<std::size_t> read = {};
};

void read_in_session(Replicas& replicas, NodeId at, Session& session) {
  if (session.read) {
    const auto* value = replicas.answer<Value>(*session.read);
    if (value != nullptr) session.seen = value->token;
    if (replicas.answer<Lost>(*session.read) != nullptr) session.seen = {};
  }
  session.read = replicas.read(at, "counter", session.seen);
}

/// The operator hands out fail-overs at any replica, and sometimes one epoch at two of them.
/// Clients write and read anywhere. Nobody knows what is broken.
void schedule_workload(World& world, Replicas& replicas, Duration until) {
  auto random = std::make_shared<grading::Random>(world.seed(), "clients");
  const auto any = [&replicas, random] {
    return replicas.ids()[random->below(replicas.ids().size())];
  };
  for (Duration at = 0ms; at < until; at += 600ms) {
    world.at(at, [&replicas, any, random] {
      const Epoch epoch = replicas.fail_over(any());
      if (random->below(3) == 0) replicas.fail_over(any(), epoch);
    });
  }
  auto session = std::make_shared<Session>();
  for (Duration at = 0ms; at < until; at += 40ms) {
    world.at(at, [&replicas, any, random, session] {
      for (const NodeId id : replicas.ids()) {
        if (random->below(2) == 0) replicas.add(id);
      }
      read_in_session(replicas, any(), *session);
    });
  }
}

/// A follower misses a fail-over, and crashes while it handles the first message of the new leader.
/// Its disk keeps a random number of the records that are in flight. So this is repeated.
void crash_at_a_new_epoch(World& world) {
  Replicas replicas(world, 3);
  NodeId leader = replicas.bootstrap();
  for (std::size_t round = 0; round < 60; ++round) {
    const NodeId follower = replicas.others({leader}).back();
    world.isolate(follower);
    leader = replicas.elect(leader);
    replicas.put_acknowledged(leader);
    world.crash_after_effects(follower, 1 + round % 2).heal();
    world.run_until([&] { return !world.is_up(follower); }, replicas.bound());
    // The rules look at what it has recovered, before any message can mend that.
    world.isolate(follower).crash(follower).restart(follower).run_for(150ms).heal();
    replicas.put_everywhere(leader);
  }
}

/// Something happens every few messages: other links break, a replica restarts, the operator hands
/// out an epoch, or clients write and read. The sizes are random, and the limits are small.
void run_nemesis(World& world) {
  grading::Random random(world.seed(), "changes");
  const std::size_t size = random.below(3) == 0 ? 4 + random.below(2) : 3;
  Replicas replicas(world, size,
                    {.min_copies = 1 + random.below(size - 1),
                     .retry_interval = 37ms,
                     .max_entries = 2 + random.below(2),
                     .max_waiting_reads = random.below(4)});
  const auto any = [&] { return replicas.ids()[random.below(size)]; };
  Epoch epoch = replicas.fail_over(any(), Epoch{UINT32_MAX - 3});
  Session session;
  for (int step = 0; step < 120; ++step) {
    const std::uint64_t what = random.below(12);
    if (what == 0) epoch = replicas.fail_over(any());
    if (what == 1) replicas.fail_over(any(), epoch);
    if (what == 2) lose_power(world, {any()});
    if (what == 3) world.heal().isolate(any());
    if (what == 4) world.heal().duplicate(sent_by(any()), 150ms);
    if (const NodeId from = any(), to = any(); what == 5 && from != to) world.cut_one_way(from, to);
    if (what >= 6 && what < 9) replicas.add(replicas.leader_of(epoch).value_or(any()));
    if (what == 9) replicas.add(any());
    if (what > 9) read_in_session(replicas, any(), session);
    world.run_for(std::chrono::milliseconds(random.below(20)));
  }
  world.heal();
  replicas.expect_agreement();
}

GRADED_TEST(FailOver, RandomFaults, 1,
            "while messages are lost, links break and replicas crash, all rules hold, and "
            "afterwards work goes on (3c.1 to 3c.8)") {
  simulate(once, crash_at_a_new_epoch);
  simulate({.options = limited, .runs = 60}, run_nemesis);
  struct Group {
    std::size_t replicas;
    std::size_t min_copies;
  };
  for (const auto& [size, min_copies] :
       {Group{1, 1}, Group{2, 1}, Group{2, 2}, Group{3, 1}, Group{3, 2}, Group{3, 3}, Group{4, 2},
        Group{5, 2}, Group{5, 3}, Group{7, 3}}) {
    const sim::RandomFaults schedule{.nodes = ids_of_size(size),
                                     .end = 5s,
                                     .longest = 1s,
                                     .crashes = 4,
                                     .handler_crashes = 4,
                                     .pauses = 3,
                                     .cuts = 3,
                                     .partitions = 2,
                                     .slow_disks = 2};
    std::size_t acknowledged = 0;
    std::size_t leaders = 0;
    simulate({.options = unreliable, .faults = schedule, .runs = 3}, [&](World& world) {
      Replicas replicas(world, size, {.min_copies = min_copies, .max_entries = 4});
      schedule_workload(world, replicas, 5s);
      world.run_for(6s);
      acknowledged += replicas.acknowledgements();
      leaders += replicas.checker().leaders().size();
      world.run_for(3s);
      replicas.expect_agreement();
    });
    EXPECT_GT(acknowledged, 5U) << "too few writes are acknowledged for this test to mean anything";
    EXPECT_GT(leaders, 2U) << "too few epochs have a leader for this test to mean anything";
  }
}

}  // namespace
}  // namespace octet::single_leader::grader
