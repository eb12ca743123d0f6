#include <gtest/gtest.h>

#include <sstream>

#include "graders/harness/results/scorecard.h"

namespace octet::grading {
namespace {

std::string on_screen(const Outcome& outcome, Screen screen = {}, bool is_graded = true) {
  const Stage stage{
      7, "demo", {{.id = "7a", .title = "First", .points = 1, .suites = {"A"}}}, is_graded};
  return scorecard(
      {&stage,
       {},
       {{.registered = {{"A", "Fails", 1, {"claim"}}, &stage.parts[0]}, .outcome = outcome}}},
      {.screen = screen});
}

TEST(ShortReport, AFloodOfTextStillFitsTheScreen) {
  const std::string flood = std::string(3000, 'x') + std::string(50, '\n') + "x";
  for (const Screen screen : {Screen{80, 24}, Screen{60, 20}, Screen{200, 60}}) {
    std::istringstream text(
        on_screen({.messages = {flood}, .steps = {300, flood}, .printed = flood}, screen));
    std::size_t rows = 0;
    for (std::string row; std::getline(text, row); ++rows) EXPECT_LE(row.size(), screen.columns);
    EXPECT_LE(rows, screen.rows - 2);
  }
}

TEST(ShortReport, AnEarlyFaultOutranksLaterTraffic) {
  Outcome outcome{.messages = {"wrong"}, .events = 99, .story = {{0, "1 s", "node 1 crashes"}}};
  outcome.story.resize(50, {9, "2 s", "a heartbeat"});
  EXPECT_PRED_FORMAT2(testing::IsSubstring, " of 99 events ---\n  1 s  node 1 crashes\n  2 s",
                      on_screen(outcome));
}

TEST(ShortReport, AnEventThatDoesNotFitIsCutBetweenWords) {
  std::string numbers;
  while (numbers.size() < 200) numbers += "123456 ";
  Outcome outcome{.messages = {"wrong"}, .events = 99};
  outcome.story.resize(50, {0, "1 s", numbers});

  const std::string text = on_screen(outcome, {80, 24});
  EXPECT_TRUE(text.contains(" 123456 ...\n")) << text;
}

TEST(ShortReport, StepsEndAtTheFailureThatItExplains) {
  const std::string text =
      on_screen({.messages = {"wrong"}, .steps = {"before", "after"}, .steps_after_failure = 1});
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "1 of 2 events ---\n  1  before\n\n", text);
}

TEST(ShortReport, NamesTheLineOfAStudentsOwnTest) {
  Outcome outcome{.messages = {"wrong"}};
  outcome.messages[0].location = "my-tests/a_test.cc:14";

  EXPECT_TRUE(on_screen(outcome, {}, /*is_graded=*/false).contains("  at my-tests/a_test.cc:14\n"));
  EXPECT_FALSE(on_screen(outcome).contains("a_test.cc"));
}

TEST(ShortReport, BytesAreQuotedOnce) {
  const std::string message = plain_message(R"(Expected equality of these values:
  show(a)
    Which is: "\"\\x01\""
  show(b)
    Which is: "\"\\x00\""
wrong length)");
  EXPECT_PRED_FORMAT2(testing::IsSubstring,
                      "wrong length\n    found     \"\\x01\"\n    expected  \"\\x00\"\n",
                      on_screen({.messages = {message}}));
}

TEST(ShortReport, ACrashShowsOnlyTheFramesOfTheSolution) {
  const std::string text = on_screen(
      {.messages = {"killed"},
       .trace = {"octet::Log::get<std::pair<int, int> >(int) at stage7-demo/starter/log.cc:3",
                 "octet::World::run() at runtime/sim/world.cc:9"}});
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "  in get at stage7-demo/starter/log.cc:3\n", text);
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "world.cc", text);
}

TEST(ShortReport, AFrameLosesItsAbiTag) {
  const std::string text =
      on_screen({.messages = {"killed"},
                 .trace = {"octet::Codec::next[abi:cxx11]() at stage7-demo/starter/codec.cc:62"}});
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "  in next at stage7-demo/starter/codec.cc:62\n", text);
}

TEST(ShortReport, AnAssertionOfTheStandardLibraryKeepsItsCondition) {
  const std::string message =
      "aborted: /usr/include/c++/12/bits/stl_vector.h:1142: const_reference "
      "std::vector<int>::operator[](size_type) const [_Tp = int, _Alloc = std::allocator<int>]: "
      "Assertion '__n < this->size()' failed.";
  EXPECT_PRED_FORMAT2(testing::IsSubstring,
                      "aborted: std::vector::operator[]: Assertion '__n < this->size()' failed.",
                      on_screen({.messages = {message}}));
}

}  // namespace
}  // namespace octet::grading
