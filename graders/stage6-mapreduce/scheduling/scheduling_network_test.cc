#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/scheduling/cluster.h"

/// Jobs over a bad network.
namespace octet::mapreduce::grader {
namespace {

GRADED_TEST(Scheduling, StaleMessages, 1,
            "a message that arrives a second time, even much later, changes nothing (6b.9)") {
  for (const Duration later : {Duration(0ms), Duration(300ms), Duration(6s)}) {
    simulate({.options = limited, .runs = 2}, [=](World& world) {
      world.duplicate([](const sim::Envelope&) { return true; }, later);
      Cluster cluster(world, {.workers = 3, .maps = 12, .reduces = 9});
      cluster.start_job();
      cluster.expect_done();
      world.run_for(10s);
      cluster.expect_released();
    });
  }
  simulate({.options = limited}, [](World& world) {  // old orders reach a worker that is released
    world.duplicate([](const sim::Envelope&) { return true; }, 40s);
    Cluster cluster(world, {.workers = 1, .maps = 1, .reduces = 1});
    cluster.start_job();
    cluster.expect_done();
    world.crash(cluster.workers()[0]).restart(cluster.workers()[0]);
    cluster.expect_released();
    world.run_for(1min);
  });
}

/// The worker has executed its task after 6 seconds. Its messages arrive among the reduce tasks.
GRADED_TEST(Scheduling, LateReports, 1,
            "a late report of a crashed worker does not replace a newer output (6b.9)") {
  for (const bool is_duplicate : {false, true}) {
    simulate({.options = limited, .runs = 2}, [=](World& world) {
      Cluster cluster(world, {.workers = 3, .maps = 6, .reduces = 40});
      cluster.start_job();
      const NodeId worker = cluster.wait_for_attempt({Phase::map, 0});
      const auto is_late = [worker](const sim::Envelope& message) {
        return message.from == worker;
      };
      is_duplicate ? world.duplicate(is_late, 60s) : world.delay(is_late, 60s);
      world.run_for(6s).crash(worker).run_for(53s);
      cluster.forbid_fetch_failures();
      cluster.expect_done(1);
    });
  }
}

/// First the orders to all workers are lost, and later the results of the last map tasks.
GRADED_TEST(Scheduling, MessagesAreLost, 1,
            "a job is done although messages are lost and delayed (6b.9)") {
  const sim::WorldOptions unreliable{
      .network = {.loss = 5_percent, .long_delay = 5_percent, .max_delay = 20s},
      .max_events = 300'000};
  const auto lose_all = [](World& world) {
    world.drop([](const sim::Envelope&) { return true; }).run_for(500ms).heal();
  };
  simulate({.options = unreliable, .runs = 10}, [&](World& world) {
    Cluster cluster(world, {.workers = 3, .maps = 12, .reduces = 9});
    world.run_for(5s);
    cluster.start_job();
    lose_all(world);
    cluster.wait_for_maps();
    lose_all(world);
    cluster.expect_done(2);
    world.run_for(10s);  // the message about the end may be lost several times
    cluster.expect_released();
  });
}

GRADED_TEST(Scheduling, RandomFaults, 1,
            "a job is done after crashes, pauses, partitions and message loss (6b.1 to 6b.9)") {
  const sim::RandomFaults schedule{.nodes = {3, 40, 77, 13},
                                   .end = 60s,
                                   .longest = 10s,
                                   .crashes = 6,
                                   .handler_crashes = 3,
                                   .pauses = 3,
                                   .cuts = 3,
                                   .partitions = 2,
                                   .drifts = 2,
                                   .jumps = 2};
  const sim::WorldOptions unreliable{.network = {.loss = 1_percent, .duplication = 5_percent},
                                     .max_events = 300'000};
  simulate({.options = unreliable, .faults = schedule, .runs = 10}, [&](World& world) {
    Cluster cluster(world, {.workers = 4, .maps = 20, .reduces = 16});
    EXPECT_EQ(cluster.workers(), schedule.nodes) << "the faults must hit workers";
    cluster.start_job();
    world.run_for(schedule.end);
    cluster.expect_done(2);
    cluster.expect_released();
  });
}

}  // namespace
}  // namespace octet::mapreduce::grader
