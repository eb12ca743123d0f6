#include <algorithm>
#include <array>
#include <set>

#include "graders/stage5-membership/swim/swim_group.h"

/// Tests for a member's local health multiplier (LHM).
namespace octet::membership::grader {
namespace {

/// Runs for `periods` periods and returns how many messages the member sent.
std::uint64_t count_messages(World& world, const Group& group, NodeId member, std::size_t periods) {
  std::uint64_t sent = 0;
  const sim::Observation observation = world.observe([&](const sim::SentMessage& message) {
    if (message.from == member) ++sent;
  });
  world.run_for(group.periods(periods));
  return sent;
}

bool has_sent_at(const std::set<Duration>& sent, Duration at) {
  constexpr Duration tolerance = 50ms;  // far less than the steps by which a period grows
  return sent.lower_bound(at - tolerance) != sent.upper_bound(at + tolerance);
}

/// Checks that the member has slowed down at all. A member that sends in every period could
/// otherwise match the gaps that we look for by accident.
void expect_idle_periods(NodeId member, const std::set<Duration>& sent, std::size_t periods) {
  EXPECT_LT(sent.size(), periods) << name(member)
                                  << " receives no acks, but still sends in every protocol_period"
                                  << cite("5g.1");
}

GRADED_TEST(Lifeguard, ASlowMemberRecovers, 2,
            "a member that slowed down for lack of acks is back to its normal probe rate 60 "
            "periods after the acks resume" +
                cite("5g.1")) {
  simulate({.options = limited}, [](World& world) {
    ConvergedGroup group(world, /*size=*/5,
                         {.relays = 0, .suspicion_periods = 10'000, .lifeguard = true});
    const NodeId member = group.ids().front();
    world.drop([=](const sim::Envelope& message) { return message.to == member; });
    world.run_for(group.periods(200));
    world.heal();
    world.run_for(group.periods(60));

    // A healthy member sends a ping and an ack per period. With half the pings, it would send 45.
    constexpr int min_messages = 45;
    EXPECT_GE(count_messages(world, group, member, /*periods=*/30), min_messages)
        << name(member) << " has received acks for 60 periods, so it must probe at the normal rate "
        << "again; it sends too few probes and acks in 30 periods" << cite("5g.1");
    group.expect_convergence(group.rejoin_time(), cite("5b.8"));
  });
}

/// Without acks, the member reaches the maximum LHM of 8 and a ping timeout of 9 * 200 ms. Since
/// not every message is a probe, we accept any two messages that are this far apart.
GRADED_TEST(Lifeguard, ThePingTimeoutGrows, 1,
            "the ping timeout of a member that receives no acks grows to 9 times `ping_timeout`" +
                cite("5g.1")) {
  simulate({.options = limited}, [](World& world) {
    // We use a large group so that some members are still unsuspected and can serve as relays.
    ConvergedGroup group(world, /*size=*/18, {.suspicion_periods = 10'000, .lifeguard = true});
    const NodeId member = group.ids().front();
    world.drop([=](const sim::Envelope& message) { return message.to == member; });
    world.run_for(group.periods(45));

    std::set<Duration> sent;
    const sim::Observation observation = world.observe([&](const sim::SentMessage& message) {
      if (message.from == member) sent.insert(world.now());
    });
    world.run_for(group.periods(30));

    expect_idle_periods(member, sent, /*periods=*/30);
    const Duration longest_timeout = 9 * group.config().ping_timeout;
    const auto is_followed = [&](Duration at) { return has_sent_at(sent, at + longest_timeout); };
    EXPECT_TRUE(std::ranges::any_of(sent, is_followed))
        << "with an LHM of 8, the ping_timeout of " << name(member) << " must be 1.8 s, "
        << "but no two of its messages are that far apart" << cite("5g.1");
  });
}

/// After a pause, the member receives many copies of one suspicion, and all later probes fail.
GRADED_TEST(Lifeguard, ThePeriodGrows, 1,
            "each refutation and each failed probe lengthens a member's period by one "
            "`protocol_period`, up to 9 times `protocol_period`" +
                cite("5g.1")) {
  simulate({.options = limited}, [](World& world) {
    ConvergedGroup group(world, /*size=*/2,
                         {.relays = 0, .suspicion_periods = 10'000, .lifeguard = true});
    const NodeId member = group.ids().front();
    world.run_for(group.periods(20));
    world.duplicate([](const sim::Envelope&) { return true; });
    world.pause(member);
    world.run_for(group.periods(15));

    std::set<Duration> sent;
    world.drop([&](const sim::Envelope& message) {
      if (message.from == member) sent.insert(world.now());
      return true;
    });
    world.resume(member);
    world.run_for(group.periods(70));

    expect_idle_periods(member, sent, /*periods=*/70);
    const auto starts_backoff = [&](Duration at) {
      return std::ranges::all_of(std::array{5U, 6U, 7U, 8U, 9U, 9U}, [&](std::size_t pause) {
        return has_sent_at(sent, at += group.periods(pause));
      });
    };
    EXPECT_TRUE(std::ranges::any_of(sent, starts_backoff))
        << name(member)
        << " refutes once, and none of its probes is acknowledged, so its periods must grow to "
        << "5, 6, 7, 8, 9 and 9 s, but its messages do not have these pauses" << cite("5g.1");
  });
}

/// Each failed probe lengthens the period by 1 s. A refutation must add another second, so we
/// expect the sequence of period lengths to skip a value.
GRADED_TEST(Lifeguard, ARefutationRaisesTheLhm, 1,
            "a member that has to refute a suspicion increases its local health multiplier by 1" +
                cite("5g.1")) {
  simulate({.options = limited}, [](World& world) {
    ConvergedGroup group(world, /*size=*/2,
                         {.relays = 0, .suspicion_periods = 10'000, .lifeguard = true});
    const NodeId member = group.ids().front();

    std::set<Duration> sent;
    world.run_for(group.periods(20));
    world.isolate(member);
    const sim::Observation observation = world.observe([&](const sim::SentMessage& message) {
      if (message.from == member) sent.insert(world.now());
    });

    const std::uint64_t number = group.own_incarnation(member);
    world.run_for(group.periods(8));
    world.heal_one_way(group.ids().back(), member);
    ASSERT_TRUE(world.run_until([&] { return group.own_incarnation(member) > number; }, 20s))
        << name(member) << " must refute once it receives probes again, but it does not"
        << cite("5g.3");

    world.isolate(member);
    world.run_for(group.periods(50));
    const auto skips_no_step = [&](Duration at) {
      return std::ranges::all_of(std::array{3U, 4U, 5U, 6U, 7U, 8U}, [&](std::size_t pause) {
        return has_sent_at(sent, at += group.periods(pause));
      });
    };
    expect_idle_periods(member, sent, /*periods=*/55);
    EXPECT_FALSE(std::ranges::any_of(sent, skips_no_step))
        << name(member)
        << " refutes while its probes fail, so its period must grow by 2 s at that point, but its "
           "periods last 3, 4, 5, 6, 7 and 8 s"
        << cite("5g.1");
  });
}

GRADED_TEST(Lifeguard, ASlowMemberSpreadsUpdates, 1,
            "an update is sent even if the member's next probe is 9 periods away" +
                cite("5g.1", "5b.9")) {
  for (const Duration phase : {0s, 2s, 4s, 6s, 8s}) {
    simulate({.options = limited}, [=](World& world) {
      ConvergedGroup group(world, /*size=*/2, {.suspicion_periods = 10'000, .lifeguard = true});
      const NodeId slow = group.ids().front();
      world.cut_one_way(group.ids().back(), slow);
      world.run_for(group.periods(60) + phase);
      EXPECT_LT(count_messages(world, group, slow, /*periods=*/45), 45U)
          << name(slow) << " receives no acks, but still sends in every protocol_period"
          << cite("5g.1");
      group.leave(slow);
      const auto is_known = [&] { return group.first_change({slow, Status::left}).has_value(); };
      EXPECT_TRUE(world.run_until(is_known, group.periods(60)))
          << name(slow)
          << " must tell its peer that it has left, but it does not; do its updates expire before "
             "its next probe?"
          << cite("5b.9", "5g.1");
    });
  }
}

/// The 800 ms round trip exceeds `ping_timeout` but fits within the period.
GRADED_TEST(
    Lifeguard, ASlowAckIsHealthy, 1,
    "an ack that arrives after `ping_timeout` but within the period does not raise the LHM" +
        cite("5g.1")) {
  simulate({.options = with_latency(400ms)}, [](World& world) {
    ConvergedGroup group(world, /*size=*/2, {.lifeguard = true});

    // At the normal rate it sends 40 pings and 40 acks, and with an LHM of 1 at most 60 messages.
    constexpr int min_messages = 70;
    EXPECT_GE(count_messages(world, group, group.ids().front(), /*periods=*/40), min_messages)
        << name(group.ids().front()) << " must not slow down, because every probe is acknowledged; "
        << "it sends too few probes and acks in 40 periods" << cite("5g.1");
  });
}

GRADED_TEST(Lifeguard, RandomFaults, 1,
            "with Lifeguard, all members still find each other after crashes, pauses, partitions "
            "and message loss" +
                cite("5g.1", "5b.8")) {
  simulate_with_nemesis(/*runs=*/40, /*lifeguard=*/true);
}

}  // namespace
}  // namespace octet::membership::grader
