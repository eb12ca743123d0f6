// Tests for part 2e, causal broadcast. The first tests delay individual messages to see which
// deliveries have to wait, and the last ones run long random conversations. BroadcastGroup
// (ordering/broadcast_group.h) checks every delivery.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage2-clocks-rpc/ordering/broadcast_group.h"
#include "stage2-clocks-rpc/api/solution.h"
#include "testing/filters.h"

namespace octet::causal::grader {
namespace {

using namespace std::chrono_literals;
using grading::BroadcastGroup;
using grading::members_of_size;
using grading::simulate;
using sim::Envelope;
using sim::World;

/// Three times the maximum latency of a message that the test doesn't delay.
constexpr Duration settle_time = 30ms;

const auto kind = BroadcastGroup::kind_of<Input, Output>(grading::audited<make_causal_broadcast>,
                                                         /*is_total_order=*/false);

GRADED_TEST(Causal, LocalDeliveryIsImmediate, 1,
            "a member delivers its own broadcast at once, and the others deliver the same text" +
                cite("2e.2", "2e.3")) {
  const std::vector<std::string> texts = {"", "a", std::string("\0\xff\n\0", 4), "a",
                                          std::string(20'000, 'x')};
  for (const std::size_t size : {1U, 2U, 3U, 5U, 7U}) {
    simulate({}, [&](World& world) {
      const auto members = members_of_size(size);
      for (const NodeId id : members) {
        world.add(id, [&] { return grading::audited<make_causal_broadcast>({members}); });
      }

      std::vector<Output> expected;
      for (const auto& text : texts) {
        world.input(members.back(), Input(Broadcast{text}));
        expected.emplace_back(Delivered{members.back(), text});
        EXPECT_TRUE(world.outputs<Output>(members.back()) == expected)
            << "a member must deliver its own broadcast immediately, but it did not deliver a "
               "broadcast of "
            << text.size() << " bytes" << cite("2e.3");
        world.run_for(settle_time);
      }

      for (const NodeId id : members) {
        EXPECT_TRUE(world.outputs<Output>(id) == expected)
            << "process " << mention(id) << " must deliver " << texts.size()
            << " texts unchanged and in order, but did not; they include repeated, empty, binary "
               "and long texts"
            << cite("2e.2");
      }
    });
  }
}

/// Builds a causal chain in which members 0, 1 and 2 broadcast "one", "two" and "three". Member i's
/// broadcast reaches member 3 in position `arrival_order[i]`.
void play_chain(World& world, const std::vector<int>& arrival_order) {
  const auto members = members_of_size(4);
  BroadcastGroup group(world, members, kind);
  const auto delay_of = [&](std::size_t i) { return 1s + arrival_order[i] * 100ms; };
  const std::vector<std::string> texts = {"one", "two", "three"};

  std::vector<Duration> arrivals;
  for (std::size_t i = 0; i < texts.size(); ++i) {
    // Delay messages from every member, since a solution is allowed to relay broadcasts.
    world.delay(grading::sent_to(members[3]), delay_of(i) - world.now());
    group.broadcast(members[i], texts[i]);
    arrivals.push_back(delay_of(i) + settle_time);
    world.run_for(settle_time);
  }

  EXPECT_EQ(group.delivered(members[3]), 0U)
      << "a member cannot deliver texts that have not arrived" << cite("2e.2");

  Duration due{};
  for (std::size_t i = 0; i < texts.size(); ++i) {
    due = std::max(due, arrivals[i]);  // when this text and its dependencies have arrived
    world.at(due, [&group, at = members[3], text = texts[i]] {
      EXPECT_TRUE(group.has_delivered(at, text))
          << quote(text) << " must be delivered by now, since it and its dependencies have arrived"
          << cite("2e.3");
    });
  }

  world.run_for(2s);
  group.expect_all_delivered();
  EXPECT_EQ(group.longest_chain(), 3)
      << "each answer must follow the delivery of the text before it" << cite("2e.3");
}

GRADED_TEST(Causal, CausalChainsInEveryOrder, 2,
            "a question and its answers are delivered in causal order, however they arrive" +
                cite("2e.1", "2e.3")) {
  std::vector<int> arrival_order = {0, 1, 2};
  do {
    simulate({}, [&](World& world) {
      grading::log_step(fmt::format("the question and its answers arrive in positions {}, {}, {}",
                                    arrival_order[0] + 1, arrival_order[1] + 1,
                                    arrival_order[2] + 1));
      play_chain(world, arrival_order);
    });
  } while (std::ranges::next_permutation(arrival_order).found);
}

/// One member sends four broadcasts back to back, and the ith arrives in position
/// `arrival_order[i]`.
void play_sequence(World& world, const std::vector<int>& arrival_order) {
  BroadcastGroup group(world, members_of_size(2), kind);
  for (std::size_t i = 0; i < arrival_order.size(); ++i) {
    world.heal();
    world.delay(grading::every_message, arrival_order[i] * 20ms);
    group.broadcast(group.members().front(), fmt::format("text {}", i + 1));
  }

  // The last position is delayed by three steps.
  world.run_for(3 * 20ms + settle_time);
  group.expect_all_delivered();
}

/// Sends a burst of broadcasts that arrive in random order, so that most have to be held back.
void play_long_sequence(World& world) {
  BroadcastGroup group(world, members_of_size(2), kind);
  for (int i = 1; i <= 300; ++i)
    group.broadcast(group.members().front(), fmt::format("text {}", i));
  world.run_for(settle_time);
  group.expect_all_delivered();
}

GRADED_TEST(Causal, FifoOrderPerSender, 1,
            "each member's broadcasts are delivered in the order in which it sent them, however "
            "they arrive" +
                cite("2e.1", "2e.3")) {
  std::vector<int> arrival_order = {0, 1, 2, 3};
  do {
    simulate({}, [&](World& world) { play_sequence(world, arrival_order); });
  } while (std::ranges::next_permutation(arrival_order).found);
}

GRADED_TEST(Causal, ManyBroadcastsAreHeldBack, 1,
            "a member holds back hundreds of early broadcasts without losing any" +
                cite("2e.2", "2e.3")) {
  simulate({}, play_long_sequence);
  simulate({}, [](World& world) { overtake_by_many(world, kind); });
  simulate({.runs = 20}, grading::broadcast_drawn_texts, kind);
}

GRADED_TEST(Causal, DeliveriesAreNotCounted, 1,
            "deliveries do not count as broadcasts that others must wait for" + cite("2e.3")) {
  for (const std::size_t size : {2U, 3U, 5U}) {
    simulate({}, [&](World& world) {
      BroadcastGroup group(world, members_of_size(size), kind);
      for (int round = 1; round <= 3; ++round) {
        for (const NodeId id : group.members()) {
          group.broadcast(id, fmt::format("{}/{}", id.value, round));
          world.run_for(settle_time);
          group.expect_all_delivered();
        }
      }
    });
  }
}

GRADED_TEST(Causal, OthersDoNotWait, 1,
            "a missing broadcast delays only those that depend on it" + cite("2e.3")) {
  const auto members = members_of_size(4);
  for (std::size_t i = 0; i < members.size(); ++i) {
    simulate({}, [&](World& world) {
      BroadcastGroup group(world, members, kind);
      const NodeId late = members[i];
      const NodeId responder = members[(i + 1) % 4];
      const NodeId at = members[(i + 2) % 4];
      const NodeId other = members[(i + 3) % 4];

      world.delay([&](const Envelope& m) { return m.from == late && m.to != responder; }, 10min);
      group.broadcast(late, "late");
      world.run_for(settle_time);
      group.broadcast(responder, "answer");
      world.run_for(settle_time);
      group.broadcast(other, "unrelated");
      world.run_for(settle_time);

      EXPECT_TRUE(group.has_delivered(at, "unrelated"))
          << "\"unrelated\" must be delivered by now, since it has arrived and depends on nothing"
          << cite("2e.3");

      world.run_for(10min);
      group.expect_all_delivered();
    });
  }
}

GRADED_TEST(
    Causal, HeldBackMessagesAreNoDependency, 1,
    "a broadcast depends on what its sender has delivered, not on what the sender is holding back" +
        cite("2e.3")) {
  const auto members = members_of_size(4);
  for (std::size_t i = 0; i < members.size(); ++i) {
    simulate({}, [&](World& world) {
      BroadcastGroup group(world, members, kind);
      const NodeId late = members[i];
      const NodeId responder = members[(i + 1) % 4];
      const NodeId holds_back = members[(i + 2) % 4];

      world.delay([&](const Envelope& m) { return m.from == late && m.to != responder; }, 1s);
      group.broadcast(late, "late");
      world.run_for(settle_time);
      group.broadcast(responder, "answer");
      world.run_for(settle_time);
      group.broadcast(holds_back, "new");
      world.run_for(settle_time);

      for (const NodeId id : members) {
        EXPECT_TRUE(group.has_delivered(id, "new"))
            << "process " << mention(id) << " must deliver \"new\" by now, which depends on nothing"
            << cite("2e.3");
      }

      world.run_for(1s);
      group.expect_all_delivered();
    });
  }
}

/// Returns the total size of all members' states while one broadcast is still missing.
std::size_t measure_state_bytes(World& world, bool duplicate_all) {
  BroadcastGroup group(world, members_of_size(4), kind);

  world.delay(grading::every_message, 1min);
  group.broadcast(group.members().back(), "missing");
  world.heal();
  group.broadcast(group.members().back(), "waits for it");

  // The network reorders the next 15 broadcasts, so most of them are still held back when their
  // duplicates arrive.
  if (duplicate_all) world.duplicate(grading::every_message);
  for (int i = 0; i < 15; ++i) {
    group.broadcast(group.members().front(), fmt::format("row {}", i) + std::string(1'000, '.'));
  }

  world.run_for(1s);
  world.heal();
  if (duplicate_all) world.duplicate(grading::every_message, 200ms);
  for (int i = 0; i < 30; ++i) {
    const NodeId who = group.members()[static_cast<std::size_t>(i % 3)];
    group.broadcast(who, fmt::format("text {}", i) + std::string(1'000, '.'));
    world.run_for(i % 2 == 0 ? 2ms : 90ms);
  }

  world.run_for(2s);
  std::size_t bytes = 0;
  for (const NodeId id : world.ids()) bytes += world.node(id).state().size();

  world.run_for(1min);
  group.expect_all_delivered();
  return bytes;
}

GRADED_TEST(Causal, DuplicatesAreDiscarded, 1,
            "each broadcast is delivered once, and duplicates take no memory" + cite("2e.2")) {
  const sim::WorldOptions options = {.network = {.max_latency = 100ms}, .max_events = 100'000};
  simulate({.options = options, .runs = 3}, [](World& world) {
    sim::World without(world.seed(),
                       {.network = {.max_latency = 100ms}, .allows = sim::Leniency::everything()});
    const std::size_t once = measure_state_bytes(without, /*duplicate_all=*/false);
    const std::size_t twice = measure_state_bytes(world, /*duplicate_all=*/true);

    // Retaining the duplicates of just four texts of 1 kB would exceed this (2e.2).
    constexpr std::size_t max_extra_bytes = 3'000;
    EXPECT_LE(twice, once + max_extra_bytes)
        << "duplicates must not take up memory, but the members' total "
           "state grew; its size in bytes without duplicates is "
        << once << cite("2e.2");
  });
}

GRADED_TEST(
    Causal, RandomFaults, 2,
    "each broadcast is delivered once and in causal order, despite duplicates, delays and pauses" +
        cite("2e.1", "2e.2", "2e.3")) {
  simulate({.runs = 200}, grading::converse_with_faults, kind, settle_time);
}

}  // namespace
}  // namespace octet::causal::grader
