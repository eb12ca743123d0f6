// Part 4h: pipelining, in which a leader has several requests in flight to each follower
// (dissertation, §10.2.2). The first tests measure latency, and the last ones drop and reorder
// requests.

#include <algorithm>
#include <deque>
#include <map>
#include <string>

#include "graders/stage4-raft/any-log/retransmission.h"
#include "graders/stage4-raft/nemesis_runs.h"
#include "runtime/random.h"

namespace octet::raft::grader {
namespace {

constexpr Duration round_trip = 100ms;
constexpr Duration commit_limit = 3 * round_trip / 2;  // for a command, as 4h.1 allows
constexpr std::uint64_t followers = 2;

/// Wide-area network, where commit latency is dominated by round trips.
const sim::WorldOptions wan = {
    .network = {.min_latency = round_trip / 2, .max_latency = round_trip / 2},
    .max_events = limited.max_events};

/// Returns whether a message carries a command that Cluster::propose() has made up.
bool has_a_command(const Envelope& sent) {
  return sent.bytes.find("command ") != std::string::npos;
}

Config pipelined(std::size_t max_in_flight, std::size_t max_bytes = 64 * 1024) {
  return {.servers = {},
          .election_timeout = 2s,
          .heartbeat_interval = 400ms,
          .max_bytes = max_bytes,
          .max_in_flight = max_in_flight};
}

/// propose_one_by_one() proposes `commands` commands of about `length` bytes and returns the last.
constexpr std::uint64_t commands = 100;
constexpr std::uint64_t length = 500;
std::string propose_one_by_one(World& world, Cluster& cluster, NodeId leader, Duration every) {
  std::string command;
  for (std::uint64_t i = 0; i < commands; ++i) {
    command = std::string(length, 'x') + std::to_string(i);
    cluster.propose(leader, command);
    world.run_for(every);
  }
  return command;
}

/// Proposes in bursts with one follower down, and checks that the leader sends each command to the
/// remaining follower immediately if the window has room. Because requests are neither lost nor
/// reordered, we can track the window by treating each reply as acknowledging every request that
/// has arrived.
void propose_in_bursts(World& world, std::size_t window, bool loses_replies) {
  Cluster cluster(world, /*size=*/3, pipelined(window));
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId follower = cluster.others({leader})[window % 2];
  world.crash(cluster.others({leader, follower}).front());
  world.run_for(cluster.heartbeats(2));

  std::deque<Duration> in_flight;  // when each request with entries was sent
  std::string requests;            // bytes sent since the last proposal
  bool is_lost = false;
  world.drop([&](const Envelope& sent) {
    if (sent.to == follower && has_a_command(sent)) {
      in_flight.push_back(world.now());
      requests += sent.bytes;
    }

    // A reply that gets through frees the window when it reaches the leader.
    if (sent.from != follower) return false;
    const Duration asked = world.now() - round_trip / 2;
    if (is_lost || !std::ranges::contains(in_flight, asked)) return is_lost;
    world.at(asked + round_trip, [&in_flight, asked] {
      std::erase_if(in_flight, [=](auto at) { return at <= asked; });
    });
    return false;
  });

  Random random(world.seed(), "bursts");
  for (int i = 0; i < 200; ++i) {
    if (random.below(12) == 0) world.run_for(std::chrono::milliseconds(random.below(400)));
    is_lost = loses_replies && random.below(3) == 0;

    const std::size_t before = in_flight.size();
    requests.clear();
    const std::string command = cluster.propose(leader);
    world.run_for(10ms);

    if (before >= window) continue;
    const bool is_sent = requests.find(command) != std::string::npos;
    ASSERT_TRUE(is_sent) << name(leader) << " must send a command to " << name(follower)
                         << " at once, because only " << before << " of " << window
                         << " requests with entries are in flight" << cite("4h.1");

    if (loses_replies || random.below(8) > 0) continue;
    cluster.wait_until_committed(command, {leader}, commit_limit - 10ms);
  }
}

GRADED_TEST(
    Pipelining, OneRoundTripPerCommand, 2,
    "a command is committed within one and a half round trips, even while others are in flight" +
        cite("4h.1")) {
  simulate({.options = wan, .runs = 3}, [](World& world) {
    Cluster cluster(world, /*size=*/3, pipelined(/*max_in_flight=*/32));
    const NodeId leader = cluster.wait_for_stable_leader();

    const auto traffic = measure(world, cluster.others({leader}));
    const Duration begin = world.now();
    std::size_t before = cluster.committed().size();
    std::uint64_t late = 0;
    for (std::uint64_t i = 0; i < commands; ++i) {
      world.at(begin + i * 10ms + commit_limit, [&cluster, &late, before, i] {
        if (cluster.committed().size() <= before + i) ++late;
      });
    }

    propose_one_by_one(world, cluster, leader, /*every=*/10ms);
    world.run_for(2 * round_trip);

    EXPECT_EQ(late, 0U) << "of " << commands
                        << " commands took longer than one and a half round trips to commit"
                        << cite("4h.1");
    constexpr std::uint64_t max_copies = 3;  // of each command to each follower (4h.1)
    EXPECT_LE(traffic->bytes, max_copies * followers * commands * (length + overhead))
        << "too many bytes for " << commands << " commands of " << length << " bytes to 2 servers"
        << cite("4h.1");
  });
}

GRADED_TEST(Pipelining, ACommandIsSentAtOnce, 1,
            "a leader sends a new command at once to every follower whose window has room" +
                cite("4h.1")) {
  sim::WorldOptions exact = wan;
  exact.disk_latency = {};
  for (const std::size_t window : {2U, 3U, 4U, 7U}) {
    for (const bool loses_replies : {false, true}) {
      simulate({.options = exact}, propose_in_bursts, window, loses_replies);
    }
  }
}

GRADED_TEST(Pipelining, AFollowerCatchesUp, 2,
            "a follower that is a hundred requests behind catches up within 50 round trips" +
                cite("4h.1")) {
  simulate({.options = wan}, [](World& world) {
    Cluster cluster(world, /*size=*/3, pipelined(/*max_in_flight=*/8, /*max_bytes=*/1'000));
    const NodeId leader = cluster.wait_for_stable_leader();
    const NodeId away = cluster.others({leader}).back();

    cluster.connect({cluster.others({away})});
    std::string last;
    for (int i = 0; i < 100; ++i) {
      last = std::string(900, 'x') + std::to_string(i);  // nearly fills a request
      cluster.propose(leader, last);
    }
    cluster.wait_until_committed(last, {leader}, 200 * round_trip);

    cluster.connect_all();
    cluster.wait_until_committed(last, {away}, 50 * round_trip + cluster.heartbeats(2));
  });
}

/// Proposes continuously for two periods, each just under a round trip long, with no heartbeat in
/// between. The leader should send each follower `window` requests with entries in the first
/// period, and at most `window` more in the second.
void expect_a_full_window(World& world, std::size_t window) {
  Config config = pipelined(window);
  config.heartbeat_interval = 700ms;
  Cluster cluster(world, /*size=*/3, config);
  const NodeId leader = cluster.wait_for_committing_leader();
  world.run_for(cluster.heartbeats(5));

  const auto heartbeats = measure(world, cluster.others({leader}));
  world.run_until([&] { return heartbeats->messages > 0; }, cluster.heartbeats(1));
  std::map<NodeId, std::size_t> requests;
  const auto observation = world.observe([&](const Envelope& sent) {
    if (has_a_command(sent)) ++requests[sent.to];
  });

  constexpr std::size_t proposals_per_period = 12;
  constexpr std::size_t pause_ms = 8;
  for (const std::size_t trips : {1U, 2U}) {
    for (std::size_t i = 0; i < proposals_per_period; ++i) {
      cluster.propose(leader);
      world.run_for(std::chrono::milliseconds(pause_ms));
    }

    for (const NodeId id : cluster.others({leader})) {
      EXPECT_TRUE(window <= requests[id] && requests[id] <= trips * window)
          << "expected " << window << " requests with entries in flight" << cite("4h.1", "4h.2")
          << "; " << name(id) << " was sent " << requests[id] << " of them in "
          << trips * proposals_per_period * pause_ms << " ms";
    }
  }
}

GRADED_TEST(Pipelining, MaxInFlight, 2,
            "at most max_in_flight requests are in flight to a follower, and commands that have to "
            "wait are batched" +
                cite("4h.2")) {
  for (const std::size_t window : {2U, 5U}) {
    simulate({.options = wan}, expect_a_full_window, window);
  }

  for (const bool is_silent : {true, false}) {
    simulate({.options = wan}, [=](World& world) {
      constexpr std::size_t window = 4;
      Cluster cluster(world, /*size=*/3, pipelined(window));
      const NodeId leader = cluster.wait_for_stable_leader();
      const NodeId follower = cluster.others({leader}).front();
      if (is_silent) world.drop(sent_by(follower));
      const auto traffic = measure(world, {follower});

      std::string last;
      for (int i = 0; i < 300; ++i) {
        last = cluster.propose(leader);
        world.run_for(1ms);
      }

      // Allow window + 1 messages for each of three round trips and one heartbeat, doubled for
      // slack.
      constexpr std::size_t max_messages = 2 * (3 + 1) * (window + 1);
      EXPECT_LE(traffic->messages, max_messages)
          << "too many messages to " << name(follower) << " while 300 commands are proposed, with "
          << window << " requests allowed in flight" << cite("4h.2");

      cluster.wait_until_committed(last, {leader}, 3 * round_trip);
      world.heal();
      cluster.expect_agreement();
    });
  }
}

/// 1. A nearby follower acknowledges requests for 300 ms, and we duplicate each reply.
/// 2. When the duplicates start arriving 500 ms later, we drop all new replies and resume
///    proposing.
/// 3. The leader's window should fill up and remain full.
GRADED_TEST(Pipelining, DuplicateRepliesMakeNoRoom, 1,
            "a duplicate of an old reply makes no room in the window" + cite("4h.2")) {
  const sim::WorldOptions lan = {.network = {.min_latency = 5ms, .max_latency = 5ms},
                                 .max_events = limited.max_events};
  simulate({.options = lan}, [](World& world) {
    constexpr std::size_t window = 4;
    Cluster cluster(world, /*size=*/3, pipelined(window));
    const NodeId leader = cluster.wait_for_stable_leader();
    const NodeId follower = cluster.others({leader}).front();
    const auto propose_for_300_ms = [&] {
      for (int i = 0; i < 150; ++i) {
        cluster.propose(leader);
        world.run_for(2ms);
      }
    };

    world.duplicate(sent_by(follower), 500ms);
    propose_for_300_ms();
    world.run_for(200ms);

    std::size_t requests = 0;
    world.drop([&](const Envelope& sent) {
      if (sent.to == follower && has_a_command(sent)) ++requests;
      return sent.from == follower;
    });
    propose_for_300_ms();

    EXPECT_GE(requests, window) << name(leader) << " sent too few requests with entries to "
                                << name(follower) << ", with " << window << " allowed in flight"
                                << cite("4h.1");

    // Heartbeats may repeat all requests in flight.
    constexpr std::size_t max_requests = 6 * window;
    EXPECT_LE(requests, max_requests)
        << "too many requests with entries to " << name(follower) << ", with " << window
        << " allowed in flight; it has acknowledged none of them" << cite("4h.2");

    world.heal();
    cluster.expect_agreement();
  });
}

GRADED_TEST(Pipelining, LossAndReordering, 2,
            "lost and reordered requests are resent promptly, but not over and over" +
                cite("4h.3")) {
  const sim::WorldOptions lossy_network = {
      .network = {.min_latency = 10ms, .max_latency = 90ms, .loss = 2_percent},
      .max_events = limited.max_events};
  simulate({.options = lossy_network, .runs = 5}, [](World& world) {
    Cluster cluster(world, /*size=*/3, pipelined(/*max_in_flight=*/32));
    const NodeId leader = cluster.wait_for_stable_leader();
    const auto traffic = measure_including_lost(world, cluster.others({leader}));
    const std::string last = propose_one_by_one(world, cluster, leader, /*every=*/3ms);
    cluster.wait_until_committed(last, {leader}, cluster.heartbeats(10));

    // 4h.3 gives these limits for each command and follower.
    constexpr std::uint64_t max_messages = 4;
    constexpr std::uint64_t max_copies = 6;
    EXPECT_LE(traffic->messages, max_messages * followers * commands)
        << "too many messages for " << commands << " commands to 2 servers" << cite("4h.3");
    EXPECT_LE(traffic->bytes, max_copies * followers * commands * (length + overhead))
        << "too many bytes for " << commands << " commands of " << length << " bytes to 2 servers"
        << cite("4h.3");
    cluster.expect_agreement();
  });
}

GRADED_TEST(Pipelining, RandomFaults, 2,
            "with many requests in flight, all rules of log replication hold despite faults" +
                cite("4h.3")) {
  grading::expect_marks({"a follower truncates its log"});
  simulate_with_nemesis({.config = pipelined(/*max_in_flight=*/2), .runs = 15});
  simulate_with_nemesis({.config = pipelined(/*max_in_flight=*/8), .runs = 15, .drawn_runs = 12});

  simulate({.options = limited}, [](World& world) {
    Cluster cluster(world, /*size=*/3, pipelined(/*max_in_flight=*/2));
    expect_retransmission(world, cluster, cluster.heartbeats(10));
  });
}

}  // namespace
}  // namespace octet::raft::grader
