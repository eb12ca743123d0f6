#include <algorithm>
#include <chrono>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "graders/harness/world/about.h"
#include "graders/harness/world/cut.h"
#include "graders/stage5-membership/swim/swim_group.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"
#include "testing/node_lists.h"

/// Tests for indirect probes and the probing schedule.
namespace octet::membership::grader {
namespace {

using grading::cut;

GRADED_TEST(Swim, IndirectProbes, 4,
            "a member suspects its target only if its relays get no ack either" + cite("5b.2")) {
  for (const std::size_t size : {3U, 4U, 7U}) {
    for (const bool is_symmetric : {true, false}) {
      simulate({.options = limited}, [=](World& world) {
        ConvergedGroup group(world, size);
        const NodeId one = group.ids()[0];
        const NodeId other = group.ids()[1];

        world.cut_one_way(one, other);
        if (is_symmetric) world.cut_one_way(other, one);
        group.expect_no_change(group.periods(50), "only the link between " + name(one) + " and " +
                                                      name(other) + " is broken" + cite("5b.2"));

        world.crash(group.ids()[2]);
        group.expect_failed(group.ids()[2], group.detection_time() + group.dissemination_time());
      });
    }
  }
  expect_probing();
}

/// Cuts `target` off from all members but `relay`. `relays` must be large enough that every
/// indirect probe includes that member.
void leave_one_path(World& world, std::size_t size, std::size_t relays) {
  ConvergedGroup group(world, size, {.relays = relays});
  const NodeId target = group.ids()[1];
  const NodeId relay = group.ids().back();
  std::vector<NodeId> others = group.ids();
  std::erase_if(others, [=](NodeId id) { return id == target || id == relay; });
  cut(world, {target}, others);
  group.expect_no_change(group.periods(50),
                         name(relay) + " reaches " + name(target) +
                             ", and every indirect probe must use all available relays" +
                             cite("5b.2"));
}

GRADED_TEST(Swim, EnoughRelaysAreAsked, 1,
            "a member asks `relays` others to probe, and one ack is enough" + cite("5b.2")) {
  simulate({.options = limited}, leave_one_path, /*size*/ 4U, /*relays=*/3U);
  simulate({.options = limited}, leave_one_path, /*size*/ 7U, /*relays=*/5U);
  expect_probing();
}

/// Reduces a group of six to its first three members. One of the others leaves, and two fail.
void shrink_to_three(World& world, Group& group) {
  group.leave(group.ids()[5]);
  group.expect_convergence(group.dissemination_time(), cite("5b.9"));
  for (std::size_t i = 3; i < group.ids().size(); ++i) world.crash(group.ids()[i]);
  group.expect_convergence(group.detection_time() + group.periods(2 * group.ids().size()),
                           cite("5b.5"));
  world.run_for(group.periods(20));
}

/// Leaves the member at `position` as the only eligible relay between the other two.
void relay_through_one(World& world, std::size_t position) {
  ConvergedGroup group(world, /*size=*/6, {.relays = 1});
  shrink_to_three(world, group);

  const NodeId relay = group.ids()[position];
  const std::vector<NodeId> ends = grading::without(grading::first_of(group.ids(), 3), {relay});
  cut(world, {ends[0]}, {ends[1]});
  group.expect_no_change(
      group.periods(40),
      name(relay) + " is the only possible relay and can reach every live member" + cite("5b.2"));
}

/// Allows more relays than there are live ones, and checks that no one makes up the difference.
void run_short_of_relays(World& world) {
  ConvergedGroup group(world, /*size=*/6, {.relays = 3});
  shrink_to_three(world, group);
  const NodeId relay = group.ids()[0];

  // A member may ping departed ones, so we have to recognize requests to relay. They are a kind of
  // message that the relay receives only after a link has broken. The first byte gives the kind.
  std::set<std::string> routine_kinds;
  std::set<std::string> request_kinds;
  bool is_cut = false;
  const sim::Observation observation = world.observe([&](const sim::SentMessage& sent) {
    const std::string kind(sent.bytes.substr(0, 1));
    if (!is_cut) routine_kinds.insert(kind);
    if (routine_kinds.contains(kind)) return;

    if (sent.to == relay) request_kinds.insert(kind);
    if (world.is_up(sent.to) || !request_kinds.contains(kind)) return;
    world.fail(
        "only live members are relays",
        describe("only live members may be relays, but {} sends {}, which failed or left long "
                 "ago, a type of message that has appeared only since a link broke",
                 name(sent.from), name(sent.to)) +
            about_entry(sent.from, sent.to) + cite("5b.2") + witnessed_by({world.latest_step()}));
  });
  world.run_for(group.periods(45));

  is_cut = true;
  cut(world, {group.ids()[1]}, {group.ids()[2]});
  world.run_for(group.periods(20));
}

GRADED_TEST(Swim, OnlyLiveMembersAreRelays, 1,
            "members that have failed or left are not chosen as relays" + cite("5b.2")) {
  // The departed members have higher IDs than the first relay, and some are below the second.
  for (const std::size_t position : {0U, 2U}) {
    simulate({.options = limited}, relay_through_one, position);
  }
  simulate({.options = limited}, run_short_of_relays);
  expect_probing();
}

/// Latency is nearly half of `ping_timeout`, and the sole relay's clock drifts so that requests
/// arrive at every phase of its period, including during its own probe of the same target.
GRADED_TEST(Swim, ARelayProbesTheSameTarget, 1,
            "a relay forwards an ack even while it is probing the same target itself" +
                cite("5b.2")) {
  simulate({.options = with_latency(23ms)}, [](World& world) {
    ConvergedGroup group(world, /*size=*/3, {.protocol_period = 170ms, .ping_timeout = 50ms});
    world.skew_clock(group.ids()[0], /*parts_per_million=*/-30'000);
    cut(world, {group.ids()[1]}, {group.ids()[2]});
    group.expect_no_change(
        group.periods(200),
        name(group.ids()[0]) + " can relay probes to every member" + cite("5b.2"));
  });
  expect_probing();
}

GRADED_TEST(Swim, ARelayPingsASuspect, 1,
            "a relay pings even a target that it suspects" + cite("5b.2")) {
  simulate({.options = with_latency(1ms), .runs = 3}, [](World& world) {
    ConvergedGroup group(world, /*size=*/3, {.suspicion_periods = 1'000});
    const NodeId target = group.ids().back();

    std::map<NodeId, Duration> asked;
    bool is_relayed = false;
    world.crash(target);
    world.run_for(group.periods(20));
    const Duration begin = world.now();
    const sim::Observation observation = world.observe([&](const sim::SentMessage& sent) {
      asked[sent.to] = world.now();

      // A message to the target right after an incoming one must be a relayed ping.
      is_relayed |= sent.to == target && world.now() < asked[sent.from] + 10ms;
    });

    EXPECT_TRUE(world.run_until([&] { return is_relayed; }, group.periods(20)))
        << "a relay must ping the suspected " << name(target)
        << " on request, but no member sends it anything right after getting a message"
        << about_messages({.to = target, .since = begin})
        << about_entry(group.ids().front(), target) << cite("5b.2");
  });
  expect_probing();
}

/// Ten members can reach each other only through two relays, which therefore serve many probes
/// concurrently when one target crashes.
GRADED_TEST(
    Swim, ARelayServesManyProbes, 1,
    "a relay that serves several probes at once forwards each ack only to the right prober" +
        cite("5b.2")) {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    ConvergedGroup group(world, /*size=*/12, {.relays = 10});

    const std::vector<NodeId> relays = grading::first_of(group.ids(), 2);
    const std::vector<NodeId> disconnected = grading::without(group.ids(), relays);
    cut(world, disconnected, disconnected);
    group.expect_no_change(group.periods(10), "two relays reach all members" + cite("5b.2"));

    const NodeId victim = disconnected.back();
    const Duration crash = world.now();
    world.crash(victim);

    const Duration within = group.periods(2 * group.ids().size() + 1);
    const auto is_suspected = [&] {
      return group.first_change({victim, Status::suspect}).has_value();
    };
    if (group.run_until(is_suspected, within)) return;
    Group::fail_late(
        within,
        "some member must suspect " + name(victim) + ", because no relay reaches it" + cite("5b.2"),
        grading::about(disconnected) + "nobody does" + about_entry(disconnected.front(), victim) +
            about_messages({.to = victim, .since = crash}));
  });
  expect_probing();
}

/// Runs the scenario, failing if a prober goes more than 2 n - 1 periods without sending to a
/// target.
void watch_probes(World& world, const Group& group, std::size_t n,
                  const std::vector<NodeId>& probers, const std::vector<NodeId>& targets,
                  const std::function<void()>& run_scenario) {
  std::map<std::pair<NodeId, NodeId>, Duration> probed;  // when a prober last sent to a target
  for (const NodeId prober : probers) {
    for (const NodeId target : targets) probed[{prober, target}] = world.now();
  }

  // A pause ends either with a message to the target or with the scenario.
  const auto end_pause = [&](NodeId prober, NodeId target, bool has_sent) {
    const Duration begin = std::exchange(probed.at({prober, target}), world.now());
    const Duration pause = world.now() - begin;
    if (pause <= group.periods(2 * n - 1)) return;

    const std::string time =
        codec::duration_text(std::chrono::ceil<std::chrono::milliseconds>(pause));
    const Description found = has_sent
                                  ? describe("it gets to {} only after {}", name(target), time)
                                  : describe("it has not probed {} for {}", name(target), time);
    world.fail(
        "every member is probed",
        describe("in a group of {}, {} must probe each peer at least once every {} periods, but {}",
                 n, name(prober), 2 * n - 1, found) +
            about_messages({.from = prober, .since = begin + Duration(1)}) +
            about_entry(prober, target) + cite("5b.1"));
  };
  const sim::Observation observation = world.observe([&](const sim::SentMessage& sent) {
    if (probed.contains({sent.from, sent.to})) end_pause(sent.from, sent.to, /*has_sent=*/true);
  });

  run_scenario();
  for (const auto& [link, last] : probed) end_pause(link.first, link.second, /*has_sent=*/false);
}

/// Without relays, we can treat every message to a crashed member as a probe, and the long
/// suspicion timeout ensures that probing continues.
const SwimConfig long_suspicions = {.relays = 0, .suspicion_periods = 10'000};

GRADED_TEST(
    Swim, EveryMemberIsProbed, 2,
    "a member probes every other member at least once in 2 n - 1 periods, even a suspected one" +
        cite("5b.1")) {
  simulate({.options = limited}, [](World& world) {
    ConvergedGroup group(world, /*size=*/8, long_suspicions);
    const NodeId victim = group.ids().back();
    world.crash(victim);
    watch_probes(world, group, /*n=*/8, grading::without(group.ids(), {victim}), {victim},
                 [&] { world.run_for(group.periods(180)); });
  });
  expect_probing();
}

/// One member repeatedly leaves and rejoins in the middle of its peers' rounds.
GRADED_TEST(Swim, ALeaveSkipsNoProbes, 1,
            "when a member leaves in the middle of a round, all others are still probed in time" +
                cite("5b.1")) {
  simulate({.options = limited, .runs = 5}, [](World& world) {
    ConvergedGroup group(world, /*size=*/10, long_suspicions);
    const std::vector<NodeId> probers = grading::first_of(group.ids(), 4);
    const NodeId leaver = group.ids()[4];
    const std::vector<NodeId> victims =
        grading::without(group.ids(), grading::joined(probers, {leaver}));

    for (const NodeId victim : victims) world.crash(victim);
    watch_probes(world, group, /*n=*/10, probers, victims, [&] {
      for (int i = 0; i < 10; ++i) {
        group.leave(leaver);
        world.run_for(group.periods(30));
        world.crash(leaver);
        group.restart(leaver);
        world.run_for(group.periods(30));
      }
    });
  });
  expect_probing();
}

/// Reduces ten members to two, which must not waste periods probing the departed ones.
void probe_the_last_one(World& world, bool have_left) {
  ConvergedGroup group(world, /*size=*/10, {.relays = 0});

  for (std::size_t i = 9; i >= 2; --i) {
    if (have_left) {
      group.leave(group.ids()[i]);
      group.expect_convergence(group.rejoin_time(), cite("5b.9"));
    }
    world.crash(group.ids()[i]);
  }

  group.expect_convergence(group.detection_time() + group.periods(2 * group.ids().size()),
                           cite("5b.5"));
  world.run_for(group.periods(10));
  watch_probes(world, group, /*n=*/2, {group.ids()[0]}, {group.ids()[1]},
               [&] { world.run_for(group.periods(40)); });
}

GRADED_TEST(Swim, OnlyLiveMembersAreProbed, 1,
            "members that have failed or left are not included in later rounds of probes" +
                cite("5b.1")) {
  for (const bool have_left : {false, true}) {
    simulate({.options = limited}, probe_the_last_one, have_left);
  }
  expect_probing();
}

/// Makes most members leave simultaneously, after which neither the current round nor a new member
/// should spend periods probing them.
void probe_after_many_have_left(World& world, std::size_t wait) {
  ConvergedGroup group(world, /*size=*/18, long_suspicions);
  const NodeId prober = group.ids()[0];
  const std::vector<NodeId> victims = {group.ids()[1], group.ids()[2]};
  const std::vector<NodeId> leavers =
      grading::without(group.ids(), grading::joined(victims, {prober}));

  world.run_for(group.periods(wait));
  world.crash(victims[0]);
  world.crash(victims[1]);
  for (const NodeId id : leavers) group.leave(id);

  const auto is_known = [&](NodeId id) { return group.status(prober, id) == Status::left; };
  const auto knows_all = [&] { return std::ranges::all_of(leavers, is_known); };
  // A view may omit members that have left, in which case we skip the rest.
  if (!world.run_until(knows_all, group.dissemination_time())) return;
  watch_probes(world, group, /*n=*/3, {prober}, victims, [&] { world.run_for(group.periods(15)); });

  for (const NodeId id : leavers) world.crash(id);
  const NodeId joiner = group.add();
  const auto has_joined = [&] { return group.status(joiner, victims[0]).has_value(); };
  if (!world.run_until(has_joined, group.dissemination_time())) return;
  grading::mark("a member joins after many have left");
  watch_probes(world, group, /*n=*/4, {joiner}, {victims[0]},
               [&] { world.run_for(group.periods(20)); });
}

GRADED_TEST(
    Swim, LeaversDropOutOfTheRound, 1,
    "members that have left are not probed in the current round, or in a new member's first round" +
        cite("5b.1")) {
  grading::expect_marks({"a member joins after many have left"});
  for (const std::size_t wait : {0U, 3U, 6U, 9U, 12U, 15U}) {
    simulate({.options = limited}, probe_after_many_have_left, wait);
  }
  expect_probing();
}

}  // namespace
}  // namespace octet::membership::grader
