#include "runtime/minimize/schedule.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "runtime/tests/toy.h"

namespace octet::sim::schedule_test {
namespace {

using namespace std::chrono_literals;
using toy::Toy;
using Input = toy::Protocol::Input;
using Kind = trace::Event::Kind;

/// Gives toy 1 the inputs 1 to 9, one per second. The run fails once a toy emits 7.
Experiment counting(const Toy::Script& script) {
  return {.seed = 1, .play = [=](World& world) {
            toy::add_toys(world, script);
            world.allow_playback<Input>(
                {}, [&](NodeId id, const Input& input) { world.input(id, input); });
            for (const NodeId id : world.ids()) {
              world.listen<toy::Protocol::Output>(id, [&](const toy::Protocol::Output& output) {
                if (std::get<toy::Emitted>(output).number == 7) world.fail("no 7", "a toy emits 7");
              });
            }

            for (int i = 1; i <= 9; ++i) {
              world.run_for(1s);
              world.input(1, Input(toy::Do{i}));
            }
          }};
}

void emit(Toy&, int number, toy::Context& ctx) {
  ctx.emit(toy::Emitted{number});
}

void emit_and_reply(Toy& toy, int number, toy::Context& ctx) {
  emit(toy, number, ctx);
  if (number > 0) ctx.send(1, toy::Say{0});
}

trace::Trace shrunk(const Experiment& experiment) {
  const auto fails = [](const PlaybackResult& run) { return !run.failure.empty(); };
  constexpr int max_runs = 10'000;  // far more than these small schedules need
  const Schedule recorded = record_schedule(experiment, {});
  return traced_playback(experiment, shrink_schedule(experiment, recorded, fails, max_runs));
}

auto count(const trace::Trace& trace, Kind kind) {
  return std::ranges::count(trace.events, kind, &trace::Event::kind);
}

TEST(Schedule, ShrinksToTheStepsThatTheFailureNeeds) {
  const trace::Trace trace = shrunk(counting({toy::say_to_2, emit_and_reply}));
  EXPECT_EQ(trace.violation, "a toy emits 7");
  EXPECT_EQ(count(trace, Kind::input), 1);
  EXPECT_EQ(count(trace, Kind::deliver), 1);
}

TEST(Schedule, TheWitnessIsTheWrongOutputRatherThanTheLastEffect) {
  const trace::Trace trace = shrunk(counting({toy::say_to_2, emit_and_reply}));
  EXPECT_EQ(trace.events.back().kind, Kind::send);
  EXPECT_EQ(trace.events.at(trace.witnesses.at(0) - 1).kind, Kind::emit);
}

TEST(Schedule, MarksAMessageThatNeverArrivesAsLost) {
  const auto say_twice = [](Toy&, int number, toy::Context& ctx) {
    for (const int each : {0, number}) ctx.send(2, toy::Say{each});
  };
  EXPECT_EQ(count(shrunk(counting({say_twice, emit_and_reply})), Kind::lose), 1);
}

TEST(Schedule, NeverDeliversAMessageThatWasNotSent) {
  const Experiment experiment = counting({toy::say_to_2, emit});
  Schedule schedule = record_schedule(experiment, {});
  std::erase_if(schedule, [](const Step& step) { return step.kind == Step::Kind::input; });
  EXPECT_EQ(schedule.size(), 7U) << "the deliveries of 1 to 7 should remain";
  EXPECT_TRUE(play_back(experiment, schedule).steps.empty());
}

TEST(Schedule, NeverFiresATimerEarly) {
  const auto wait = [](Toy&, int number, toy::Context& ctx) {
    ctx.set_timer(toy::Tick{number}, 500ms);
  };
  EXPECT_EQ(shrunk(counting({.on_do = wait, .on_tick = emit})).end, 500ms);
}

TEST(Schedule, ACrashLosesTheSameWritesAsInTheRecording) {
  const auto write = [](Toy& toy, int number, toy::Context& ctx) {
    for (int i = 1; i <= 5 && number == 1; ++i) ctx.persist(toy::Note{i});
    if (number == 2) throw std::runtime_error(std::to_string(toy.restored));
  };

  // Toy 1 crashes just after input 1, while its five writes are pending.
  const Plan crash = {{faults::Crash{1}, 1s + 1us, 1500ms}};
  for (Experiment experiment = counting({write}); experiment.seed <= 10; ++experiment.seed) {
    const PlaybackResult run = play_back(experiment, record_schedule(experiment, crash));
    EXPECT_EQ(std::string(run.failure.text), std::string(traced(experiment, crash).violation));
  }
}

}  // namespace
}  // namespace octet::sim::schedule_test
