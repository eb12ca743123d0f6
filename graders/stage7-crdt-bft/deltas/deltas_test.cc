// Part 7d: nodes send each other only what is new in a set. The first test has a good network. Then
// messages are lost, come late and are limited in size, and nodes restart. copies.h has the nodes,
// and checks what they show.

#include <fmt/format.h>

#include "graders/dsl/graded_test.h"
#include "graders/dsl/world/simulate.h"
#include "graders/stage7-crdt-bft/deltas/copies.h"

namespace octet::deltas::trial {
namespace {

using namespace std::chrono_literals;
using grading::simulate;
using grading::simulate_untraced;
using sim::World;

GRADED_TEST(
    Deltas, TwoNeighbours, 1,
    "a node shows its own updates at once, and its neighbour shows them soon (7d.1, 7d.2)") {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Copies copies(world, 2, line(2));
    const std::string element = copies.add(copies[0]);
    copies.add(copies[1]);
    copies.expect_agreement();
    for (const NodeId id : {copies[1], copies[0]}) {
      for (int i = 0; i < 2; ++i) copies.remove(id, element);  // the second one changes nothing
      copies.expect_agreement();
      for (int i = 0; i < 2; ++i) copies.add(id, element);
      copies.expect_agreement();
      world.run_for(1s);  // the second addition may be in flight, and could win against a removal
    }
  });
}

GRADED_TEST(Deltas, TheyPassItOn, 1,
            "updates reach nodes that are no neighbours, through those between them (7d.2)") {
  for (const Links& links : {line(5), ring(5)}) {
    simulate({.options = limited}, [&](World& world) {
      Copies copies(world, 5, links);
      for (const NodeId id : copies.ids()) copies.add(id);
      copies.expect_agreement();
      copies.remove(copies[4], copies.add(copies[4]));
      copies.remove(copies[4], "element 1");
      copies.expect_agreement();
    });
  }
}

/// The first messages are lost, and later ones arrive.
GRADED_TEST(Deltas, LostMessages, 2,
            "a neighbour gets what was in lost messages, and before later updates (7d.2, 7d.4)") {
  for (const Duration silence : {50ms, 120ms, 350ms, 1'000ms}) {
    simulate({.options = limited}, [=](World& world) {
      Copies copies(world, 2, line(2));
      const std::string old = copies.add(copies[0]);
      copies.expect_agreement();
      world.cut_one_way(copies[0], copies[1]);
      for (int i = 0; i < 3; ++i) {
        copies.add(copies[0]);
        world.run_for(silence / 3);
      }
      copies.remove(copies[0], old);
      world.run_for(silence).heal();
      copies.add(copies[0]);
      copies.expect_agreement();
    });
  }
}

GRADED_TEST(Deltas, OldMessages, 1,
            "duplicates of old messages neither bring elements back nor remove them (7d.3)") {
  for (const Duration later : {0ms, 150ms, 3'000ms}) {
    simulate({.options = limited}, [=](World& world) {
      Copies copies(world, 3, mesh(3));
      world.duplicate([](const sim::Envelope&) { return true; }, later);
      const std::string element = copies.add(copies[0]);
      copies.expect_agreement();
      copies.remove(copies[1], element);
      copies.expect_agreement();
      copies.add(copies[2]);
      world.run_for(2 * later + 1s);
      copies.expect_agreement();
    });
  }
}

GRADED_TEST(
    Deltas, ANeighbourIsAway, 2,
    "a node that was isolated gets everything that the others have told each other (7d.2)") {
  for (const int updates : {1, 30, 1'500}) {
    simulate({.options = limited}, [=](World& world) {
      Copies copies(world, 3, mesh(3));
      const std::string old = copies.add(copies[0]);
      copies.expect_agreement();
      world.isolate(copies[2]);
      copies.remove(copies[0], old);
      for (int i = 0; i < updates; ++i) copies.update(copies[0], i % 2 == 0 ? 1 : 0);
      copies.expect_agreement({copies[0], copies[1]});
      copies.add(copies[2]);
      world.run_for(updates == 30 ? 5min : 1s).heal();
      copies.expect_agreement();
    });
  }
}

/// Bytes on each link, in each direction.
using Traffic = std::map<std::pair<NodeId, NodeId>, std::size_t>;

GRADED_TEST(Deltas, SmallMessages, 1, "a small update of a large set needs few bytes (7d.5)") {
  simulate_untraced(limited, [](World& world) {
    Copies copies(world, 3, mesh(3));
    for (int i = 0; i < 1'000; ++i) copies.add(copies[0], fmt::format("a long element {:05}", i));
    copies.expect_agreement();
    world.run_for(1s);
    Traffic traffic;
    world.drop([&](const sim::Envelope& message) {
      traffic[{message.from, message.to}] += message.bytes.size();
      return false;  // it only measures
    });
    constexpr std::size_t updates = 30;
    for (std::size_t i = 0; i < updates; ++i) {
      copies.update(copies[i % 3], i);
      world.run_for(Copies::interval);
    }
    copies.expect_agreement();
    for (const auto& [link, bytes] : traffic) {
      if (bytes <= 1'000 * updates) continue;
      grading::fail(
          fmt::format("{} must send {} at most 1,000 bytes in an interval with one update, but it "
                      "sends {} (7d.5)",
                      name(link.first), name(link.second), bytes / updates));
    }
  });
}

/// The disk of the second node is slow, so it often crashes before it has written what it received.
GRADED_TEST(Deltas, Restarts, 1,
            "a node that restarts catches up, and others get its new updates (7d.6)") {
  for (int time = 0; time < 200; time += 15) {
    simulate({.options = limited}, [=](World& world) {
      Copies copies(world, 2, line(2));
      for (const NodeId id : copies.ids()) copies.add(id);
      copies.expect_agreement();
      world.run_for(1s).slow_disk(copies[1], 40ms);
      copies.add(copies[0]);
      world.run_for(time * 1ms).crash(copies[1]);
      copies.add(copies[0]);
      world.run_for(300ms).restart(copies[1]);
      copies.expect_agreement();
      copies.add(copies[1]);
      copies.expect_agreement();
    });
  }
  simulate({.options = limited}, [](World& world) {  // a long life, while a neighbour is away
    Copies copies(world, 3, line(3));
    const std::string old = copies.add(copies[0]);
    copies.expect_agreement();
    world.isolate(copies[2]);
    copies.remove(copies[1], old);
    for (int i = 0; i < 1'500; ++i) copies.update(copies[1], i % 2 == 0 ? 1 : 0);
    copies.expect_agreement({copies[0], copies[1]});
    world.run_for(1s).crash(copies[1]).run_for(1s).heal().restart(copies[1]);
    copies.expect_agreement();
    copies.add(copies[0]);
    copies.expect_agreement();
    copies.add(copies[1]);
    copies.expect_agreement();
    world.run_for(1s);
    for (const NodeId id : copies.ids()) world.crash(id);
    world.run_for(1s);
    for (const NodeId id : copies.ids()) world.restart(id);
    copies.expect_agreement();
  });
  simulate({.options = limited}, [](World& world) {  // its neighbour waits for another one, too
    Copies copies(world, 4, {{0, 1}, {1, 2}, {1, 3}});
    copies.add(copies[1]);
    copies.expect_agreement();
    world.isolate(copies[0]).isolate(copies[3]);
    for (const NodeId id : {copies[0], copies[1]}) copies.add(id);
    world.run_for(1s).crash(copies[0]).run_for(1s).heal().isolate(copies[3]).restart(copies[0]);
    copies.expect_agreement({copies[0], copies[1], copies[2]});
  });
  simulate({.options = limited}, [](World& world) {  // old messages arrive in its next life
    Copies copies(world, 2, line(2));
    world.duplicate([](const sim::Envelope&) { return true; }, 5s);
    for (std::size_t i = 0; i < 20; ++i) {
      copies.add(copies[i % 2]);
      world.run_for(Copies::interval);
    }
    world.run_for(1s).heal().crash(copies[0]).restart(copies[0]).run_for(5s);
    for (const NodeId id : copies.ids()) {
      copies.add(id);
      copies.expect_agreement();
    }
  });
}

GRADED_TEST(Deltas, RandomFaults, 1,
            "all copies agree after partitions, restarts, and lost, late and duplicated messages "
            "(7d.1 to 7d.6)") {
  const sim::WorldOptions rough = {.network = {.loss = 100'000,
                                               .duplication = 100'000,
                                               .long_delay = 50'000,
                                               .longest_delay = 3s},
                                   .max_events = 200'000};
  const sim::Storm storm = {
      .nodes = {5, 34, 63, 9}, .end = 6s, .cuts = 4, .partitions = 2, .drifts = 2};
  simulate({.options = rough, .storm = storm, .runs = 10}, [&](World& world) {
    Copies copies(world, 4, ring(4));
    EXPECT_EQ(copies.ids(), storm.nodes) << "the faults must hit these nodes";
    Random random(world.seed(), "updates");
    while (world.now() < storm.end && world.failure().empty()) {
      copies.update(copies[random.below(4)], random.next());
      world.run_for(std::chrono::milliseconds(random.below(200)));
    }
    copies.expect_agreement(10);
    for (int life = 0; life < 5; ++life) {
      const std::size_t down = random.below(4);
      world.run_for(1200ms).crash(copies[down]);  // a crash may undo updates of the last second
      copies.update(copies[(down + 1) % 4], random.next());
      world.restart(copies[down]);
      for (std::size_t i = 0; i < 6; ++i) copies.update(copies[(down + i) % 4], random.next());
    }
    copies.expect_agreement(10);
  });
}

}  // namespace
}  // namespace octet::deltas::trial
