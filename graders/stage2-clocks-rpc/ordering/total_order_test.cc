// Tests for part 2d, ordering without a central server. Start with total order multicast here, then
// see mutual_exclusion_test.cc for the distributed lock and mutual_exclusion_model_check_test.cc,
// which model checks it.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/world/quoting.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage2-clocks-rpc/ordering/broadcast_group.h"
#include "runtime/describe.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::total_order::grader {
namespace {

using namespace std::chrono_literals;
using grading::BroadcastGroup;
using grading::members_of_size;
using grading::simulate;
using sim::Envelope;
using sim::World;

/// Much longer than any algorithm needs to deliver a multicast, since messages take at most 10 ms.
constexpr Duration settle_time = 2s;

const auto kind = BroadcastGroup::kind_of<Input, Output>(grading::audited<make_total_order>,
                                                         /*is_total_order=*/true);

Description name_of(const Output& output) {
  const auto& [from, text] = std::get<Delivered>(output);
  return describe("{} from process {}", grading::quote_briefly(text), from);
}

/// Requires that `outputs` differs from `expected`, and is at least as long.
Description first_difference(const std::vector<Output>& outputs,
                             const std::vector<Output>& expected) {
  const auto [got, wanted] = std::ranges::mismatch(outputs, expected);
  if (wanted == expected.end())
    return describe("delivers {} after all {} texts that were sent", name_of(*got),
                    expected.size());
  return describe("must deliver {} at position {}, but delivers {}", name_of(*wanted),
                  got - outputs.begin() + 1, name_of(*got));
}

GRADED_TEST(TotalOrder, AnyTextInGroupsOfAnySize, 1,
            "every text is delivered in groups of any size, even in a group of one" +
                cite("2d.4")) {
  const std::vector<std::string> texts = {"", "a", std::string("\0\xff\n\0", 4), "a",
                                          std::string(20'000, 'x')};
  for (const std::size_t size : {1U, 2U, 3U, 5U, 7U}) {
    simulate({}, [&](World& world) {
      const auto members = members_of_size(size);
      for (const NodeId id : members)
        world.add(id, [&] { return grading::audited<make_total_order>({members}); });

      for (const auto& text : texts) {
        world.input(members.back(), Input(Multicast{text}));
        world.run_for(settle_time);
      }

      std::vector<Output> expected;
      for (const auto& text : texts) expected.emplace_back(Delivered{members.back(), text});
      for (const NodeId id : members) {
        ASSERT_GE(world.outputs<Output>(id).size(), texts.size())
            << "process " << mention(id)
            << " delivers too few texts; the test sent repeated, empty, binary and long ones"
            << cite("2d.4");
        EXPECT_TRUE(world.outputs<Output>(id) == expected)
            << "process " << mention(id) << " "
            << first_difference(world.outputs<Output>(id), expected) << cite("2d.2");
      }
    });
  }
}

GRADED_TEST(TotalOrder, SilentMembersDoNotStopTheOthers, 1,
            "a multicast is delivered even if no other member multicasts anything" + cite("2d.4")) {
  for (const std::size_t size : {2U, 3U, 5U}) {
    simulate({}, [&](World& world) {
      BroadcastGroup group(world, members_of_size(size), kind);
      for (int i = 1; i <= 3; ++i) {
        group.broadcast(group.members().front(), fmt::format("news {}", i));
        world.run_for(settle_time);
        group.expect_all_delivered();
      }
    });
  }
}

/// Lets all members multicast at the same instant, three times.
void multicast_simultaneously(World& world, const std::vector<NodeId>& members) {
  BroadcastGroup group(world, members, kind);
  for (int round = 1; round <= 3; ++round) {
    for (const NodeId id : members) group.broadcast(id, fmt::format("{}/{}", id.value, round));
    world.run_for(settle_time);
  }
  group.expect_all_delivered();
}

/// Lets random members multicast in quick succession, so that their clocks drift apart.
void multicast_in_turns(World& world, const std::vector<NodeId>& members) {
  BroadcastGroup group(world, members, kind);
  Random random(world.seed(), "turns");
  for (int i = 1; i <= 12; ++i) {
    group.broadcast(members[random.below(members.size())], fmt::format("text {}", i));
    world.run_for(1ms * random.below(15));
  }

  world.run_for(settle_time);
  group.expect_all_delivered();
}

GRADED_TEST(TotalOrder, OneOrderOnFifoLinks, 1,
            "members deliver concurrent multicasts in one order when links are FIFO" +
                cite("2d.1")) {
  for (const std::size_t size : {2U, 3U, 5U}) {
    for (const auto scenario : {multicast_simultaneously, multicast_in_turns}) {
      simulate({.options = grading::fifo_links, .runs = 8}, [&](World& world) {
        grading::vary_link_delays(world, members_of_size(size));
        scenario(world, members_of_size(size));
      });
    }
  }
}

GRADED_TEST(TotalOrder, SimultaneousMulticasts, 1,
            "multicasts made at the same instant are delivered in the same order everywhere" +
                cite("2d.1")) {
  for (const std::size_t size : {2U, 3U, 5U}) {
    simulate({.runs = 5},
             [&](World& world) { multicast_simultaneously(world, members_of_size(size)); });
  }
}

/// Delays the multicast from `early` so that the same member's later acknowledgments overtake it.
void overtake(World& world, NodeId early, NodeId late, Duration by) {
  BroadcastGroup group(world, members_of_size(3), kind);

  bool is_slow = true;
  world.delay([&](const Envelope& message) { return is_slow && message.from == early; }, by);
  group.broadcast(early, "early");
  is_slow = false;
  world.run_for(20ms);

  for (int i = 1; i <= 3; ++i) {
    group.broadcast(late, fmt::format("late {}", i));
    world.run_for(50ms);
  }

  world.run_for(by + settle_time);
  group.expect_all_delivered();
}

GRADED_TEST(
    TotalOrder, AnAcknowledgementOvertakesAMulticast, 1,
    "members deliver in one order, even if an acknowledgement overtakes an earlier multicast" +
        cite("2d.1")) {
  const auto members = members_of_size(3);
  for (const Duration by : {Duration(1s), Duration(10min)}) {
    for (const NodeId early : members) {
      for (const NodeId late : members) {
        if (early == late) continue;
        simulate({}, [&](World& world) { overtake(world, early, late, by); });
      }
    }
  }
}

GRADED_TEST(TotalOrder, DuplicatedMessages, 1,
            "each multicast is delivered once, even if every message is duplicated" +
                cite("2d.2")) {
  for (const Duration later : {0ms, 20ms, 700ms}) {
    simulate({.runs = 3}, [&](World& world) {
      BroadcastGroup group(world, members_of_size(3), kind);
      world.duplicate([](const Envelope&) { return true; }, later);
      for (int i = 1; i <= 6; ++i) {
        group.broadcast(group.members()[static_cast<std::size_t>(i % 3)],
                        fmt::format("text {}", i));
        world.run_for(i % 2 == 0 ? 5ms : 400ms);
      }
      world.run_for(settle_time);
      group.expect_all_delivered();
    });
  }
}

GRADED_TEST(TotalOrder, FifoOrderPerSender, 1,
            "each member's texts are delivered in the order in which it sent them, and answers "
            "follow their questions" +
                cite("2d.3")) {
  const sim::WorldOptions slow = {.network = {.min_latency = 1ms, .max_latency = 1s},
                                  .max_events = 300'000};
  simulate({.options = slow, .runs = 10}, [](World& world) {
    BroadcastGroup group(world, members_of_size(3), kind);
    const NodeId speaker = group.members()[1];
    const NodeId answerer = group.members()[2];

    group.on_delivery([&](NodeId at, const BroadcastGroup::Delivery& delivery) {
      if (at == answerer && delivery.from == speaker) group.broadcast(at, "re: " + delivery.text);
    });
    constexpr int questions = 12;
    for (int i = 1; i <= questions; ++i) group.broadcast(speaker, fmt::format("text {}", i));
    world.run_for(60s);

    group.expect_all_delivered();
    EXPECT_EQ(group.broadcast_count(), 2 * questions)
        << "each of 12 texts must be delivered and answered" << cite("2d.4");

    // The speaker's texts form a chain by themselves, which the last answer must extend.
    EXPECT_GT(group.longest_chain(), questions)
        << "the answers must follow the delivery of their questions" << cite("2d.3");
  });
}

GRADED_TEST(
    TotalOrder, AThousandMessagesOvertakeOne, 1,
    "every text is delivered, even if more than a thousand messages overtake an earlier one" +
        cite("2d.3", "2d.4")) {
  simulate({}, [](World& world) { overtake_by_many(world, kind); });
}

GRADED_TEST(TotalOrder, RandomFaults, 1,
            "all members deliver everything in one order, despite duplicates, delays and pauses" +
                cite("2d.1", "2d.2", "2d.3", "2d.4")) {
  grading::require_further_seeds(3);
  simulate({.runs = 130}, grading::converse_with_faults, kind, /*within=*/1min);
}

GRADED_TEST(TotalOrder, RandomWorkloads, 1,
            "all members deliver everything in one order, whatever the number, size and contents "
            "of the texts" +
                cite("2d.1", "2d.2", "2d.3", "2d.4")) {
  grading::require_further_seeds(8);
  simulate({.runs = 30}, grading::broadcast_drawn_texts, kind);
  simulate({.runs = 8}, grading::broadcast_long_texts, kind);
}

}  // namespace
}  // namespace octet::total_order::grader
