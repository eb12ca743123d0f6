#include <algorithm>
#include <string>

#include "graders/harness/world/about.h"
#include "graders/stage4-raft/basic_rules.h"
#include "graders/stage4-raft/workload_checks.h"

/// Limits on replication traffic, which allow at least three times what our solution uses (4b.7).
namespace octet::raft::grader {
namespace {

// 4b.7 allows three times the necessary traffic, and an exchange is a request and its reply.
constexpr std::uint64_t allowed_factor = 3;
constexpr std::uint64_t allowed_per_exchange = 2 * allowed_factor;

/// The number of followers in the tests with five servers.
constexpr std::uint64_t four_followers = 4;

GRADED_TEST(Replication, IdleServersOnlyHeartbeat, 1,
            "without proposals, a leader sends small heartbeats and little else" + cite("4b.7")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/5);
    const NodeId leader = cluster.wait_for_stable_leader();
    for (int i = 0; i < 20; ++i)
      cluster.propose(leader, std::string(1'000, 'x') + std::to_string(i));
    cluster.expect_agreement();
    world.run_for(cluster.heartbeats(10));

    constexpr int intervals = 100;
    const auto traffic = measure(world, cluster.servers());
    const auto requests = measure(world, cluster.others({leader}));

    // We allow for one more interval, since some replies answer requests sent before we began
    // counting. Stopping at the limit keeps the run short if the traffic grows without bound.
    constexpr std::uint64_t max_messages = allowed_per_exchange * four_followers * (intervals + 1);
    const auto is_too_much = [&] { return traffic->messages > max_messages; };
    ASSERT_FALSE(world.run_until(is_too_much, cluster.heartbeats(intervals)))
        << about_messages(traffic->scope)
        << "an idle leader and its 4 followers exchanged more than " << max_messages
        << " messages within 100 heartbeat intervals" << cite("4b.7");

    // 4a.7 asks for a heartbeat in every interval. We tolerate a timer that is 10% slow.
    constexpr std::uint64_t min_heartbeats = intervals * 9 / 10;
    EXPECT_GE(requests->messages, four_followers * min_heartbeats)
        << about_messages({.from = leader, .since = requests->scope.since})
        << "the leader sent its 4 followers too few heartbeats during 100 heartbeat intervals"
        << cite("4a.7");
    EXPECT_LE(traffic->bytes, overhead * traffic->messages)
        << about_messages(traffic->scope) << "too many bytes in " << traffic->messages
        << " messages, although all logs are equal" << cite("4b.7");
  });
}

GRADED_TEST(Replication, ANewLeaderResendsNothing, 1,
            "a new leader does not resend entries that its followers already have" + cite("4b.7")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/5);
    const NodeId leader = cluster.wait_for_stable_leader();
    for (int i = 0; i < 100; ++i)
      cluster.propose(leader, std::string(1'000, 'x') + std::to_string(i));
    expect_a_cheap_failover(world, cluster);
  });
}

GRADED_TEST(Replication, ACommandIsSentOnce, 1,
            "each server receives a command about once, in few messages" + cite("4b.7")) {
  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/5);
    const NodeId leader = cluster.wait_for_stable_leader();
    constexpr std::uint64_t commands = 30;
    constexpr std::uint64_t size = 1'000;

    const auto traffic = measure(world, cluster.servers());
    const Duration begin = world.now();
    for (std::uint64_t i = 0; i < commands; ++i) {
      const std::string command = std::string(size, 'x') + std::to_string(i);
      cluster.propose(leader, command);
      cluster.wait_until_committed(command, {leader}, cluster.heartbeats(10));
    }

    const auto beats = static_cast<std::uint64_t>((world.now() - begin) / cluster.heartbeats(1));
    const std::uint64_t max_messages =
        allowed_per_exchange * four_followers * (commands + beats + 1);
    EXPECT_LE(traffic->messages, max_messages)
        << about_messages(traffic->scope) << "too many messages for " << commands << " commands"
        << cite("4b.7");

    const std::uint64_t needed_bytes = four_followers * commands * (size + overhead);
    EXPECT_LE(traffic->bytes, allowed_factor * needed_bytes + max_messages * overhead)
        << about_messages(traffic->scope) << "too many bytes for " << commands << " commands of "
        << size << " bytes to 4 servers" << cite("4b.7");
  });
}

/// Proposes for five seconds while one follower is unreachable or slow to reply, and checks the
/// traffic sent to that follower.
void propose_with_a_slow_follower(World& world, bool is_down) {
  constexpr std::uint64_t max_bytes = 2'000;
  Cluster cluster(world, /*size=*/3, with_max_bytes(max_bytes));
  const NodeId leader = cluster.wait_for_stable_leader();
  const NodeId slow = cluster.others({leader}).back();

  if (is_down) {
    world.drop([=](const Envelope& sent) { return sent.to == slow || sent.from == slow; });
  } else {
    world.delay(sent_by(slow), 2s);
  }

  constexpr std::uint64_t beats = 50;
  constexpr std::uint64_t commands = 100;
  constexpr std::uint64_t command_bytes = 200;
  const auto sent = measure_including_lost(world, {slow});
  for (std::uint64_t i = 0; i < commands; ++i) {
    cluster.propose(leader, std::string(command_bytes, 'x') + std::to_string(i));
    world.run_for(cluster.heartbeats(beats) / commands);
  }

  const Description to_the_follower =
      grading::about({slow, leader}) + about_messages(sent->scope) +
      describe(" to {}, which {}, during {} heartbeat intervals with {} commands", name(slow),
               is_down ? "is unreachable" : "replies late", beats, commands);

  // 4b.7 requires a message in every other interval.
  ASSERT_GE(sent->messages, beats / 2)
      << "the leader sent too few messages" << to_the_follower << cite("4b.7").as_timeout();
  ASSERT_LE(sent->messages, allowed_factor * (beats + commands))
      << "too many messages were sent" << to_the_follower << cite("4b.7");

  constexpr std::uint64_t full_message = max_bytes + max_bytes / command_bytes * overhead;
  constexpr std::uint64_t new_bytes = commands * (command_bytes + overhead);
  ASSERT_LE(sent->bytes, allowed_factor * (beats * full_message + new_bytes))
      << "too many bytes were sent" << to_the_follower << " of " << command_bytes << " bytes each"
      << cite("4b.7");

  world.heal();
  cluster.expect_agreement();
  EXPECT_GE(cluster.committed().size(), commands)
      << cluster.about_replication({})
      << "too few commands are committed, although the leader was always connected to a majority"
      << cite("4b.6");
}

GRADED_TEST(Replication, ASlowFollowerIsNotFlooded, 1,
            "a slow or crashed follower still gets heartbeats, but at most three messages per "
            "heartbeat or command" +
                cite("4b.7")) {
  for (const bool is_down : {true, false}) {
    simulate({.options = limited}, propose_with_a_slow_follower, is_down);
  }
}

/// Queues commands of mixed sizes, and measures each message's payload by counting 'x' bytes.
void mix_long_and_short_commands(World& world) {
  constexpr std::ptrdiff_t max_bytes = 1'000;
  constexpr std::ptrdiff_t longest = 3'000;
  constexpr std::ptrdiff_t stray = 30;  // bytes outside the commands can happen to equal 'x'
  Cluster cluster(world, /*size=*/3, with_max_bytes(max_bytes));
  const NodeId leader = cluster.wait_for_stable_leader();

  std::ptrdiff_t too_many = 0;  // payload of the latest oversized message, if any
  std::uint64_t send_event = 0;
  NodeId sender;
  const auto observation = world.observe([&](const Envelope& sent) {
    const std::ptrdiff_t payload_bytes = std::ranges::count(sent.bytes, 'x');
    const bool fits = payload_bytes <= max_bytes + stray;
    const bool is_one_command = longest <= payload_bytes && payload_bytes <= longest + stray;
    if (fits || is_one_command) return;
    too_many = payload_bytes;
    send_event = world.trace().size();
    sender = sent.from;
  });

  for (const std::size_t size :
       {90U, 3'000U, 90U, 500U, 3'000U, 3'000U, 990U, 90U, 500U, 500U, 90U}) {
    cluster.propose(leader, std::string(size, 'x'));
  }

  cluster.expect_agreement();
  EXPECT_EQ(too_many, 0)
      << "a message may carry at most 1000 bytes of commands, or a single command of 3000 "
      << "bytes, but one from " << name(sender) << " carried " << too_many << cite("4b.7")
      << witnessed_by({send_event});
}

GRADED_TEST(
    Replication, MessagesAreNotTooLarge, 1,
    "a message carries at most max_bytes of commands, unless it carries a single longer one" +
        cite("4b.7")) {
  expect_messages_of_max_bytes();
  simulate({.options = limited}, mix_long_and_short_commands);
}

}  // namespace
}  // namespace octet::raft::grader
