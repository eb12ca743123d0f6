#include "tools/student/play/live.h"

#include <gtest/gtest.h>

#include "runtime/model_checker/explore.h"
#include "tools/student/play/tests/greeters.h"

namespace octet::play {
namespace {

using Json = nlohmann::json;

Json after(const std::vector<std::string>& moves) {
  return Json::parse(in_child(1, [&](const Death& death) {
    const model_checker::Model model = greeters();
    LiveGame game(model, death);
    for (const std::string& move : moves) {
      if (!game.play(move)) break;
    }
    return game.table().dump();
  }));
}

bool has(const Json& value, const std::string& text) {
  return value.dump().find(text) != std::string::npos;
}

TEST(Live, AnIdleTimerFiresUntilSomethingHappens) {
  const Json table = after({"fire.1.Tick", "wait.100"});
  EXPECT_TRUE(has(table["entries"], "5 times"));
  EXPECT_EQ(table["now_ms"], 150);
}

TEST(Live, ARunConsistsOfMovesThatCanBeReplayed) {
  const Json table = after({"run.1000"});
  EXPECT_EQ(table["moves"].front(), "10:fire.1.Tick");
  EXPECT_EQ(table["moves"].back(), "120:deliver.1.2.Hello");
  EXPECT_EQ(table["verdict"], "three greetings");
  EXPECT_EQ(after(table["moves"].get<std::vector<std::string>>()), table);
}

TEST(Live, ARewoundGameContinuesLikeANewOne) {
  const model_checker::Model model = greeters();
  LiveGame game(model);
  for (const char* const move : {"fire.1.Tick", "isolate.2", "run.200"}) game.play(move);
  game.table();

  EXPECT_EQ(game.rewind_to({"fire.1.Tick", "run.1000"}), 1);
  game.play("run.1000");

  const Json supplement = game.table();
  const Json fresh = after({"fire.1.Tick", "run.1000"});
  for (const char* const field : {"moves", "times", "verdict"})
    EXPECT_EQ(supplement[field], fresh[field]);
  EXPECT_EQ(supplement["hosts"].size(), supplement["moves"].size() - 1);
}

TEST(Live, AnIsolatedNodeLosesMessagesUntilItIsReconnected) {
  const Json moves = after({"isolate.2", "run.100", "reconnect.2", "run.120"})["moves"];
  EXPECT_TRUE(has(moves, "70:lose.1.2.Hello"));
  EXPECT_TRUE(has(moves, "70:lose.2.1.Hello"));
  EXPECT_TRUE(has(moves, "120:deliver.1.2.Hello"));
}

TEST(Live, APausedOrCrashedNodeTakesNoSteps) {
  for (const char* const fault : {"pause.1", "crash.1"}) {
    const Json moves = after({fault, "run.100"})["moves"];
    EXPECT_TRUE(has(moves, "70:lose.2.1.Hello"));
    EXPECT_FALSE(has(moves, "fire.1"));
  }
}

TEST(Live, EndsAtAnImpossibleMoveOrABrokenInvariant) {
  const std::string hello = "deliver.1.2.Hello";
  EXPECT_EQ(after({"fire.1.Tick", hello + ".2", hello, hello, "wait.100"})["moves"].size(), 3);
  const Json table = after({"fire.1.Tick", "duplicate.1.2.Hello", hello, hello, hello, "wait.100"});
  EXPECT_EQ(table["moves"].size(), 5);
  EXPECT_EQ(table["verdict"], "three greetings");
  EXPECT_TRUE(has(table["entries"], "greeting 3"));
}

TEST(Live, ANodeCrashesBetweenTwoEffects) {
  const Json table = after({"fire.1.Tick!2", "deliver.1.2.Hello", "deliver.1.2.Hello"});
  EXPECT_EQ(table["moves"].size(), 2);
  EXPECT_TRUE(has(table["entries"], "before it sends Hello"));
}

TEST(Live, KeepsTheMovesWhenAHandlerEndsTheProcess) {
  const Json aborted = after({"fire.1.Tick", "input.1.Abort"});
  EXPECT_EQ(aborted["moves"].size(), 2);
  EXPECT_TRUE(has(aborted["verdict"], "does not return from Abort"));
  EXPECT_TRUE(has(aborted["verdict"], "SIGABRT"));
  EXPECT_TRUE(has(aborted["entries"], "it must crash"));
  EXPECT_TRUE(has(after({"input.2.Loop"})["verdict"], "endless loop"));
}

TEST(Live, StopsCheckingInvariantsAfterAPrune) {
  model_checker::Model model = greeters();
  model.prune("a greeting",
              [](const model_checker::Snapshot& at) { return !at.messages().empty(); });

  LiveGame game(model);
  for (const char* const move : {"fire.1.Tick", "fire.1.Tick"}) game.play(move);
  for (int i = 0; i < 4; ++i) EXPECT_TRUE(game.play("deliver.1.2.Hello"));

  EXPECT_EQ(game.table()["pruned_by"], "a greeting");
}

TEST(Live, RepeatsACounterexample) {
  const model_checker::Result result = explore(greeters());
  const std::vector<std::string> moves = opening_of(greeters(), result.trace).moves;
  const Json table = after(moves);
  EXPECT_EQ(table["moves"], moves);
  EXPECT_EQ(table["verdict"], "three greetings");
}

TEST(Live, DoesNotPruneThePrefixOfACounterexample) {
  model_checker::Model model = greeters();
  const std::vector<model_checker::Event> trace = explore(model).trace;
  model.prefix.assign(trace.begin(), trace.end() - 1);
  model.prune("silence", [](const model_checker::Snapshot& at) { return at.messages().empty(); });

  const Opening opening = opening_of(model, explore(model).trace);
  LiveGame game(model, /*death=*/{}, opening);
  for (const std::string& move : opening.moves) EXPECT_TRUE(game.play(move));

  EXPECT_EQ(game.verdict(), "three greetings");
}

}  // namespace
}  // namespace octet::play
