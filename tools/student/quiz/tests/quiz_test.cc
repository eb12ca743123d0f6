#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/student/quiz/questions.h"

namespace octet::quiz {
namespace {

using namespace std::chrono_literals;
using enum trace::Event::Kind;

/// Node 1 starts an election and its request is lost. It then denies a vote and crashes with a disk
/// write pending.
trace::Trace election() {
  const std::string follower = R"({"role":"follower"})";
  const std::string candidate = R"({"role":"candidate"})";
  return {
      .nodes = {1, 2},
      .events = {
          {.kind = start, .node = 1, .state = follower},
          {.kind = fire, .at = 1s, .node = 1, .name = "Timeout", .state = candidate},
          {.kind = set_timer, .at = 1s, .node = 1, .cause = 2, .name = "Retry"},
          {.kind = send, .at = 1s, .node = 1, .peer = 2, .id = 1, .cause = 2, .name = "Ask"},
          {.kind = lose, .at = 1s, .node = 1, .peer = 2, .id = 1},
          {.kind = fire, .at = 2s, .node = 1, .name = "Retry", .state = candidate},
          {.kind = send, .at = 2s, .node = 1, .peer = 2, .id = 2, .cause = 6, .name = "Ask"},
          {.kind = deliver, .at = 3s, .node = 1, .peer = 2, .name = "<Ask>", .state = candidate},
          {.kind = send,
           .at = 3s,
           .node = 1,
           .peer = 2,
           .id = 3,
           .cause = 8,
           .name = "Vote",
           .json = R"({"yes":false})"},
          {.kind = deliver, .at = 4s, .node = 1, .peer = 2, .name = "Lead", .state = follower},
          {.kind = persist, .at = 4s, .node = 1, .cause = 10, .name = "Term"},
          {.kind = crash, .at = 5s, .node = 1},
          {.kind = start, .at = 6s, .node = 1, .state = follower}}};
}

Question question_at(std::uint64_t number) {
  for (const Excerpt& excerpt : find_excerpts(election())) {
    if (excerpt.step.number != number) continue;
    return question_about(excerpt, election(),
                          {.part = "9a", .claim = "one vote (9a.1)", .claimed_rules = {"9a.1"}});
  }
  return {};
}

TEST(Excerpts, IncludeOnlyInterestingCompleteSteps) {
  std::map<std::uint64_t, Topic> found;
  for (const Excerpt& excerpt : find_excerpts(election()))
    found[excerpt.step.number] = excerpt.topic;
  const std::map<std::uint64_t, Topic> expected = {
      {2, Topic::change}, {6, Topic::loss}, {8, Topic::refusal}, {13, Topic::restart}};
  EXPECT_EQ(found, expected);
}

TEST(Excerpts, ANestedFalseIsNotARejection) {
  trace::Trace run = election();
  run.events[8].json = R"({"yes":true,"entry":{"deleted":false}})";
  EXPECT_EQ(std::ranges::count(find_excerpts(run), Topic::refusal, &Excerpt::topic), 0);
}

TEST(Excerpts, ShowTheRestartAfterACrashEvenIfTheViewIsUnchanged) {
  trace::Trace run = election();
  run.events.push_back({.kind = fire, .at = 7s, .node = 1, .name = "Resign", .state = "{}"});

  const std::vector<Excerpt> excerpts = find_excerpts(run);
  const auto last =
      std::ranges::max_element(excerpts, {}, [](const Excerpt& each) { return each.step.number; });
  ASSERT_EQ(last->step.number, 14U);

  std::vector<std::uint64_t> earlier;
  for (const Step& step : last->earlier) earlier.push_back(step.number);
  EXPECT_EQ(earlier, (std::vector<std::uint64_t>{2, 10, 12, 13}));
}

TEST(Sheet, RendersTheMarkdownOfARuleAndItsTolerance) {
  const TemporaryFolder root;
  lab::write_with_folders(root.path() / "stage9/9a.md",
                          "- **9a.1 Votes.** A *voter* keeps `set<Id>`:\n"
                          "  - on disk\n"
                          "- **9a.1:** within <b>a\n"
                          "  second\n");

  const std::string page = sheet("Ann", {question_at(8)}, Answers::shown, root.path());
  EXPECT_TRUE(
      page.contains("<li>9a.1 Votes. A <em>voter</em> keeps <code>set&lt;Id&gt;</code>:"
                    "<ul><li>on disk</li></ul></li><li>9a.1: within &lt;b&gt;a second</li>"))
      << page.substr(page.rfind("<details"));
}

TEST(Sheet, OnlyThePracticePageSavesTheStudentsAnswers) {
  const TemporaryFolder root;
  for (const Answers answers : {Answers::none, Answers::folded, Answers::shown}) {
    const std::string page = sheet("Ann", {question_at(8)}, answers, root.path());
    EXPECT_EQ(page.contains("<textarea"), answers == Answers::folded);
    EXPECT_EQ(page.contains("<script"), answers == Answers::folded);
  }
}

TEST(Sheet, OnlyTheStaffsCopyHasTheAnswerAndTheRule) {
  const TemporaryFolder root;
  lab::write_with_folders(root.path() / "stage9/9a.md", "- **9a.1 Votes.** Never twice.\n");
  const std::string student = sheet("Ann", {question_at(8)}, Answers::none, root.path());
  const std::string staff = sheet("Ann", {question_at(8)}, Answers::shown, root.path());

  EXPECT_TRUE(student.contains("gets &lt;Ask&gt; from node 2"));
  for (const char* secret : {"sends Vote {yes: false} to node 2", "Never twice."}) {
    EXPECT_TRUE(staff.contains(secret)) << secret;
    EXPECT_FALSE(student.contains(secret)) << secret;
  }
}

TEST(Sheet, ThePictureDoesNotShowTheNewRole) {
  EXPECT_FALSE(question_at(2).html.contains("candidate"));
  EXPECT_TRUE(question_at(2).answer.contains("candidate"));
}

TEST(Draw, GivesStudentsOtherQuestionsFromAllParts) {
  std::vector<Question> all = {{"9b", "the only one", "", ""}};
  for (int i = 0; i < 6; ++i) all.push_back({"9a", std::to_string(i), "", ""});
  std::set<std::string> sheets;
  for (const char* student : {"ann", "bob", "eve", "joe"}) {
    const std::vector<Question> drawn = draw(all, 3, student);
    EXPECT_EQ(std::ranges::count(drawn, "9b", &Question::part), 1);
    sheets.insert(nlohmann::json(drawn).dump());
  }
  EXPECT_GT(sheets.size(), 2U);
}

}  // namespace
}  // namespace octet::quiz
