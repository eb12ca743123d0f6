#include "graders/harness/results/scorecard.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace octet::grading {
namespace {

/// A part whose weights add up to its points.
Part part_of(std::string id, std::string title, int points, const std::string& suite,
             bool challenge = false) {
  return {.id = id,
          .title = title,
          .points = points,
          .suites = {suite},
          .challenge = challenge,
          .weights = {{suite + ".First", points}}};
}

Stage small_stage() {
  return {7, "demo", {part_of("7a", "First", 40, "A")}};
}

/// The scorecard of a failed challenge, with or without a core test that passed.
std::string scorecard_of_a_challenge(bool with_core) {
  const Stage stage{
      7,
      "demo",
      {part_of("7a", "Core", 40, "A"), part_of("7b", "More", 5, "B", /*challenge=*/true)}};
  std::vector<TestResult> results(2);
  results[0].registered = {{"A", "First", 40, {"claim"}}, &stage.parts[0], 1};
  results[0].outcome.passed = true;
  results[1].registered = {{"B", "Second", 5, {"harder claim"}}, &stage.parts[1], 1};
  if (!with_core) results.erase(results.begin());
  return scorecard({&stage, {}, results}, {});
}

TEST(Scorecard, ChallengeFailuresAreShownOnlyOnRequest) {
  const std::string asked = scorecard_of_a_challenge(/*with_core=*/false);
  EXPECT_NE(asked.find("harder claim"), std::string::npos) << asked;
  EXPECT_NE(asked.find("score: 0/5 bonus"), std::string::npos) << asked;
  EXPECT_EQ(asked.find("to see the failed challenge"), std::string::npos) << asked;

  const std::string beside = scorecard_of_a_challenge(/*with_core=*/true);
  EXPECT_EQ(beside.find("harder claim"), std::string::npos) << beside;
  EXPECT_NE(beside.find("score: 40/40"), std::string::npos) << beside;
  EXPECT_NE(beside.find("to see the failed challenge: ./lab grade 7b\n"), std::string::npos)
      << beside;
}

/// The scorecard of a failure that the model checker has found.
std::string scorecard_for(const GradedCode& solution, const std::string& missing_code = "") {
  const Stage stage = small_stage();
  const TestResult result{.registered = {{"A", "First", 40, {"claim"}}, &stage.parts[0], 1},
                          .seed = 3,
                          .outcome = {.messages = {"wrong"},
                                      .trace_file = "a.trace",
                                      .can_be_played = true,
                                      .missing_code = missing_code}};
  return scorecard({&stage, solution, {result}}, {});
}

TEST(Scorecard, CommandsKeepTheEarlierReferences) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring,
                      "    replay: ./lab replay 7 A.First --seed 3 --on-reference\n"
                      "    play: ./lab play 7a A.First --on-reference\n"
                      "    again: ./lab grade 7 --test A.First --seed 3 --on-reference --sealed\n",
                      scorecard_for({.on_reference = true, .is_sealed = true}));
}

TEST(Scorecard, AReplayKeepsTheSanitizer) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring,
                      "replay 7 A.First --seed 3 --reference --sanitizer address\n",
                      scorecard_for({.kind = GradedCode::Kind::reference, .sanitizer = "address"}));
}

TEST(Scorecard, NoCommandRunsTheStarterInPlaceOfASubmission) {
  EXPECT_PRED_FORMAT2(
      testing::IsSubstring,
      "a.trace\n    again: ./lab grade 7 --test A.First --seed 3 --submission 'ann'\n",
      scorecard_for({.kind = GradedCode::Kind::submission, .source = "'ann'"}));
}

TEST(Scorecard, MissingCodeOfAnEarlierStageSuggestsOurs) {
  const std::string text = scorecard_for({}, "stage4-raft/starter/a.cc:3");
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "Nothing is written", text);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "stage4-raft/starter/a.cc:3", text);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "./lab grade 7a --on-reference\n", text);
}

TEST(Scorecard, OnlyAnUntouchedStarterHasNothingWritten) {
  const std::string missing = "stage7-demo/starter/a.cc:3";
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "Nothing is written", scorecard_for({}, missing));
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "Nothing is written",
                      scorecard_for({.is_begun = true}, missing));
}

/// The scorecard of a part with these outcomes, whose tests are T1, T2 and so on.
std::string scorecard_of(const std::vector<Outcome>& outcomes) {
  const Stage stage = small_stage();
  std::vector<TestResult> results;
  for (const Outcome& outcome : outcomes) {
    TestResult& result = results.emplace_back();
    result.registered = {
        {"A", "T" + std::to_string(results.size()), 1, {"claim"}}, &stage.parts[0], 1};
    result.outcome = outcome;
  }
  return scorecard({&stage, {}, results}, {});
}

TEST(Scorecard, FullMarksWithOneSeedAskForMore) {
  const Stage stage = small_stage();
  TestResult result;
  result.registered = {{"A", "First", 40, {"claim"}}, &stage.parts[0], 1};
  result.seeds_run = 1;
  const auto asks = [&](const GradedCode& solution) {
    return scorecard({&stage, solution, {result}}, {}).find("add --seeds 20") != std::string::npos;
  };

  EXPECT_FALSE(asks({})) << "more seeds should not be suggested after a failure";

  result.outcome.passed = true;
  EXPECT_TRUE(asks({}));
  EXPECT_FALSE(asks({GradedCode::Kind::reference}));

  result.seeds_run = 20;
  EXPECT_FALSE(asks({}));
}

TEST(Scorecard, TheShortestRunComesFirst) {
  const std::string text = scorecard_of({{.events = 900}, {}, {.events = 7}, {.events = 80}});
  std::string order;
  for (std::size_t at = 0; (at = text.find("FAILED A.T", at)) != std::string::npos; ++at) {
    order += text[at + 10];
  }
  EXPECT_EQ(order, "3241") << "T2 has no simulated run, so it should stay in second place";
}

TEST(Scorecard, OneBlockReportsAFunctionThatHangsEverywhere) {
  const std::string text =
      scorecard_of({{.hung_function = "f()"}, {.hung_function = "g()"}, {.hung_function = "f()"}});
  EXPECT_NE(text.find("    similar failures: A.T3\n"), std::string::npos) << text;
  EXPECT_NE(text.find("FAILED A.T2"), std::string::npos) << text;
  EXPECT_EQ(text.find("FAILED A.T3"), std::string::npos) << text;
}

Outcome breaking(const std::string& rule, std::uint64_t events) {
  Outcome outcome{.messages = {"it is wrong"}, .events = events};
  outcome.violation.rules = {rule};
  for (std::uint64_t i = 1; i <= events; ++i) outcome.steps.push_back("step " + std::to_string(i));
  return outcome;
}

TEST(Scorecard, TheSimplestFailureStandsForItsCause) {
  const std::string text = scorecard_of(
      {breaking("7a.2", 90), breaking("7a.1", 80), breaking("7a.2", 70), breaking("7a.1", 75)});
  for (const char* const expected :
       {"FAILED A.T3", "broken rule: 7a.2 in stage7-demo/README.md\n", "step 70\n",
        "similar failures: A.T1\n", "rule 7a.1: A.T4 A.T2\n",
        "see one: ./lab grade 7 --test A.T4"}) {
    EXPECT_NE(text.find(expected), std::string::npos) << expected << " is not in:\n" << text;
  }
  EXPECT_LE(std::ranges::count(text, '\n'), 60) << text;
}

TEST(Scorecard, AMissedDeadlineHasItsOwnReportEvenUnderTheSameRule) {
  Outcome late = breaking("7a.1", 6);
  late.violation.is_timeout = true;

  const std::string text = scorecard_of({late, breaking("7a.1", 3)});
  EXPECT_NE(text.find("FAILED A.T1"), std::string::npos) << text;
  EXPECT_NE(text.find("FAILED A.T2"), std::string::npos) << text;
}

TEST(Scorecard, FailuresOfOneCheckHaveOneCauseWhateverTheySay) {
  const auto failure = [](const char* text, const char* location) {
    Outcome outcome{.messages = {text}};
    outcome.violation.location = location;
    return outcome;
  };

  const std::string text =
      scorecard_of({failure("node 1 lacks a", "one.cc:1"), failure("node 1 lacks a", "one.cc:2"),
                    failure("node 22 returns \"no\"", "one.cc:1")});
  EXPECT_NE(text.find("similar failures: A.T3\n\nFAILED A.T2"), std::string::npos) << text;
}

/// Builds results with one perfect part and two parts that have the given state and outcome.
Results one_good_part_and(PartState state, const Outcome& outcome) {
  static const Stage stage{7,
                           "demo",
                           {part_of("7a", "One", 40, "A"),
                            {.id = "7b",
                             .title = "Two",
                             .points = 30,
                             .suites = {"B"},
                             .page = "7b.md",
                             .weights = {{"B.Test", 30}}},
                            part_of("7c", "Six", 30, "C")}};
  Results results{&stage, {}, {}};
  for (const Part& part : stage.parts) {
    const bool is_first = results.tests.empty();
    results.tests.push_back(
        {.registered = {{part.suites[0], "Test", part.points, {"claim"}}, &part, 1},
         .outcome = is_first ? Outcome{.passed = true} : outcome,
         .state = is_first ? PartState::compiled : state});
  }
  return results;
}

TEST(Scorecard, NamesPartsThatAreNotBegun) {
  EXPECT_EQ(scorecard(one_good_part_and(PartState::not_begun, {}), {}), R"(Stage 7: demo, starter
  7a  One  ####################  40/40
  7b  Two  not begun              0/30
  7c  Six  not begun              0/30

score: 40/100
)");
}

TEST(Scorecard, ShowsOnlyTheFirstStepThatFails) {
  const Stage stage = small_stage();
  std::vector<RegisteredTest> tests;
  for (const char* name : {"Faults", "Calm", "Passes", "New"}) {
    tests.push_back({{"A", name, 1, {"claim"}}, &stage.parts[0], 1});
  }
  sort_by_steps(tests, {"A.Passes", "A.CalmAndMore,A.Calm", "A.Faults"});

  Results results{&stage, {}, {}};
  for (const RegisteredTest& test : tests) {
    const std::string& name = test.test.name;
    results.tests.push_back({.registered = test, .outcome = {.passed = name == "Passes"}});
    results.tests.back().outcome.events = name == "Calm" ? 900 : 7;
  }

  const std::string text = scorecard(results, {});
  EXPECT_NE(text.find("FAILED A.Calm"), std::string::npos) << text;
  EXPECT_EQ(text.find("A.Faults"), std::string::npos) << text;
  EXPECT_NE(text.find("2 tests of later steps fail, too"), std::string::npos) << text;
}

TEST(Report, ALongTextKeepsItsEnd) {
  Report::Text<16> text{};
  text.set("the first step and the last");
  EXPECT_EQ(text.get(), "the ... the last");
}

TEST(Scorecard, BrokenPartsShareTheirCompileError) {
  const Results results = one_good_part_and(PartState::broken, {.messages = {"b.cc:3: no type"}});
  EXPECT_EQ(scorecard(results, {}), R"(Stage 7: demo, starter
  7a  One  ####################  40/40
  7b  Two  does not compile       0/30
  7c  Six  does not compile       0/30

NOT GRADED 7b 7c
    b.cc:3: no type

score: 40/100
)");
}

TEST(Scorecard, AFaultOfTheMachineGivesNoScoreInAnyFormat) {
  const Results results = one_good_part_and(PartState::compiled, no_result("full disk"));
  EXPECT_EQ(scorecard(results, {}), R"(Stage 7: demo, starter
  7a  One  ####################  40/40
  7b  Two  no result
  7c  Six  no result

NO RESULT for 2 tests
    full disk

no result: this machine could not judge every test; see ./lab doctor
)");

  const auto json = nlohmann::json::parse(to_json(results));
  EXPECT_FALSE(json.contains("score"));
  EXPECT_EQ(json["complete"], false);
  EXPECT_EQ(json["machine_fault"], "full disk");

  EXPECT_EQ(to_gradescope(results).find("score"), std::string::npos);
  EXPECT_NE(to_gradescope(results).find("full disk"), std::string::npos);

  EXPECT_NE(to_junit(results).find(R"(tests="3" failures="0" errors="2")"), std::string::npos);
  EXPECT_NE(to_junit(results).find(R"(<error message="full disk">)"), std::string::npos);
}

TEST(Scorecard, ResultsHoldWhatTheStageIsWorth) {
  const Stage stage = small_stage();
  EXPECT_NE(to_json({&stage, {GradedCode::Kind::reference}, {}}).find("\"stage_points\": 40"),
            std::string::npos);
}

}  // namespace
}  // namespace octet::grading
