// Part 3c: single-leader replication and failover. Start with this file and
// followers_durable_test.cc, which focus on replication, and continue with
// fail_over_choice_test.cc, fail_over_epochs_test.cc and sessions_test.cc. The invariants checked
// after every event are in replica_checker.h.

#include <limits>

#include "graders/stage3-partitioning/single-leader/replicas.h"
#include "runtime/describe.h"

/// Tests log replication from the leader to its followers (3c.2, 3c.3).
namespace octet::single_leader::grader {
namespace {

void expect_little_idle_traffic(World& world, const Replicas& replicas) {
  const std::size_t size = replicas.ids().size();
  const std::uint64_t before = world.delivered();
  constexpr std::size_t intervals = 20;
  const std::size_t max_per_interval = 10 * size + 2 * size * size;  // as 3c.9 states
  world.run_for(intervals * replicas.config().retry_interval);
  EXPECT_LE(world.delivered() - before, intervals * max_per_interval)
      << "the replicas send too many messages in 20 retry intervals without a write"
      << cite("3c.9");
}

/// Replicates binary data and edge cases of Add. Afterward, idle replicas must send few messages,
/// and restarted followers must catch up.
void write_everywhere(World& world, std::size_t size, Duration retry) {
  const std::string zeros("\0a\0", 3);
  Replicas replicas(world, size, {.min_replicas = (size + 1) / 2, .retry_interval = retry});
  const NodeId leader = replicas.elect(replicas.ids().back());

  for (int i = 0; i < 2; ++i) replicas.acknowledged(replicas.submit(leader, Add{"twice", 21}));
  replicas.submit(leader, Put{"", zeros});
  replicas.submit(leader, Put{zeros, ""});
  replicas.submit(leader, Put{"\xff", "\r\n"});

  replicas.submit(leader, Add{"new", 5});
  replicas.submit(leader, Add{"new", -12});
  replicas.submit(leader, Add{"new", 3});
  replicas.submit(leader, Add{"none", 0});
  replicas.submit(leader, Put{"debt", "-30"});
  replicas.submit(leader, Add{"debt", 12});
  replicas.submit(leader, Put{"old", "30"});
  replicas.submit(leader, Add{"old", 12});

  replicas.submit(leader, Put{"words", "no number"});
  replicas.submit(leader, Put{"apples", "12 apples"});
  replicas.submit(leader, Add{"apples", 7});
  replicas.submit(leader, Put{"a zero byte", std::string("5\0", 2)});
  replicas.submit(leader, Add{"a zero byte", 7});

  replicas.submit(leader, Add{"large", std::numeric_limits<std::int64_t>::max()});
  replicas.submit(leader, Add{"large", 2});
  replicas.submit(leader, Add{"small", std::numeric_limits<std::int64_t>::min()});
  replicas.submit(leader, Add{"small", 1});
  const std::size_t last = replicas.submit(leader, Add{"words", 7});

  const Token token = replicas.acknowledged(last);
  for (std::size_t earlier = 0; earlier < last; ++earlier) replicas.acknowledged(earlier);
  replicas.wait_until_applied(token, replicas.ids());

  const Values values = {{"", zeros},
                         {zeros, ""},
                         {"\xff", "\r\n"},
                         {"twice", "42"},
                         {"new", "-4"},
                         {"none", "0"},
                         {"debt", "-18"},
                         {"old", "42"},
                         {"words", "7"},
                         {"apples", "7"},
                         {"a zero byte", "7"},
                         {"large", "-9223372036854775807"},
                         {"small", "-9223372036854775807"}};
  for (const NodeId id : replicas.ids())
    EXPECT_EQ(replicas.view(id).values, values)
        << "each replica must show the values that result from applying its log" << cite("3c.3");

  EXPECT_EQ(replicas.value(replicas.read(replicas.ids().front(), zeros)).value, "")
      << "a read must return an empty value, rather than report that the key is missing"
      << cite("3c.13");
  EXPECT_EQ(replicas.value(replicas.read(leader, "nobody's")).value, std::nullopt)
      << "a key that was never written has no value" << cite("3c.3");

  expect_little_idle_traffic(world, replicas);

  for (const NodeId id : replicas.others({leader})) {
    world.crash(id);
    world.restart(id);
  }
  replicas.wait_until_applied(token, replicas.ids());  // without a new write
}

GRADED_TEST(
    Followers, ReplicasConverge, 3,
    "all replicas apply the leader's writes, show the same values, and then send few messages" +
        cite("3c.3", "3c.9")) {
  for (const std::size_t size : {1U, 2U, 3U, 4U, 5U, 7U}) {
    simulate(once, write_everywhere, size, /*retry=*/100ms);
  }
  for (const std::size_t size : {3U, 7U}) simulate(once, write_everywhere, size, /*retry=*/5s);
}

/// The 120 ms delay makes every message take longer than the retry interval.
GRADED_TEST(Followers, LargeValuesAndSlowLinks, 1,
            "replication and failover work with a huge epoch, a large value and a slow network" +
                cite("3c.5", "3c.12")) {
  simulate(once, [](World& world) {
    Replicas replicas(world, /*size=*/3, {.min_replicas = 2});
    const Epoch epoch = replicas.fail_over(replicas.ids().front(), Epoch{std::uint64_t{1} << 63});
    const NodeId leader = replicas.wait_for_leader(epoch, replicas.ids().front());

    const std::size_t put = replicas.submit(leader, Put{"x", std::string(1'500'000, 'v')});
    replicas.wait_until_applied(replicas.acknowledged(put), replicas.ids());

    world.delay(every_message, 120ms);
    replicas.put_everywhere(replicas.elect(leader));
  });
}

/// Crashes the leader and checks that the followers redirect clients to its successor.
void expect_next_leader_to_be_named(World& world, Replicas& replicas, NodeId old) {
  world.crash(old);
  const auto others = replicas.others({old});
  const NodeId next = replicas.elect(others.back());
  replicas.wait_until_applied(replicas.put_acknowledged(next), others);
  for (const NodeId id : replicas.others({old, next})) {
    EXPECT_EQ(replicas.expect<NotLeader>(replicas.put(id)).leader, next)
        << name(id) << " must name the leader that it follows now" << cite("3c.11");
  }
  world.restart(old);
}

/// Writes at every replica before the first election, under a leader, and after that leader
/// crashes.
void ask_all_to_write(World& world, std::size_t size) {
  Replicas replicas(world, size, {.min_replicas = (size + 1) / 2});
  replicas.fail_over(replicas.ids().front(), Epoch{0});
  world.run_for(1s);
  for (const NodeId id : replicas.ids()) {
    replicas.expect<NotLeader>(replicas.put(id));
    EXPECT_EQ(replicas.value(replicas.read(id, "x")).value, std::nullopt)
        << "a rejected write must not take effect" << cite("3c.11");
  }

  const NodeId first = replicas.elect(replicas.ids().back());
  replicas.put_everywhere(first);
  for (const NodeId id : replicas.others({first})) {
    EXPECT_EQ(replicas.expect<NotLeader>(replicas.put(id)).leader, first)
        << name(id) << " must name the leader that it follows" << cite("3c.11");
  }

  world.crash(first);
  world.restart(first);
  world.run_for(1s);
  const NodeId second = replicas.elect(first);
  for (const NodeId id : replicas.ids()) replicas.fail_over(id, Epoch{1});  // too old
  for (const NodeId id : replicas.others({second})) {
    replicas.expect<NotLeader>(replicas.put(id));
  }

  if (size > 1) expect_next_leader_to_be_named(world, replicas, second);
  replicas.expect_agreement();
}

GRADED_TEST(Followers, OnlyTheLeaderAcceptsWrites, 2,
            "a follower rejects writes with NotLeader and names the current leader" +
                cite("3c.11")) {
  for (const std::size_t size : {1U, 3U, 4U}) simulate(once, ask_all_to_write, size);
}

/// A lagging follower can receive but not send, which prevents it from catching up. The failover's
/// messages reach it 1,050 ms late, while we are polling, and must not make it forget the leader.
GRADED_TEST(Followers, ALaggingFollowerNamesTheLeader, 1,
            "a follower names the leader that it has heard from, even before it has caught up" +
                cite("3c.11")) {
  simulate(once, [](World& world) {
    Replicas replicas(world, /*size=*/3);
    const NodeId old = replicas.bootstrap();
    const NodeId behind = replicas.others({old}).back();

    world.isolate(behind);
    replicas.put_acknowledged(old);

    world.run_for(20ms);
    world.heal();
    world.drop(sent_by(behind));
    world.delay(sent_to(behind), 1050ms);
    const NodeId leader = replicas.elect(old);
    world.heal();
    world.drop(sent_by(behind));
    world.run_for(500ms);

    for (int i = 0; i < 200; ++i) {
      ASSERT_EQ(replicas.expect<NotLeader>(replicas.put(behind)).leader, leader)
          << name(behind) << " must name the leader, from which it has received messages"
          << cite("3c.11");
      world.run_for(4ms);
    }

    world.isolate(leader);
    replicas.fail_over(leader);
    EXPECT_NE(replicas.expect<NotLeader>(replicas.put(leader)).leader, leader)
        << "a replica that responds with NotLeader must not name itself" << cite("3c.11");
  });
}

GRADED_TEST(Followers, InOrderAndOnce, 3,
            "followers apply each entry once and in the leader's order, even if messages are lost, "
            "duplicated or reordered" +
                cite("3c.2", "3c.3")) {
  simulate({.options = limited, .runs = 40}, [](World& world) {
    Replicas replicas(world, 2 + world.seed() % 4, {.max_entries = 3});
    const NodeId leader = replicas.elect(replicas.ids().front());
    grading::run_nemesis(world, {.nodes = replicas.ids(),
                                 .timeout = replicas.config().retry_interval,
                                 .turns = 12,
                                 .may_crash = [&](NodeId id) { return id != leader; },
                                 .workload = {[&](NodeId, Random&) { replicas.add(leader); }}});
    replicas.put_everywhere(leader);
  });
}

/// Fails the run if a message has too many bytes or more than `max_entries` entries. We count
/// entries by searching the message for the dots that pad each value. Messages from the lagging
/// follower `behind` are exempt.
sim::Observation limit_messages(World& world, NodeId behind, std::size_t max_entries,
                                std::size_t value_bytes) {
  const std::string value(value_bytes * 3 / 4, '.');

  // The overheads that 3c.9 allows, in bytes.
  constexpr std::size_t per_message = 500;
  constexpr std::size_t per_entry = 100;
  const std::size_t max_bytes = per_message + max_entries * (value_bytes + per_entry);

  return world.observe([=, &world](const sim::SentMessage& message) {
    if (message.is_lost || message.from == behind) return;

    std::size_t entries = 0;
    for (auto at = message.bytes.find(value); at != std::string_view::npos; ++entries) {
      at = message.bytes.find(value, at + value.size());
    }

    if (entries > max_entries) {
      world.fail("messages are small",
                 describe("a message may carry at most {} entries, but {} sends {}", max_entries,
                          name(message.from), entries) +
                     cite("3c.9"));
    } else if (message.bytes.size() > max_bytes) {
      world.fail(
          "messages are small",
          describe(
              "a message with {} entries of {} bytes may have at most {} bytes, but {} sends {}",
              max_entries, value_bytes, max_bytes, name(message.from), message.bytes.size()) +
              cite("3c.9"));
    }
  });
}

/// Makes a follower miss 150 entries and a failover, and replays its responses after it has caught
/// up.
void catch_up(World& world, std::size_t max_entries) {
  constexpr std::size_t value_bytes = 200;
  Replicas replicas(world, /*size=*/3,
                    {.min_replicas = 2, .retry_interval = 200ms, .max_entries = max_entries});
  const NodeId leader = replicas.elect(replicas.ids().back());
  const NodeId away = replicas.others({leader}).front();

  world.isolate(away);
  sim::Observation limits = limit_messages(world, away, max_entries, value_bytes);
  for (std::size_t i = 0; i < 150; ++i) {
    std::string value = replicas.next_value();
    value.resize(value_bytes, '.');
    replicas.submit(leader, Put{"x", value});
    if (i % 10 == 0) world.run_for(50ms);
  }

  replicas.put_acknowledged(leader);
  const NodeId next = replicas.elect(replicas.others({leader, away}).front());
  const Token token = replicas.put_acknowledged(next);

  world.reconnect({away});
  world.duplicate(sent_by(away), replicas.bound());
  replicas.put_acknowledged(next);
  replicas.wait_until_applied(token, {away});

  limits.reset();
  world.heal();
  world.run_for(replicas.bound());
  replicas.put_everywhere(next);
  replicas.expect_agreement();
}

GRADED_TEST(Followers, CatchUp, 3,
            "a follower catches up quickly after a long absence, with at most max_entries entries "
            "per message" +
                cite("3c.9", "3c.12")) {
  for (const std::size_t max_entries : {10U, 3U}) simulate(once, catch_up, max_entries);
}

}  // namespace
}  // namespace octet::single_leader::grader
