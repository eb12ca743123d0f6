#include <fmt/format.h>

#include <map>
#include <utility>

#include "graders/dsl/world/cut.h"
#include "graders/stage5-membership/swim/swim_group.h"
#include "runtime/erase/json.h"

/// Who probes whom, and how often.
namespace octet::membership::trial {
namespace {

using grading::cut;
using grading::simulate_untraced;

/// Only `way` reaches `target`, and it is one of the relays, because there are no others.
void leave_one_way(World& world, std::size_t size, std::size_t relays) {
  Group group(world, size, {.relays = relays});
  group.expect_together(group.time_for_news());
  const NodeId target = group.ids()[1];
  const NodeId way = group.ids().back();
  std::vector<NodeId> others = group.ids();
  std::erase_if(others, [=](NodeId id) { return id == target || id == way; });
  cut(world, {target}, others);
  group.expect_no_change(group.periods(50), name(way) + " reaches " + name(target) +
                                                ", and each prober asks all others (5b.2)");
}

/// All messages to one member take most of a period. A relay's answer may come too late.
void be_slow(World& world) {
  Group group(world, 5);
  group.expect_together(group.time_for_news());
  const NodeId slow = group.ids()[1];
  world.delay([=](const sim::Envelope& message) { return message.to == slow; }, 700ms);
  group.expect_no_change(group.periods(50), "all answers of " + name(slow) +
                                                " come before the end of the period (5b.2)");
}

GRADED_TEST(Swim, OneBrokenLink, 2,
            "a member that answers a prober or any relay before the end of the period is not "
            "suspected (5b.2)") {
  for (const std::size_t size : {3U, 4U, 7U}) {
    for (const bool both_ways : {true, false}) {
      simulate({.options = quiet}, [=](World& world) {
        Group group(world, size);
        group.expect_together(group.time_for_news());
        const NodeId one = group.ids()[0];
        const NodeId other = group.ids()[1];
        world.cut_one_way(one, other);
        if (both_ways) world.cut_one_way(other, one);
        group.expect_no_change(group.periods(50), "only the link between " + name(one) + " and " +
                                                      name(other) + " is broken (5b.2)");
        world.crash(group.ids()[2]);
        group.expect_failed(group.ids()[2], group.time_to_fail() + group.time_for_news());
      });
    }
  }
  simulate({.options = quiet}, [](World& world) { leave_one_way(world, 4, 3); });
  simulate({.options = quiet}, [](World& world) { leave_one_way(world, 7, 5); });
  simulate({.options = quiet}, be_slow);
}

/// A crashed member gets nothing but probes: it asks nothing, and there are no relays. Suspicions
/// last very long, so the others keep probing it.
GRADED_TEST(Swim, EveryMemberIsProbed, 2,
            "a member probes each other one at least once in 2 n - 1 periods, even a suspected one "
            "(5b.1)") {
  simulate({.options = quiet}, [](World& world) {
    Group group(world, 8, {.relays = 0, .suspicion_periods = 10'000});
    group.expect_together(group.time_for_news());
    const NodeId victim = group.ids().back();
    world.crash(victim);
    std::map<NodeId, Duration> probed;  // when each member has last probed it
    for (const NodeId id : group.ids()) probed[id] = world.now();
    const auto note_probe = [&](NodeId prober) {
      const Duration pause = world.now() - std::exchange(probed[prober], world.now());
      if (pause <= group.periods(15)) return;
      world.fail("every member is probed",
                 fmt::format("{} must probe each of 7 others once in 2 * 8 - 1 periods, but it has "
                             "not probed {} for {} (5b.1)",
                             name(prober), name(victim), erase::duration_text(pause)));
    };
    world.drop([&](const sim::Envelope& message) {
      if (message.to == victim) note_probe(message.from);
      return false;  // it only watches
    });
    world.run_for(group.periods(180));
    for (const NodeId id : group.ids()) {
      if (id != victim) note_probe(id);
    }
  });
}

struct Load {
  double messages = 0;
  double bytes = 0;
};

/// What a member of a quiet group sends in a period, on average.
Load quiet_load(World& world, std::size_t size) {
  Group group(world, size, {.relays = 10});
  group.expect_together(group.time_for_news());
  world.run_for(group.periods(40));
  Load load;
  world.drop([&](const sim::Envelope& message) {
    load.messages += 1;
    load.bytes += static_cast<double>(message.bytes.size());
    return false;  // it only measures
  });
  const std::size_t periods = 20;
  group.expect_no_change(group.periods(periods), "all members are up");
  world.heal();
  const auto share = static_cast<double>(periods * size);
  return {load.messages / share, load.bytes / share};
}

GRADED_TEST(Swim, ConstantLoad, 2,
            "in a quiet group of any size, a member sends at most 6 messages and 600 bytes in a "
            "period (5b.6)") {
  const auto check = [](World& world, std::size_t size) {
    const Load load = quiet_load(world, size);
    EXPECT_GE(load.messages, 1) << "a member must probe another one in each period (5b.1)";
    EXPECT_LE(load.messages, 6) << "messages of each of " << size << " members in a period";
    EXPECT_LE(load.bytes, 600) << "bytes of each of " << size << " members in a period";
  };
  simulate({.options = quiet}, [&](World& world) { check(world, 5); });
  simulate_untraced(quiet, [&](World& world) { check(world, 50); });
}

}  // namespace
}  // namespace octet::membership::trial
