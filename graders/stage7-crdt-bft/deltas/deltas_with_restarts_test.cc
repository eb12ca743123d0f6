#include "graders/dsl/graded_test.h"
#include "graders/dsl/world/simulate.h"
#include "graders/stage7-crdt-bft/deltas/copies.h"
#include "graders/stage7-crdt-bft/scenes.h"

/// Nodes that crash and restart.
namespace octet::deltas::trial {
namespace {

using namespace std::chrono_literals;
using grading::simulate;
using sim::World;

using Work = void (*)(World&, Copies&, NodeId);

void add_one(World&, Copies& copies, NodeId at) {
  copies.add(at);
}

void remove_one(World& world, Copies& copies, NodeId at) {
  const std::string element = copies.add(at);
  world.run_for(500ms);
  copies.remove(at, element);
}

/// Some of these updates change nothing that a node shows.
void update_in_vain(World& world, Copies& copies, NodeId at) {
  const std::string element = copies.add(at);
  world.run_for(500ms);
  copies.add(at, element);
  world.run_for(500ms);
  for (int i = 0; i < 9; ++i) copies.remove(at, element);
}

template <int Count>
void add_many(World&, Copies& copies, NodeId at) {
  for (int i = 0; i < Count; ++i) {
    const std::string element = copies.add(at);
    if (i % 50 > 0) copies.remove(at, element);
  }
}

/// One of three nodes in a line works, with or without its links. Then the nodes at these places
/// restart, and all old messages arrive again.
void work_and_restart(World& world, Work work, std::size_t author, bool is_isolated,
                      const std::vector<std::size_t>& restarted) {
  Copies copies(world, 3, line(3));
  world.duplicate([](const sim::Envelope&) { return true; }, 2500ms);
  if (is_isolated) world.isolate(copies[author]);
  work(world, copies, copies[author]);
  world.run_for(1100ms).heal();
  for (const std::size_t place : restarted) world.crash(copies[place]).restart(copies[place]);
  copies.add(copies[author]);
  copies.expect_agreement();
  world.run_for(2500ms);
  for (const NodeId id : copies.ids()) copies.add(id);
  copies.expect_agreement();
}

void restart_after_any_work() {
  scenes::Scenes all;
  for (const bool is_isolated : {false, true}) {
    const auto add = [&](Work work, std::size_t author, const std::vector<std::size_t>& restarted) {
      all.emplace_back(
          [=](World& world) { work_and_restart(world, work, author, is_isolated, restarted); });
    };
    for (const Work work : {add_one, remove_one, update_in_vain}) {
      for (const std::size_t author : {0U, 1U}) {
        for (const std::size_t restarted : {0U, 1U, 2U}) add(work, author, {restarted});
        add(work, author, {0, 1, 2});
      }
    }
    add(add_many<300>, 0, {});
    add(add_many<520>, 0, {0});
  }
  scenes::simulate_each(limited, all);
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
  simulate({.options = limited, .runs = 3}, [](World& world) {  // as soon as another has shown it
    Copies copies(world, 2, line(2));
    for (std::size_t life = 0; life < 6; ++life) {
      world.slow_disk(copies[0], 40ms);
      copies.update(copies[0], life + 1);
      copies.expect_agreement();
      for (const NodeId id : copies.ids()) world.crash(id).restart(id);
      copies.expect_agreement();
    }
  });
  simulate({.options = limited}, [](World& world) {  // nobody else knows its updates
    Copies copies(world, 2, line(2));
    world.isolate(copies[0]);
    for (std::size_t life = 0; life < 6; ++life) {
      copies.update(copies[0], life + 1);
      world.run_for(1'100ms).crash(copies[0]).restart(copies[0]);
      copies.expect_agreement({copies[0]});
    }
    world.heal();
    copies.expect_agreement();
  });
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
  restart_after_any_work();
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
      const auto update = random.next();
      copies.update(copies[random.below(4)], update);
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
  simulate({.options = limited, .runs = 5}, [](World& world) {  // additions and removals meet
    Copies copies(world, 3, line(3));
    Random random(world.seed(), "disputes");
    for (int meeting = 0; meeting < 10; ++meeting) {
      for (int i = 0; i < 4; ++i) {
        const NodeId at = copies[random.below(3)];
        copies.dispute(at, random.below(2) == 0);
        world.run_for(random.below(3) * 30ms);
      }
      copies.expect_end_of_dispute();
    }
  });
}

}  // namespace
}  // namespace octet::deltas::trial
