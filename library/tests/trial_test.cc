#include <gtest/gtest-spi.h>

#include "nodes.h"

namespace octet::library_test {
namespace {

using namespace std::chrono_literals;
using sim::World;

Verdict run(const grading::Scenario& play, const grading::Trial& trial = {},
            std::source_location site = std::source_location::current()) {
  return grading::simulate(trial, play, site);
}

int sum_in(const World& world) {
  return world.view<Counter::View>(1).sum;
}

void add_small_counter(World& world, const Counter::Config& config = {}) {
  world.add(1, counter(config));
  world.always("the sum is small", [&world]() -> Violation {
    return world.is_up(1) && sum_in(world) >= 3 ? "it is large" : "";
  });
}

TEST(Invariants, SeeEveryInput) {
  EXPECT_TRUE(fails_with(run([](World& world) {
                           add_small_counter(world);
                           world.input(1, Add{5}).input(1, Reset{});
                         }),
                         "it is large"));
}

TEST(Invariants, SeeEveryRestart) {
  EXPECT_TRUE(fails_with(run([](World& world) {
                           add_small_counter(world, {.bonus_of_restart = 5});
                           world.input(1, Add{1}).run_for(1s).crash(1).restart(1);
                         }),
                         "it is large"));
}

TEST(Invariants, SeeTheInitialState) {
  EXPECT_TRUE(fails_with(run([](World& world) {
                           world.always("nothing exists", [&world]() -> Violation {
                             return world.is_up(1) ? "it does" : "";
                           });
                           world.add(1, counter()).run_for(1s);
                         }),
                         "it does"));
}

TEST(Invariants, MustRun) {
  EXPECT_TRUE(fails_with(run([](World& world) { add_small_counter(world); }), "is never checked"));
}

TEST(Invariants, CountInAWorldOfTheTestsOwn) {
  const auto overlook = [] {
    World world(1);
    add_small_counter(world);
    world.input(1, Add{5});
  };
  EXPECT_NONFATAL_FAILURE(overlook(), "it is large");

  World world(1);
  add_small_counter(world);
  EXPECT_EQ(world.input(1, Add{5}).failure(), "it is large");
}

TEST(Inputs, ArriveAsTheyWereMeant) {
  EXPECT_TRUE(run([](World& world) {
    world.add(1, counter());
    world.input(1, Add{1}).input(1, Counter::Protocol::Input(Add{2}));
    world.input(1, std::variant<Reset, Add>(Add{4}));
    EXPECT_EQ(sum_in(world), 7);
  }));
}

TEST(Inputs, OfAnotherTypeFail) {
  EXPECT_TRUE(fails_with(run([](World& world) { world.add(1, counter()).input(1, 42); }),
                         "of type int, but it takes Add, Reset, Tell"));
  EXPECT_TRUE(
      fails_with(run([](World& world) { world.add(1, counter()).input_bytes(1, encode(Add{7})); }),
                 "can't decode an input"));
}

TEST(Outputs, OfAnotherTypeFail) {
  EXPECT_TRUE(fails_with(run([](World& world) { world.add(1, counter()).outputs<Sum>(1); }),
                         "are read as Sum"));
  EXPECT_TRUE(
      fails_with(run([](World& world) { world.add(1, counter()).outputs<std::variant<Ping>>(1); }),
                 "are read as variant<Ping>"));
}

TEST(Messages, NeedAReceiver) {
  const auto play = [](World& world) { world.add(1, counter()).input(1, Tell{9}).run_for(1s); };
  EXPECT_TRUE(fails_with(run(play), "to node 9, which the test never adds"));
  EXPECT_TRUE(run(play, {.options = {.allows = {.unknown_nodes = true}}}));
}

TEST(Messages, ReachANodeThatIsAddedNext) {
  EXPECT_TRUE(run([](World& world) {
    world.add(1, counter({.greets = 2})).add(2, counter()).run_for(1s);
    EXPECT_EQ(world.view<Counter::View>(2).pings, 1);
  }));
}

TEST(Messages, AreLostBeforeANodeJoins) {
  EXPECT_TRUE(run([](World& world) {
    world.add(1, counter({.greets = 2})).run_for(1s).add(2, counter()).run_for(1s);
    EXPECT_EQ(world.view<Counter::View>(2).pings, 0);
  }));
}

TEST(Messages, KeepTheirType) {
  EXPECT_TRUE(fails_with(run([](World& world) {
                           world.add(1, counter()).add(2, [] { return make_node(Stranger()); });
                           world.input(1, Tell{2}).run_for(1s);
                         }),
                         "sends Ping to node 2 (Stranger), which would read it as its own Pong"));
}

TEST(Filters, SeeTypedMessages) {
  EXPECT_TRUE(run([](World& world) {
    world.add(1, counter()).add(2, counter());
    world.drop(messages<Pong>()).drop(messages<Ping>([](const Ping& ping) {
      return ping.number == 1;
    }));
    for (int i = 0; i < 3; ++i) world.input(1, Tell{2}).input(1, Add{1}).run_for(1s);
    EXPECT_EQ(world.view<Counter::View>(2).pings, 2);
  }));
}

TEST(Trials, NeedARun) {
  EXPECT_TRUE(fails_with(run([](World&) {}, {.runs = 0}), "no runs"));
}

TEST(Trials, MustBeRepeatable) {
  const auto play = [](World& world) {
    world.add(1, counter({.is_random = true})).input(1, Add{});
  };
  EXPECT_TRUE(fails_with(run(play), "two runs with the same seed differ"));
  EXPECT_TRUE(run(play, {.options = {.allows = {.nondeterminism = true}}}));
}

TEST(Trials, KeepTheirLimitOnEvents) {
  const auto play = [](World& world) {
    world.add(1, counter({.is_restless = true})).run_for(1100ms);
  };
  EXPECT_TRUE(fails_with(run(play, {.options = {.disk_latency = 1ms}}), "1000000 events"));
}

TEST(Trials, MustReachTheirGoalsInSomeRun) {
  const auto with_goal = [](int sum) {
    return [sum](World& world) {
      world.add(1, counter()).sometimes("the sum is right", [&world, sum] {
        return sum_in(world) == sum;
      });
      world.input(1, Add{static_cast<int>(world.seed() % 4)});
    };
  };
  EXPECT_TRUE(run(with_goal(3), {.runs = 50}));
  EXPECT_TRUE(fails_with(run(with_goal(4), {.runs = 50}), "no run reaches \"the sum is right\""));
}

TEST(Trials, NameWhatNoRunHasHandled) {
  const Verdict verdict =
      run([](World& world) { world.add(1, counter()).input(1, Tell{1}).run_for(1s); });
  EXPECT_TRUE(verdict.report().text.contains("never handled: message Pong, timer Tick\n"))
      << verdict.report().text;
}

TEST(Trials, EndARunAtAFailedExpectation) {
  int line = 0;
  const Verdict verdict = run([&line](World& world) {
    world.add(1, counter());
    line = __LINE__ + 1;
    EXPECT_EQ(sum_in(world), 1) << describe("node {} counts", NodeId(1));
  });
  EXPECT_TRUE(fails_with(verdict, "node 1 counts"));
  EXPECT_TRUE(verdict.report().location.ends_with(":" + std::to_string(line)));
}

TEST(Trials, FailTheTestIfNobodyLooks) {
  EXPECT_NONFATAL_FAILURE(run([](World&) { grading::fail("on purpose"); }), "on purpose");
}

TEST(Setup, MistakesGetASentence) {
  const auto after_adding = [](const grading::Scenario& mistake) {
    return run([&](World& world) { mistake(world.add(1, counter())); });
  };

  EXPECT_TRUE(fails_with(after_adding([](World& world) { world.input(2, Add{}); }), "no node 2"));
  EXPECT_TRUE(fails_with(after_adding([](World& world) { world.isolate(2); }), "no node 2"));
  EXPECT_TRUE(
      fails_with(after_adding([](World& world) { world.partition({{1}, {2}}); }), "no node 2"));
  EXPECT_TRUE(
      fails_with(after_adding([](World& world) { world.add(1, counter()); }), "added twice"));
  EXPECT_TRUE(fails_with(after_adding([](World& world) { world.view<int>(1); }), "another type"));
  EXPECT_TRUE(fails_with(after_adding([](World& world) { sum_in(world.crash(1)); }), "is down"));
  EXPECT_TRUE(
      fails_with(after_adding([](World& world) { grading::run_nemesis(world, {.nodes = {1, 2}}); }),
                 "no node 2"));
  EXPECT_TRUE(
      fails_with(after_adding([](World& world) { grading::run_nemesis(world, {.timeout = 0s}); }),
                 "positive .timeout"));
  EXPECT_TRUE(
      fails_with(run([](World&) {}, {.options = {.network = {.min_latency = 1s}}}), "max_latency"));
}

}  // namespace
}  // namespace octet::library_test
