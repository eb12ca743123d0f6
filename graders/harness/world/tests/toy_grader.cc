// Grader for simulated toy nodes, with a test for each way of failing.
#include <sys/resource.h>

#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <thread>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/harness/runner/grade.h"
#include "graders/harness/world/model_check.h"
#include "graders/harness/world/simulate.h"
#include "runtime/check.h"
#include "runtime/examples/application.h"
#include "runtime/examples/simulations.h"
#include "runtime/tests/toy.h"

namespace {

using namespace octet;
using namespace octet::grading;
using namespace std::chrono_literals;

/// Runs two toy nodes for a second after giving Do{1} to the first.
void play_toys(sim::World& world, toy::Toy::Script script) {
  toy::add_toys(world, script);
  world.input(1, toy::Protocol::Input(toy::Do{1}));
  world.run_for(1s);
}

void play_faults(bool acks_early) {
  simulate({.runs = 20}, [=](sim::World& world) {
    examples::add_primary_and_backup(world, acks_early);
    examples::Application application(world, 1, 1);
    const auto store = [&](NodeId, Random&) { application.store("entry"); };
    run_nemesis(world, {.nodes = {1, 2}, .timeout = 200ms, .workload = {store}});
    mark("a run ends");
  });
}

GRADED_TEST(Passes, EveryFaultSchedule, 10, "a correct pair passes every fault schedule") {
  expect_marks({"a run ends", "the backup overtakes the primary"});
  play_faults(/*acks_early=*/false);
}

GRADED_TEST(Fails, RandomFaults, 10, "what is counted is stored") {
  play_faults(/*acks_early=*/true);
}

/// Gives toy 1 the inputs 1 to 9, of which the last breaks a rule that allows playback.
void count_to_nine(sim::World& world, toy::Toy::Script script) {
  using Input = toy::Protocol::Input;
  toy::add_toys(world, script);
  world.allow_playback<Input>({"9b.1"},
                              [&](NodeId id, const Input& input) { world.input(id, input); });

  world.always("no 9", [&] {
    return world.view<toy::Toy::View>(2).received % 10 == 9 ? "it got 9" + cite("9b.1") : "";
  });

  for (int i = 1; i <= 9; ++i) world.run_for(1s).input(1, Input(toy::Do{i})).run_for(1s);
}

GRADED_TEST(Fails, Shrinkable, 1, "one of nine inputs is enough") {
  simulate({}, count_to_nine, toy::Toy::Script{toy::say_to_2});
}

GRADED_TEST(Fails, CrashesInAPlayback, 1, "a handler crashes if a step is missing") {
  const auto expect_next = [](toy::Toy& toy, int number, toy::Context&) {
    if (number != ++toy.received) std::abort();
  };
  simulate({}, count_to_nine, toy::Toy::Script{toy::say_to_2, expect_next});
}

GRADED_TEST(Fails, Expectation, 5, "what the test expects") {
  simulate({}, [](sim::World& world) {
    log_step("nobody says a thing");
    play_toys(world, {});
    EXPECT_EQ(world.view<toy::Toy::View>(2).received, 7)
        << "it received nothing: toy " + mention(2) << " lacks " << quote("x")
        << cite("9a.1", "9a.2");

    for (const Duration later : {1s, 2s, 3s}) {
      world.at(world.now() + later, [&] { world.note("this is later"); });
    }

    world.run_for(10s);
    world.note("this is after the end");
    EXPECT_TRUE(false) << "a second reason at toy " << mention(1);
  });
}

GRADED_TEST(Fails, Waits, 5, "toy 2 hears something") {
  simulate({}, [](sim::World& world) {
    toy::add_toys(world, {.on_do = toy::say_to_2});
    world.isolate(2);
    world.input(1, toy::Protocol::Input(toy::Do{1}));
    world.run_for(1s);
    world.heal();
    world.at(5s, [] {});
    EXPECT_TRUE(world.run_until([&] { return world.delivered() > 0; }, 1s))
        << "toy " + mention(2) << " hears nothing";
    world.run_for(10s);
  });
}

GRADED_TEST(Fails, GivesUp, 5, "the test gives up") {
  simulate({}, [](sim::World&) { fail("nobody answered within 3 s"); });
}

GRADED_TEST(Fails, Throws, 5, "a handler throws") {
  simulate({}, [](sim::World& world) {
    play_toys(world, {.on_do = [](toy::Toy&, int, toy::Context&) {
                throw std::out_of_range("index 9 of 3");
              }});
    EXPECT_EQ(world.node(1).class_name(), "Toy");
  });
}

GRADED_TEST(Fails, NotWritten, 10, "a handler is not there yet") {
  simulate({}, [](sim::World& world) {
    play_toys(world, {.on_do = [](toy::Toy&, int, toy::Context&) { YOUR_CODE_HERE; }});
  });
}

GRADED_TEST(Fails, NotRepeatable, 10, "a run fails only once") {
  static int runs = 0;
  simulate({}, [](sim::World& world) {
    play_toys(world, {});
    if (++runs == 1) fail("it is the first run");
  });
}

GRADED_TEST(Fails, Endless, 5, "a node is busy forever") {
  simulate({.options = {.max_events = 1'000}}, [](sim::World& world) {
    const auto again = [](toy::Toy&, int, toy::Context& ctx) { ctx.set_timer(toy::Tick{1}, 0s); };
    play_toys(world, {.on_do = again, .on_tick = again});
  });
}

GRADED_TEST(Fails, Untraced, 5, "a large run fails late") {
  simulate_untraced({}, [](sim::World& world) {
    const auto count = [](toy::Toy&, int number, toy::Context& ctx) {
      if (number == 500) throw std::out_of_range("too far");
      ctx.set_timer(toy::Tick{number + 1}, 1ms);
    };
    world.at(1ms, [&] { world.isolate(1); });
    play_toys(world, {.on_do = count, .on_tick = count});
  });
}

GRADED_TEST(Fails, Crashes, 10, "a handler crashes") {
  simulate({}, [](sim::World& world) {
    play_toys(world, {.on_do = [](toy::Toy&, int, toy::Context&) { std::raise(SIGSEGV); }});
  });
}

GRADED_TEST(Fails, ModelCheck, 5, "nobody hears of 1") {
  model_checker::Model model = toy::toys({.on_do = toy::say_to_2});
  model.invariant("toy 2 receives nothing", [](const model_checker::Snapshot& at) {
    return at.view<toy::Toy::View>(2)->received == 0 ? "" : "toy 2 received it";
  });
  grading::model_check(model);
}

GRADED_TEST(Fails, ModelCheckNotWritten, 5, "a handler is not there yet") {
  grading::model_check(toy::toys({.on_do = [](toy::Toy&, int, toy::Context&) { YOUR_CODE_HERE; }}));
}

GRADED_TEST(Fails, CrashesWhileShrinking, 10, "a fault and a crash") {
  simulate({}, [](sim::World& world) {
    play_toys(world, {});
    run_nemesis(world, {.nodes = {1}, .timeout = 1s, .faults = {FaultKind::pause}});
    if (world.faults().empty()) std::raise(SIGSEGV);
    world.fail("there are no pauses", "there was a pause");
  });
}

[[noreturn]] void spin() {
  for (volatile bool goes_on = true; goes_on;) goes_on = true;
  std::abort();
}

GRADED_TEST(Hangs, Spins, 1, "a handler waits for what cannot happen") {
  simulate({}, [](sim::World& world) {
    play_toys(world, {.on_do = [](toy::Toy&, int, toy::Context&) { spin(); }});
  });
}

GRADED_TEST(Hangs, SpinsInALaterRun, 2, "a handler hangs in one run of many") {
  const toy::Toy::Script script = {.on_do = [](toy::Toy&, int number, toy::Context&) {
    if (number == 2) spin();
  }};
  simulate({.runs = 3}, [&](sim::World& world) {
    play_toys(world, script);
    const bool is_first = world.seed() == seed();
    world.input(1, toy::Protocol::Input(toy::Do{is_first ? 1 : 2})).run_for(1s);
  });
}

void wait_in_vain(sim::World& world) {
  play_toys(world, {});
  if (!world.run_until([] { return false; }, 1s)) fail("no reply has come" + cite("9d.1"));
}

GRADED_TEST(Harm, OnlyLate, 1, "every run misses a deadline" + cite("9d.1")) {
  simulate({.runs = 3}, wait_in_vain);
}

GRADED_TEST(Harm, LateAndThenWrong, 1, "the first run misses a deadline, and the next is wrong") {
  simulate({.runs = 3}, [](sim::World& world) {
    if (world.seed() == seed()) wait_in_vain(world);
    play_toys(world, {});
    fail("the reply is wrong" + cite("9d.1"));
  });
}

GRADED_TEST(Harm, LateInEveryScenario, 1, "no scenario does harm" + cite("9d.1")) {
  simulate({}, wait_in_vain);

  bool has_run = false;
  simulate({}, [&](sim::World& world) {
    play_toys(world, {});
    has_run = world.run_until([] { return false; }, 1s);
    fail("the second scenario is late as well" + cite("9d.1"));
  });
  EXPECT_TRUE(has_run) << "this check depends on a failed scenario" + cite("9d.1");
}

GRADED_TEST(Harm, WrongInALaterScenario, 1, "two scenarios are late, and the third is wrong") {
  simulate({}, wait_in_vain);
  simulate_untraced({}, wait_in_vain);
  simulate({}, [](sim::World& world) {
    play_toys(world, {});
    fail("the reply is wrong" + cite("9d.1"));
  });
}

GRADED_TEST(Harm, CrashesInALaterScenario, 1, "one scenario is late, and the next crashes") {
  simulate({}, wait_in_vain);
  simulate({}, [](sim::World& world) {
    play_toys(world, {.on_do = [](toy::Toy&, int, toy::Context&) { std::raise(SIGSEGV); }});
  });
}

GRADED_TEST(Hangs, IsOnlySlow, 1, "handlers return, but use up the test's time") {
  const rlimit seconds{.rlim_cur = 1, .rlim_max = 5};
  setrlimit(RLIMIT_CPU, &seconds);
  simulate({}, [](sim::World& world) {
    const auto work = [](toy::Toy&, int, toy::Context& ctx) {
      for (volatile int i = 0; i < 1'000'000;) i = i + 1;
      ctx.set_timer(toy::Tick{1}, 0s);
    };
    play_toys(world, {.on_do = work, .on_tick = work});
  });
}

GRADED_TEST(Hangs, Sleeps, 2, "a handler sleeps") {
  simulate({}, [](sim::World& world) {
    play_toys(world, {.on_do = [](toy::Toy&, int, toy::Context&) {
                std::this_thread::sleep_for(std::chrono::hours(1));
              }});
  });
}

GRADED_TEST(Hangs, InTheModelChecker, 2, "a handler hangs in the model checker") {
  grading::model_check(toy::toys({.on_do = [](toy::Toy&, int, toy::Context&) { spin(); }}));
}

GRADED_TEST(Restless, PassesFirst, 1, "a test before a livelock") {}

GRADED_TEST(Restless, NeverRests, 1, "a timer keeps resetting itself") {
  simulate({}, [](sim::World& world) {
    const auto reset = [](toy::Toy&, int, toy::Context& ctx) { ctx.set_timer(toy::Tick{1}, 0s); };
    play_toys(world, {.on_do = reset, .on_tick = reset});
  });
}

GRADED_TEST(Restless, PassesLater, 1, "a test after a livelock, which finishes sooner") {}

void send_to_a_stranger(sim::World& world) {
  play_toys(world, {.on_do = [](toy::Toy&, int, toy::Context& ctx) { ctx.send(9, toy::Say{}); }});
}

GRADED_TEST(Passes, SendsToAStranger, 1, "a graded solution may send to any node") {
  simulate({}, send_to_a_stranger);
}

GRADED_TEST(My, SendsToAStranger, 1, "a student's own test may not") {
  simulate({}, send_to_a_stranger);
}

GRADED_TEST(My, MissesAGoal, 1, "a search must reach its goals") {
  grading::model_check(toy::toys({}).goal("pigs fly", [](const auto&) { return false; }));
}

GRADED_TEST(My, SetsNoTimer, 1, "a pass names what it hasn't covered") {
  simulate({}, play_toys, toy::Toy::Script{toy::say_to_2});
}

}  // namespace

int main(int argc, char** argv) {
  const Stage stage{
      .number = 9,
      .name = "toys",
      .parts = {
          {.id = "9a", .title = "Good", .points = 10, .suites = {"Passes"}},
          {.id = "9b", .title = "Bad", .points = 90, .suites = {"Fails"}},
          {.id = "9c", .title = "Endless", .points = 8, .suites = {"Hangs"}, .challenge = true},
          {.id = "9d", .title = "Harmful", .points = 2, .suites = {"Harm"}, .safety = {"1"}},
          {.id = "9e", .title = "Her own", .points = 3, .suites = {"My"}},
          {.id = "9f", .title = "Restless", .points = 3, .suites = {"Restless"}}}};
  return grade(stage, argc, argv);
}
