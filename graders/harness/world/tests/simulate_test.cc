#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>

#include "graders/harness/tests/evil_run.h"
#include "runtime/trace/json_lines.h"

namespace octet::grading {
namespace {

/// One run of all tests, with traces.
struct WholeRun {
  TemporaryFolder folder;
  std::string seed;
  std::map<std::string, nlohmann::json> tests;

  explicit WholeRun(std::string first_seed = "1") : seed(std::move(first_seed)) {
    EvilRun run({"--seed", seed, "--json", folder.file("json"), "--traces", folder.file(""),
                 "--keep-passing"});
    run.wait();
    tests = tests_in(folder.file("json"));
  }
  std::string trace_text(const std::string& test) const {
    return read_file(folder.file(test + ".seed" + seed + ".trace"));
  }
};

const WholeRun& whole() {
  static const WholeRun run;
  return run;
}

std::string output(const std::string& test) {
  return whole().tests.at(test)["output"];
}

trace::Trace trace_of(const std::string& test) {
  std::istringstream in(whole().trace_text(test));
  return trace::read_json_lines(in);
}

bool contains(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

TEST(Simulate, AMissedDeadlineNeitherCapsTheScoreNorHidesAViolation) {
  EXPECT_EQ(whole().tests.at("Harm.OnlyLate")["triggers_cap"], false);
  EXPECT_EQ(whole().tests.at("Harm.LateAndThenWrong")["triggers_cap"], true);
  EXPECT_TRUE(contains(output("Harm.LateAndThenWrong"), "the reply is wrong"));
}

TEST(Simulate, AMissedDeadlineHidesNoHarmInALaterScenario) {
  EXPECT_EQ(whole().tests.at("Harm.WrongInALaterScenario")["triggers_cap"], true);
  EXPECT_TRUE(contains(trace_of("Harm.WrongInALaterScenario").violation, "the reply is wrong"));
  EXPECT_FALSE(whole().tests.at("Harm.WrongInALaterScenario")["steps"].empty());

  EXPECT_EQ(whole().tests.at("Harm.CrashesInALaterScenario")["triggers_cap"], true);
  EXPECT_TRUE(contains(output("Harm.CrashesInALaterScenario"), "fails in its handler"));
}

TEST(Simulate, WithoutHarmTheFirstFailedScenarioIsReported) {
  const auto& result = whole().tests.at("Harm.LateInEveryScenario");
  EXPECT_EQ(result["triggers_cap"], false);
  ASSERT_EQ(result["messages"].size(), 1U);
  EXPECT_TRUE(contains(result["messages"][0], "no reply has come"));
}

TEST(Simulate, OnlyAFailureOfLivenessFollowsTheNodeThatIsStuck) {
  for (const char* words :
       {"sends Say to 2 (lost)", "node 2 ends with received 0", "node 2 has no timer running"}) {
    EXPECT_TRUE(contains(output("Fails.Waits"), words)) << output("Fails.Waits");
  }
  for (const char* test : {"Fails.RandomFaults", "Fails.Throws", "Fails.ModelCheck"}) {
    EXPECT_FALSE(contains(output(test), "running")) << output(test);
  }
}

TEST(Simulate, EachFailureIsNamed) {
  EXPECT_EQ(whole().tests.at("Passes.EveryFaultSchedule")["passed"], true);
  const std::vector<std::pair<std::string, std::string>> cases{
      {"Fails.RandomFaults", "entries on the backup, which has "},
      {"Fails.RandomFaults", " is enough"},
      {"Fails.Expectation", "it received nothing"},
      {"Fails.Expectation", "at graders/harness/world/tests/toy_grader.cc:"},
      {"Fails.Expectation", "nobody says a thing"},
      {"Fails.GivesUp", "nobody answered within 3 s"},
      {"Fails.Throws", "node 1 (Toy) threw in its handler of Do{\"number\":1}: index 9 of 3"},
      {"Fails.NotWritten", "not written yet: graders/harness/world/tests/toy_grader.cc:"},
      {"Fails.NotRepeatable", "the same events had different effects"},
      {"Fails.NotRepeatable", "--test Fails.NotRepeatable --seed 1 --sanitizer address"},
      {"Fails.Endless", "the nodes never come to rest: 1000 events in "},
      {"Fails.ModelCheck", "\"toy 2 receives nothing\" does not hold: toy 2 received it"},
      {"Fails.ModelCheck", "node 2 gets Say from 1 (fails here): number 1"},
      {"Fails.Untraced", "links are cut between {2} and {1}"},
      {"Fails.Untraced", "node 1's Tick fires: number 499"},
      {"Fails.ModelCheckNotWritten", "not written yet: graders/harness/world/tests/toy_grader.cc:"},
      {"Fails.Crashes", "killed by SIGSEGV"},
      {"Fails.Crashes", "in a handler of node 1, at 0.000000 s of the run with seed 1"},
      {"Fails.Crashes", "node 1 (Toy) fails in its handler of Do{\"number\":1}"},
      {"Fails.CrashesWhileShrinking", "there was a pause"},
      {"Fails.CrashesWhileShrinking", "then, in a shorter run: killed by SIGSEGV"}};

  for (const auto& [test, expected] : cases) {
    EXPECT_EQ(whole().tests.at(test)["passed"], false) << test;
    EXPECT_TRUE(contains(output(test), expected)) << expected << " is not in:\n" << output(test);
  }
  EXPECT_FALSE(contains(output("Fails.Expectation"), "a second reason"))
      << "only the first failed expectation should be reported";
}

TEST(Simulate, ResultsAndTraceHaveTheViolationAsData) {
  const auto violation = whole().tests.at("Fails.Expectation")["violation"];
  EXPECT_EQ(violation["rule"], "9a.1");
  EXPECT_EQ(violation["nodes"].dump(), "[2]");
  EXPECT_EQ(violation["values"].dump(), R"(["x"])");
  EXPECT_EQ(trace_of("Fails.Expectation").violation.mentions, (Mentions{{2}, {"x"}}));
  EXPECT_EQ(whole().tests.at("Fails.RandomFaults")["violation"]["property"],
            "what is counted is stored");
}

TEST(Simulate, AFailureComesWithTheTraceOfItsSmallestRun) {
  const trace::Trace trace = trace_of("Fails.RandomFaults");
  EXPECT_EQ(trace.title, "Fails.RandomFaults");
  EXPECT_EQ(trace.replay, "./lab replay 9 Fails.RandomFaults --seed 1");
  EXPECT_TRUE(contains(output("Fails.RandomFaults"), trace.violation)) << trace.violation;
  EXPECT_LE(trace.plan.size(), 3U);
  EXPECT_EQ(trace.events.at(trace.witnesses.at(0) - 1).kind, trace::Event::Kind::start);
  const std::string file = whole().tests.at("Fails.RandomFaults")["trace_file"];
  EXPECT_TRUE(std::filesystem::exists(file)) << file;
}

TEST(Simulate, ASearchLeavesItsShortestRun) {
  const trace::Trace trace = trace_of("Fails.ModelCheck");
  EXPECT_EQ(trace.world, "search");
  EXPECT_EQ(trace.replay, "./lab replay 9 Fails.ModelCheck --seed 1");
  EXPECT_FALSE(trace.witnesses.empty());
}

TEST(Simulate, APassingTestLeavesItsFirstRun) {
  const trace::Trace trace = trace_of("Passes.EveryFaultSchedule");
  EXPECT_EQ(trace.violation, "");
  EXPECT_GT(trace.events.size(), 100U);
}

TEST(Simulate, OnlyTheSelfTestDemandsCoverageMarks) {
  const std::string test = "Passes.EveryFaultSchedule";
  EXPECT_EQ(whole().tests.at(test)["passed"], true);

  const TemporaryFolder folder;
  EvilRun({"--test", test, "--coverage", "--json", folder.file("json")}).wait();
  const auto result = tests_in(folder.file("json")).at(test);
  EXPECT_EQ(result["passed"], false);
  EXPECT_TRUE(contains(result["output"], "coverage mark: the backup overtakes the primary"));
  EXPECT_FALSE(contains(result["output"], "coverage mark: a run ends"));
}

TEST(Simulate, OnlyAStudentsOwnTestIsStrict) {
  EXPECT_EQ(whole().tests.at("Passes.SendsToAStranger")["passed"], true);
  EXPECT_TRUE(output("My.SendsToAStranger").contains("to node 9, which the test never adds"));
  EXPECT_TRUE(output("My.MissesAGoal").contains("no state reaches \"pigs fly\""));

  EvilRun run({"--test", "My.SetsNoTimer"});
  EXPECT_EQ(run.wait(), 0);
  EXPECT_TRUE(run.out().contains("My.SetsNoTimer: never handled: timer Tick")) << run.out();
}

TEST(Simulate, TwoHangsPostponeTheRestOfAPart) {
  EvilRun run({"--part", "9c", "--jobs", "1", "--explain-first-step"});
  EXPECT_EQ(run.wait(), 1);
  EXPECT_TRUE(run.out().contains("3 tests won't run while Hangs.SpinsInALaterRun loops"))
      << run.out();
}

TEST(Simulate, ALivelockPostponesTheSameTestsWithAnyNumberOfJobs) {
  for (const char* const jobs : {"1", "4"}) {
    EvilRun run({"--part", "9f", "--jobs", jobs, "--explain-first-step"});
    EXPECT_EQ(run.wait(), 1);
    EXPECT_TRUE(run.out().contains("1 test won't run while Restless.NeverRests loops"))
        << run.out();
    EXPECT_TRUE(run.out().contains("score: 1/3")) << run.out();
  }

  EXPECT_EQ(whole().tests.at("Restless.PassesLater")["passed"], true);
}

TEST(Simulate, AHandlerThatHangsIsNamed) {
  const std::string hung_function = "one call of a handler used 2 seconds of CPU time";
  const std::vector<std::pair<std::string, std::string>> cases{
      {"Hangs.Spins", hung_function},
      {"Hangs.Spins", "node 1 (Toy) fails in its handler of Do{\"number\":1}"},
      {"Hangs.Spins", "in a handler of node 1, at 0.000000 s of the run with seed 1"},
      {"Hangs.SpinsInALaterRun", hung_function},
      {"Hangs.SpinsInALaterRun", "fails in its handler of Do{\"number\":2}"},
      {"Hangs.Sleeps", "handlers slept: a handler must not wait"},
      {"Hangs.InTheModelChecker", hung_function},
      {"Hangs.InTheModelChecker", "in a handler of node 1, in the model checker"},
      {"Hangs.InTheModelChecker", "Toy of node 1 does not return from Do{\"number\":1}"}};
  for (const auto& [test, expected] : cases) {
    EXPECT_EQ(whole().tests.at(test)["passed"], false) << test;
    EXPECT_TRUE(contains(output(test), expected)) << expected << " is not in:\n" << output(test);
  }
}

TEST(Simulate, NoHandlerIsBlamedForATestThatIsOnlySlow) {
  const std::string text = output("Hangs.IsOnlySlow");
  EXPECT_TRUE(contains(text, "of CPU time, although your handlers return")) << text;
  EXPECT_FALSE(contains(text, "node 1") || contains(text, "toy_grader.cc")) << text;
}

std::string steps(const std::string& test) {
  std::string text;
  for (const std::string line : whole().tests.at(test)["steps"]) text += line + '\n';
  return text;
}

TEST(Simulate, AHandlerThatThrowsCrashesOrHangsIsTheOneThatFails) {
  for (const std::string test :
       {"Fails.Throws", "Fails.Crashes", "Hangs.Spins", "Hangs.SpinsInALaterRun"}) {
    EXPECT_TRUE(contains(steps(test), "node 1 gets input Do (fails here)")) << steps(test);
    EXPECT_TRUE(contains(steps(test), "before that, it had received 0")) << steps(test);
    EXPECT_EQ(trace_of(test).title, test);
  }
  EXPECT_NE(steps("Fails.CrashesWhileShrinking"), "");
}

TEST(Simulate, NothingHappensAfterAFailedExpectation) {
  EXPECT_TRUE(contains(steps("Fails.Expectation"), "nobody says a thing"));
  EXPECT_FALSE(contains(steps("Fails.Expectation"), "this is after the end"));
}

TEST(Simulate, TheCounterexampleShowsWhatACrashedHandlerStillDid) {
  const std::string text = steps("Fails.RandomFaults");
  const std::size_t effect = text.find("sends Copied to 1\n");
  ASSERT_NE(effect, text.npos) << text;

  const std::size_t next_line = text.find('\n', effect) + 1;
  EXPECT_LT(text.find("node 2 crashes", next_line), text.find('\n', next_line)) << text;
}

std::string report_of_only(const std::string& test) {
  const TemporaryFolder folder;
  EvilRun run({"--test", test, "--traces", folder.file("")});
  run.wait();
  return run.out();
}

TEST(Simulate, OnlyTheFailureThatIsShownHasItsScheduleShrunk) {
  const std::string report = report_of_only("Fails.Shrinkable");
  EXPECT_TRUE(contains(report, "4 steps are enough")) << report;
  EXPECT_EQ(trace_of("Fails.Shrinkable").world, "simulator");
}

TEST(Simulate, ACrashInAPlaybackLeavesTheOriginalFailure) {
  const std::string report = report_of_only("Fails.CrashesInAPlayback");
  EXPECT_TRUE(contains(report, "it got 9") && contains(report, "./lab view")) << report;
  EXPECT_FALSE(contains(report, "SIGABRT") || contains(report, "steps are enough")) << report;
}

TEST(Simulate, EachSeedHasATraceOfItsOwn) {
  TemporaryFolder folder;
  for (const std::string first : {"5", "1"}) {
    EvilRun run({"--test", "Fails.Throws", "--seed", first, "--seeds", "2", "--jobs", "2",
                 "--traces", folder.file("")});
    run.wait();

    const std::string file = "Fails.Throws.seed" + first + ".trace";
    EXPECT_TRUE(contains(run.out(), "look: ./lab view ") && contains(run.out(), file + "\n"))
        << run.out();
    EXPECT_TRUE(contains(run.out(), "replay: ./lab replay 9 Fails.Throws --seed " + first));
    EXPECT_TRUE(contains(read_file(folder.file(file)), "--seed " + first + "\""));
  }
  EXPECT_FALSE(std::filesystem::exists(folder.file("Fails.Throws.seed5.trace")))
      << "the previous run's trace should have been deleted";
}

TEST(Simulate, TheSeedDeterminesTheTrace) {
  const WholeRun again;
  const WholeRun other("2");
  for (const std::string test :
       {"Passes.EveryFaultSchedule", "Fails.RandomFaults", "Fails.Expectation"}) {
    EXPECT_EQ(whole().trace_text(test), again.trace_text(test)) << test;
    EXPECT_NE(whole().trace_text(test), other.trace_text(test)) << test;
  }
}

}  // namespace
}  // namespace octet::grading
