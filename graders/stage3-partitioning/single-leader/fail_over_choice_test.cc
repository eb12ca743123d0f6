#include <algorithm>
#include <memory>

#include "graders/stage3-partitioning/single-leader/replicas.h"

/// Tests the choice of a leader during failover (3c.4).
namespace octet::single_leader::grader {
namespace {

struct Size {
  std::size_t replicas;
  std::size_t min_replicas;
};

/// Checks that this epoch remains leaderless for 30 retry intervals, appending `why` to the failure
/// message.
void expect_no_leader(World& world, const Replicas& replicas, Epoch epoch, const char* why) {
  constexpr int intervals_to_watch = 30;
  world.run_for(intervals_to_watch * replicas.config().retry_interval);
  EXPECT_EQ(replicas.checker().leaders().count(epoch), 0U)
      << "no replica may lead in epoch " << number(epoch) << why << cite("3c.4", "3c.10");
}

/// Starts a failover at a lagging replica, waits for the duration `after`, and then drops one
/// replica's messages for 150 ms. Inputs arrive every 45 ms throughout, which starves a solution
/// that resets its retry timer on each input.
void lose_messages_while_busy(World& world, std::size_t silent, Duration after, bool old_crashes) {
  Replicas replicas(world, /*size=*/3);
  const NodeId old = replicas.bootstrap();
  const NodeId behind = replicas.others({old}).front();

  world.isolate(behind);
  replicas.put_acknowledged(old);
  if (old_crashes) world.crash(old);
  const auto up = old_crashes ? replicas.others({old}) : replicas.ids();

  for (Duration at = 0ms; at < 4 * replicas.bound(); at += 45ms) {
    world.at(world.now() + at, [&] {
      for (const NodeId id : up) {
        replicas.add(id);
        replicas.read(id, "x");
        replicas.fail_over(id, Epoch{1});
      }
    });
  }

  world.heal();
  const Epoch epoch = replicas.fail_over(behind);
  world.run_for(after);
  world.drop(sent_by(replicas.ids()[silent]));
  world.run_for(150ms);
  world.heal();

  const NodeId leader = replicas.wait_for_leader(epoch, behind);
  replicas.wait_until_applied(replicas.put_acknowledged(leader), up);
}

GRADED_TEST(
    FailOver, LeaderCompleteness, 4,
    "the next leader has every acknowledged write, whichever replica receives the FailOver" +
        cite("3c.4")) {
  const std::vector<Size> sizes = {
      {.replicas = 3, .min_replicas = 2},
      {.replicas = 4, .min_replicas = 2},
      {.replicas = 5, .min_replicas = 3},
      {.replicas = 7, .min_replicas = 4},
  };
  for (const auto& [size, min_replicas] : sizes) {
    simulate(twice, [=](World& world) {
      Replicas replicas(world, size, {.min_replicas = min_replicas});
      NodeId leader = replicas.elect(replicas.ids().front());
      for (std::size_t round = 0; round < size; ++round) {
        replicas.put_everywhere(leader);

        // Rotate which followers receive the write.
        auto followers = replicas.others({leader});
        std::ranges::rotate(
            followers, followers.begin() + static_cast<std::ptrdiff_t>(round % followers.size()));
        const auto with = first_of(followers, min_replicas - 1);
        auto informed = with;
        informed.push_back(leader);
        const auto lagging = replicas.others(informed);
        cut(world, lagging, informed);

        const Token token = replicas.put_acknowledged(leader);

        world.crash(leader);
        world.heal();
        const NodeId old = leader;
        leader = replicas.elect(round % 2 == 0 ? lagging.back() : with.front());

        replicas.value(replicas.read(leader, "x", token));
        replicas.wait_until_applied(token, replicas.others({old}));
        world.restart(old);
      }
      replicas.expect_agreement();
    });
  }
}

GRADED_TEST(FailOver, CompletesUnderLoad, 2,
            "a failover completes despite lost messages and a steady stream of requests" +
                cite("3c.10", "3c.12")) {
  for (const Duration after : {0ms, 1ms, 10ms, 20ms, 30ms, 45ms}) {
    for (const std::size_t silent : {0U, 1U, 2U}) {
      for (const bool crashes : {false, true}) {
        simulate(once, lose_messages_while_busy, silent, after, crashes);
      }
    }
  }
}

/// An isolated leader appends eight entries while its successor commits a single write.
void let_the_newer_log_be_shorter(World& world, std::size_t size, bool ask_the_longer) {
  Replicas replicas(world, size, {.min_replicas = size / 2 + 1});
  const NodeId first = replicas.bootstrap();

  world.isolate(first);
  for (int i = 0; i < 8; ++i) replicas.put(first);
  world.run_for(500ms);

  const auto others = replicas.others({first});
  const NodeId second = replicas.elect(others.front());
  const Token token = replicas.put_acknowledged(second);

  world.run_for(1s);
  world.crash(second);
  world.heal();
  const auto rest = replicas.others({first, second});
  const NodeId third = replicas.elect(ask_the_longer ? first : rest.back());
  replicas.wait_until_applied(token, replicas.others({second}));
  EXPECT_NE(third, second) << "a replica that is down cannot lead" << cite("3c.10");

  world.restart(second);
  replicas.expect_agreement();
}

GRADED_TEST(FailOver, NewerBeatsLonger, 3,
            "the log whose last entry has the later epoch wins, even if it is shorter" +
                cite("3c.4")) {
  for (const std::size_t size : {3U, 5U}) {
    for (const bool ask_the_longer : {false, true}) {
      simulate(once, let_the_newer_log_be_shorter, size, ask_the_longer);
    }
  }
}

/// The lagging replica receives just one message from the new leader, enough to learn the epoch but
/// not to catch up.
GRADED_TEST(FailOver, EntriesCountNotEpochs, 1,
            "a failover compares the last entries of the logs, not the latest epochs that replicas "
            "have heard of" +
                cite("3c.4")) {
  simulate(once, [](World& world) {
    Replicas replicas(world, /*size=*/3, {.min_replicas = 2, .max_entries = 1});
    const NodeId first = replicas.elect(replicas.ids().front());
    const auto followers = replicas.others({first});

    cut(world, {followers.back()}, {first, followers.front()});
    Token token;
    for (int i = 0; i < 3; ++i) token = replicas.put_acknowledged(first);

    world.crash(first);
    world.heal();
    const NodeId second = replicas.elect(followers.back());
    const NodeId behind = second == followers.back() ? followers.front() : followers.back();

    auto messages = std::make_shared<int>(0);
    world.drop([=](const Envelope& message) {
      return message.from == second && (message.to != behind || (*messages)++ > 0);
    });
    world.run_for(500ms);
    world.crash(second);
    world.heal();
    world.restart(first);

    replicas.elect(behind);
    replicas.wait_until_applied(token, {first, behind});
    world.restart(second);
    replicas.expect_agreement();
  });
}

/// Partitions the failover coordinator from every replica that holds an acknowledged write.
void partition_the_up_to_date_replicas(World& world, const Size& size, Duration retry) {
  Replicas replicas(world, size.replicas,
                    {.min_replicas = size.min_replicas, .retry_interval = retry});
  const NodeId leader = replicas.bootstrap();

  auto informed = first_of(replicas.others({leader}), size.min_replicas - 1);
  informed.push_back(leader);
  const auto lagging = replicas.others(informed);
  cut(world, lagging, informed);
  const Token token = replicas.put_acknowledged(leader);

  world.duplicate(every_message, 30ms);
  const Epoch epoch = replicas.fail_over(lagging.front());
  expect_no_leader(world, replicas, epoch,
                   ": too few replicas can be reached, and none of them has a write that was "
                   "acknowledged");

  world.heal();
  replicas.wait_for_leader(epoch, lagging.front());
  replicas.wait_until_applied(token, replicas.ids());
  replicas.expect_agreement();
}

GRADED_TEST(FailOver, QuorumOfPromises, 3,
            "a failover waits for enough promises, but for no more than that" +
                cite("3c.4", "3c.10")) {
  const std::vector<Size> sizes = {
      {.replicas = 3, .min_replicas = 2}, {.replicas = 4, .min_replicas = 2},
      {.replicas = 5, .min_replicas = 2}, {.replicas = 7, .min_replicas = 2},
      {.replicas = 7, .min_replicas = 3},
  };
  for (const Size& size : sizes) {
    simulate(once, partition_the_up_to_date_replicas, size, /*retry=*/100ms);
  }
  simulate(once, partition_the_up_to_date_replicas, sizes.front(), long_retry);
}

/// The old leader learns of the new epoch from a follower before the coordinator can reach it. With
/// one replica isolated, the failover still needs its promise.
GRADED_TEST(FailOver, AKnownEpochCanBePromised, 1,
            "a replica that has heard of an epoch without promising it still makes that promise "
            "when asked" +
                cite("3c.10")) {
  simulate(once, [](World& world) {
    Replicas replicas(world, /*size=*/4, {.min_replicas = 2});
    const NodeId old = replicas.bootstrap();
    const auto followers = replicas.others({old});
    const NodeId initiator = followers.front();

    world.isolate(followers.back());
    world.cut_one_way(initiator, old);
    const Epoch epoch = replicas.fail_over(initiator);
    world.run_until([&] { return replicas.view(old).epoch == epoch; }, 1s);
    if (replicas.view(old).epoch == epoch) replicas.fail_over(old, epoch);  // must be ignored

    world.heal_one_way(initiator, old);
    replicas.put_acknowledged(replicas.wait_for_leader(epoch, initiator));
    world.heal();
    replicas.expect_agreement();
  });
}

/// The old leader learns of an epoch from a rejection, promises it, and restarts. We then have the
/// third replica request a promise for the same epoch.
GRADED_TEST(FailOver, ALatePromiseIsDurable, 1,
            "a promise for an epoch that the replica already knew survives a restart" +
                cite("3c.4", "3c.10")) {
  simulate(twice, [](World& world) {
    Replicas replicas(world, /*size=*/3);
    const NodeId old = replicas.bootstrap();
    const NodeId initiator = replicas.others({old}).front();
    const NodeId third = replicas.others({old}).back();

    world.run_for(50ms);
    world.isolate(third);
    world.drop(sent_by(initiator));
    const Epoch epoch = replicas.fail_over(initiator);
    world.run_for(20ms);
    world.heal();
    world.isolate(third);
    replicas.wait_for_leader(epoch, initiator);

    world.crash(old);
    world.heal();
    world.isolate(initiator);
    world.restart(old);
    replicas.fail_over(third, epoch);
    world.run_for(1s);
    world.heal();
    replicas.expect_agreement();
  });
}

GRADED_TEST(FailOver, OldEntriesAreNotSafe, 3,
            "a leader does not commit an entry from an earlier epoch by counting its replicas" +
                cite("3c.3", "3c.4")) {
  grading::expect_marks({"a leader replicates an entry of an earlier epoch"});
  simulate(twice, [](World& world) {
    Replicas replicas(world, /*size=*/3, {.min_replicas = 2, .max_entries = 1});
    const NodeId first = replicas.bootstrap();
    world.isolate(first);

    // 1. As in Figure 8 of the Raft paper, an isolated leader appends an entry and crashes.
    const std::size_t old = replicas.put(first);
    world.run_for(100ms);
    world.crash(first);

    // 2. The next leader appends a conflicting entry, also in isolation, and crashes.
    const NodeId second = replicas.elect(replicas.others({first}).front());
    world.isolate(second);
    replicas.put(second);
    world.run_for(100ms);
    world.crash(second);
    world.heal();
    world.restart(first);
    const NodeId other = replicas.others({first, second}).front();

    // 3. The first leader returns and replicates its old entry to a majority.
    if (replicas.elect(first) == first) {
      mark("a leader replicates an entry of an earlier epoch");
      world.run_until([&] { return replicas.has_in_log(other, old); }, replicas.bound());
      // 4. Block its newer entries and crash it. The second leader's log can now win the failover
      //    and overwrite the old entry, which is a violation if that entry was committed.
      world.cut_one_way(first, other);
      world.run_for(1s);
      world.crash(first);
      world.heal();
      world.restart(second);
      replicas.elect(other);
      world.run_for(1s);
      world.restart(first);
    }

    world.restart(second);
    replicas.expect_agreement();
  });
}

}  // namespace
}  // namespace octet::single_leader::grader
