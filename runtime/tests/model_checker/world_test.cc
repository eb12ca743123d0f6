#include <gtest/gtest.h>

#include <set>

#include "runtime/model_checker/explore.h"
#include "runtime/tests/toy.h"

namespace octet::model_checker {
namespace {

using namespace std::chrono_literals;
using toy::Toy;
using ToyContext = toy::Context;

TEST(SearchWorld, MessagesArriveInEveryOrderOrNever) {
  Model model = toy::toys({.on_do = [](Toy&, int, ToyContext& ctx) {
    ctx.send(2, toy::Say{1});
    ctx.send(2, toy::Say{2});
    ctx.send(9, toy::Say{3});  // node 9 is not in the model
  }});
  model.allows.unknown_nodes = true;
  EXPECT_EQ(toy::everything_received(model, 2), (std::set<int>{0, 1, 2, 12, 21}));
}

/// Toy 1 emits 1 and 2, and forwards the application's response to each output to toy 2.
Model toys_with_an_application() {
  Model model = toy::toys({.on_do = [](Toy&, int number, ToyContext& ctx) {
    // The application responds to output n with the input 10 + n.
    if (number > 10) {
      ctx.send(2, toy::Say{number - 10});
      return;
    }
    ctx.emit(toy::Emitted{1});
    ctx.emit(toy::Emitted{2});
  }});

  model.applications[1] = [](const Bytes& output) {
    toy::Protocol::Output emitted;
    decode(output, emitted);
    return std::vector<Bytes>{toy::input_of(10 + std::get<toy::Emitted>(emitted).number)};
  };
  return model;
}

TEST(SearchWorld, AnApplicationAnswersInEveryOrder) {
  const Model model = toys_with_an_application();
  EXPECT_EQ(toy::everything_received(model, 2), (std::set<int>{0, 1, 2, 12, 21}));
}

TEST(SearchWorld, ACrashDropsPendingApplicationResponses) {
  Model model = toys_with_an_application();
  model.max_crashes = 1;
  model.goal("told and never answered", [](const Snapshot& at) {
    return at.outputs<toy::Protocol::Output>(1).size() == 2 && at.is_up(1) &&
           at.view<Toy::View>(2)->received == 0 && at.messages().empty();
  });

  const Result result = explore(model);
  EXPECT_TRUE(result.exhausted());

  // Replaying a trace must also reproduce the application's responses.
  model.invariant("toy 2 receives nothing", [](const Snapshot& at) {
    const auto view = at.view<Toy::View>(2);
    return view == nullptr || view->received == 0 ? "" : "it received";
  });
  const Result broken = explore(model);
  ASSERT_FALSE(broken.ok());

  model.prefix = broken.trace;
  EXPECT_FALSE(explore(model, {.max_depth = 0}).ok());
  EXPECT_NE(broken.report().find("is asked for Do"), std::string::npos);
}

TEST(SearchWorld, TracksCopiesOfIdenticalMessages) {
  Model model = toy::toys({.on_do = [](Toy&, int, ToyContext& ctx) {
    for (int i = 0; i < 3; ++i) ctx.send(2, toy::Say{1});
  }});
  EXPECT_EQ(toy::everything_received(model, 2), (std::set<int>{0, 1, 11, 111}));

  // Two starts, one input and three deliveries, since the search doesn't branch on which of the
  // identical messages arrives first.
  EXPECT_EQ(explore(model).transitions, 2U + 1U + 3U);

  model.max_copies = 2;
  EXPECT_EQ(toy::everything_received(model, 2), (std::set<int>{0, 1, 11}));
}

TEST(SearchWorld, MessagesOfDifferentSendersAreNotEqual) {
  Model model = toy::toys({.on_do = toy::say_to_2});
  model.inputs.push_back({2, toy::input_of(1)});
  model.max_copies = 1;
  model.goal("both", [](const Snapshot& at) { return at.messages().size() == 2; });
  EXPECT_TRUE(explore(model).reached("both"));
}

TEST(SearchWorld, TheFactoryReceivesEachNodeId) {
  Model model = toy::toys({}, 0);
  model.make = [](NodeId id) { return make_node(Toy{.received = static_cast<int>(id.value)}); };
  EXPECT_EQ(toy::everything_received(model, 1), std::set<int>{1});
  EXPECT_EQ(toy::everything_received(model, 2), std::set<int>{2});
}

/// Toy 1 sends a message every 30 ms, polling the clock with a much shorter timer.
Model a_toy_that_looks_at_the_clock() {
  Model model =
      toy::toys({.on_do = [](Toy&, int, ToyContext& ctx) { ctx.set_timer(toy::Tick{1}, 1ms); },
                 .on_tick =
                     [](Toy& toy, int, ToyContext& ctx) {
                       ctx.set_timer(toy::Tick{1}, 1ms);
                       if (ctx.now() < Time(toy.received * 30ms + 30ms)) return;
                       ++toy.received;
                       ctx.send(2, toy::Say{1});
                     }});
  model.max_copies = 1;
  return model;
}

TEST(SearchWorld, ATimerFiresLaterWhenItsHandlerFindsItTooEarly) {
  Model model = a_toy_that_looks_at_the_clock();
  model.invariant("toy 2 hears little", [](const Snapshot& at) {
    const auto view = at.view<Toy::View>(2);
    return view == nullptr || view->received < 111 ? "" : "it received much";
  });

  const Result result = explore(model);
  ASSERT_FALSE(result.ok());
  EXPECT_NE(result.report().find("fires 40 ms later"), std::string::npos) << result.report();

  // Replay the counterexample.
  model.prefix = result.trace;
  EXPECT_EQ(explore(model, {.max_depth = 0}).violation.text, result.violation.text);
}

TEST(SearchWorld, TimersFireInAnyOrderAndOnce) {
  const Model model = toy::toys({.on_do = [](Toy&, int, ToyContext& ctx) {
    ctx.set_timer(toy::Tick{1}, 1s);
    ctx.set_timer(toy::Tick{2}, 2s);
    ctx.set_timer(toy::Tick{1}, 3s);  // replaces the first
  }});
  EXPECT_EQ(toy::everything_received(model, 1), (std::set<int>{0, 1, 2, 12, 21}));
}

TEST(SearchWorld, EveryChoiceIsTaken) {
  const Model model = toy::toys({.on_do = [](Toy& toy, int, ToyContext& ctx) {
    toy.received = 1 + static_cast<int>(ctx.choose(3));
    // The number of choose() calls depends on the first result.
    if (toy.received == 2) toy.received = 20 + static_cast<int>(ctx.choose(2));
  }});
  EXPECT_EQ(toy::everything_received(model, 1), (std::set<int>{0, 1, 20, 21, 3}));
}

/// The node alternates writes and outputs, and `seen` collects what survives each crash.
TEST(SearchWorld, ACrashFallsBetweenAnyTwoEffects) {
  Model model = toy::toys({.on_do = [](Toy&, int, ToyContext& ctx) {
    ctx.persist(toy::Note{1});
    ctx.emit(toy::Emitted{1});
    ctx.compact({toy::Note{2}, toy::Note{3}});
    ctx.set_timer(toy::Tick{1}, 1s);
    ctx.send(2, toy::Say{1});
  }});
  model.max_crashes = 1;

  std::set<std::string> seen;
  model.invariant("", [&](const Snapshot& at) {
    if (at.is_up(1)) return std::string();
    seen.insert(codec::to_json(at.records<toy::Protocol::Record>(1)) +
                std::to_string(at.outputs<toy::Protocol::Output>(1).size()) +
                (at.messages().empty() ? "" : " sent"));
    return std::string();
  });

  const Result result = explore(model);
  EXPECT_TRUE(result.exhausted());
  EXPECT_EQ(seen, (std::set<std::string>{
                      "[]0",
                      R"([{"Note":{"number":1}}]0)",
                      R"([{"Note":{"number":1}}]1)",
                      R"([{"Note":{"number":2}},{"Note":{"number":3}}]1)",
                      R"([{"Note":{"number":2}},{"Note":{"number":3}}]1 sent)",
                  }));
}

TEST(SearchWorld, ACompactReplacesTheRecordsOfOneOwner) {
  Model model = toy::toys({.on_do = [](Toy&, int, ToyContext& ctx) {
    ctx.persist(toy::Note{1});
    ctx.effects().push_back(
        Effects<toy::Protocol>::Persist{.record = toy::Mark{1}, .owner = "inner"});
    ctx.compact({toy::Note{2}});
  }});
  model.goal("replaced", [](const Snapshot& at) {
    return codec::to_json(at.records<toy::Protocol::Record>(1)) ==
           R"([{"Mark":{"number":1}},{"Note":{"number":2}}])";
  });
  EXPECT_TRUE(explore(model).reached("replaced"));
}

}  // namespace
}  // namespace octet::model_checker
