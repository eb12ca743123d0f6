#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

#include "runtime/temporary_folder.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/lessons/lesson.h"
#include "tools/shared/project/parts.h"
#include "tools/student/compare/causes.h"
#include "tools/student/compare/our_files.h"
#include "tools/student/compare/released.h"
#include "tools/student/compare/step_diffs.h"
#include "tools/student/compare/table.h"

namespace octet::compare {
namespace {

namespace fs = std::filesystem;

lab::StageFolder stage(const fs::path& folder = {}) {
  return {.number = 9,
          .name = "nine",
          .folder = folder,
          .parts = {{.id = "9a", .folder = "election", .title = "Election"},
                    {.id = "9b", .folder = "clock", .title = "Clock"}}};
}

Measurements elections(std::uint64_t messages) {
  return {.tests = {{"Election.First", "9a", {.runs = 2, .requests = 4, .messages = messages}}}};
}

TEST(Measures, DivideByRunsOrRequests) {
  const sim::Work work{.runs = 2, .requests = 4, .bytes = 10, .waited_ns = 600'000'000};
  EXPECT_EQ(value_of({.counted = Counted::ms}, work), 300);
  EXPECT_EQ(value_of({.counted = Counted::bytes, .is_per_request = true}, work), 2.5);
}

TEST(Measures, CanComeFromTheLogOfATest) {
  const std::vector<std::string> steps = {"   1 the day ends", "   2 unsold=240 p99_ms=336"};
  EXPECT_EQ(value_of({.logged = "unsold"}, {}, steps), 240);
  EXPECT_EQ(value_of({.logged = "p99_ms"}, {}, steps), 336);
  EXPECT_GT(value_of({.logged = "missing"}, {}, steps), 1e100);
}

TEST(Measures, OfTheCourseNameRealTestsAndHeadings) {
  std::size_t count = 0;
  for (const lab::StageFolder& each : lab::Project(OCTET_ROOT).stages()) {
    for (const Measure& measure : read_measures(each)) {
      const lab::Part part = select_parts(each, {}, {measure.test}).at(0);
      const auto lesson = lab::load_lesson(each.folder / part.lesson());
      const auto has_test = [&](const lab::Step& step) {
        return std::ranges::contains(step.tests, measure.test);
      };
      EXPECT_TRUE(std::ranges::any_of(lesson.steps(), has_test)) << measure.test;
      EXPECT_NE(lesson.section(measure.heading).text(), "") << measure.test;
      ++count;
    }
  }
  EXPECT_GT(count, 0U);
}

TEST(Leaderboard, HasOnlyPartsWithAllPoints) {
  const lab::Grade grade{
      .tests = {{.name = "A.B", .part = "9a", .passed = true, .work = {.runs = 2, .messages = 6}},
                {.name = "C.D", .part = "9b", .passed = true},
                {.name = "C.E", .part = "9b", .passed = false}}};

  const auto values =
      leaderboard_values({{.title = "messages", .test = "A.B"}, {.test = "C.D"}}, grade);
  ASSERT_EQ(values.size(), 1U);
  EXPECT_EQ(values[0].name, "9a messages");
  EXPECT_EQ(values[0].number, 3);
}

TEST(Table, MarksWhatIsMuchWorse) {
  const std::vector<Measure> measures = {{.title = "messages", .test = "Election.First"},
                                         {.test = "Election.Fails"}};
  const auto rows = rows_of(measures, elections(400), elections(100));
  ASSERT_EQ(rows.size(), 1U);
  const std::string text = table(stage().parts, rows);
  EXPECT_EQ(text.find("9b"), text.npos) << text;
  EXPECT_NE(text.find("  200     50.0  much more\n"), text.npos) << text;
  EXPECT_FALSE(rows_of(measures, elections(120), elections(100)).at(0).is_much_worse());
}

TEST(Table, FitsEightyColumns) {
  const Measure measure{
      .title = "messages until every one of the five servers knows the new leader",
      .test = "Election.First"};
  const auto rows = rows_of({measure}, elections(400), elections(100));
  const std::string text = table(stage().parts, rows);
  for (const std::string& line : lab::lines_of(text)) EXPECT_LE(line.size(), 80U) << line;
  EXPECT_NE(text.find("new leader"), text.npos) << text;
}

TEST(OurFiles, AreThoseOfThePartThatIsExtended) {
  const TemporaryFolder root;
  for (const char* file : {"starter/clock/a.h", "starter/clock/hers.h", "reference/clock/a.h",
                           "reference/clock/b.cc", "reference/other/c.h"}) {
    lab::write_with_folders(root.path() / file, file);
  }

  EXPECT_EQ(our_files(stage(root.path()),
                      {.id = "9c", .folder = "drift", .title = "Drift", .extends = {"9b"}}, {}, {}),
            (lab::SolutionFiles{{"clock/a.h", "reference/clock/a.h"},
                                {"clock/b.cc", "reference/clock/b.cc"},
                                {"clock/hers.h", ""}}));
}

TEST(OurFiles, IncludeWhatAStepWritesElsewhereButNotTheNextPart) {
  const TemporaryFolder root;
  lab::write_with_folders(root.path() / "reference/log/log.cc", "heartbeats and entries");
  const lab::Part first{.id = "9a", .folder = "vote", .title = "Vote", .on_main_path = true};
  const lab::Part second{
      .id = "9b", .folder = "log", .title = "Log", .on_main_path = true, .links = {"vote", "log"}};
  const lab::StageFolder nine{.name = "nine", .folder = root.path(), .parts = {first, second}};
  const std::vector<StepChanges> steps = {{{"log/log.cc", {.before = "", .after = "heartbeats"}}}};

  EXPECT_EQ(our_files(nine, first, steps, {}), (lab::SolutionFiles{{"log/log.cc", "heartbeats"}}));

  const lab::Grade has_gone_on{.tests = {{.part = "9b", .passed = true}}};
  EXPECT_EQ(our_files(nine, first, steps, has_gone_on).at("log/log.cc"), "heartbeats and entries");
}

TEST(Causes, NameTheMessageAndTheFieldThatGrows) {
  trace::Trace run;
  const auto send = [&](const char* name, const std::string& json) {
    run.events.push_back(
        {.kind = trace::Event::Kind::send, .node = 1, .peer = 2, .name = name, .json = json});
  };
  for (std::size_t i = 0; i < 4; ++i) {
    send("Store", R"({"key":"k","copies":[{"seen":")" + std::string(100 * i, 'x') + "\"}]}");
    for (int j = 0; j < 3; ++j) send("Ack", "{}");
  }

  EXPECT_EQ(causes(run, Counted::messages), "     75%  12 × Ack\n     25%  4 × Store\n");
  EXPECT_EQ(
      causes(run, Counted::bytes),
      "     98%  4 × Store, mostly in copies.seen; they grow during the run\n      1%  12 × Ack\n");
  EXPECT_EQ(causes(run, Counted::writes), "");
}

TEST(Causes, IgnoreTheNamesOfFields) {
  const auto sent = [](const char* name, const char* json) {
    return trace::Event{
        .kind = trace::Event::Kind::send, .node = 1, .peer = 2, .name = name, .json = json};
  };
  const trace::Trace run{.events = {sent("Ack", R"({"highest_acknowledged_request_number":1})"),
                                    sent("Push", R"({"a":1,"b":2,"c":3})")}};

  EXPECT_TRUE(causes(run, Counted::bytes).starts_with("     73%  1 × Push\n"));
}

TEST(Causes, ShowTheWholeRangeOfABackoff) {
  using namespace std::chrono_literals;
  using Kind = trace::Event::Kind;

  trace::Trace run;
  Duration now{};
  for (const Duration delay : {100ms, 400ms, 1000ms}) {
    run.events.push_back({.kind = Kind::set_timer, .at = now, .node = 1, .name = "Retry"});
    now += delay;
    run.events.push_back({.kind = Kind::fire, .at = now, .node = 1, .name = "Retry"});
  }
  // A timer that never fires delays nothing.
  run.events.push_back({.kind = Kind::set_timer, .at = now, .node = 1, .name = "Retry"});

  EXPECT_EQ(causes(run, Counted::ms), "    3 × Retry, after 100 to 1000 ms\n");
}

TEST(Causes, CountWhatTheyLeaveOut) {
  trace::Trace run;
  for (const char* const name : {"A", "B", "C", "D", "E"}) {
    run.events.push_back({.kind = trace::Event::Kind::persist, .node = 1, .name = name});
  }
  EXPECT_TRUE(causes(run, Counted::writes).ends_with("and 2 other kinds\n"));
}

TEST(Released, MeasurementsAreInTheStagesFolder) {
  const TemporaryFolder folder;
  EXPECT_FALSE(released_measurements(stage(folder.path())));

  std::ofstream(folder.path() / "measured.json") << R"({"tests": [
      {"name": "Election.InitialElection", "part": "9a", "work": {"runs": 1, "requests": 0, "messages": 7,
       "bytes": 70, "disk_writes": 2, "waited_ns": 5}, "steps": []}]})";
  const auto measured = released_measurements(stage(folder.path()));
  ASSERT_TRUE(measured);
  EXPECT_EQ(measured->tests.at(0).work.messages, 7U);

  std::ofstream(folder.path() / "measured.json") << "{\"tests\": ";
  EXPECT_THROW(released_measurements(stage(folder.path())), lab::Failure);
}

TEST(StepDiffs, ACommentWaitsUntilItsFunctionIsFinished) {
  const std::string finished = R"(/// Counts.
class Counter {
  /// Never negative.
  int value() const { return std::max(value_, 0); }
  /// Starts over.
  void reset() {
    value_ = 0;
  }
};

/// Compares incarnations first.
bool is_newer(State one, State other) {
  return one.incarnation > other.incarnation;
}
)";
  const std::string draft = R"(/// Counts.
class Counter {
  /// Never negative.
  int value() const { return value_; }
  /// Starts over.
  void reset() {
    value_ = 0;
  }
};

/// Compares incarnations first.
bool is_newer(State one, State other) {
  return one.status > other.status;
}
)";
  EXPECT_EQ(without_premature_comments(finished, finished), finished);

  const std::string shown = without_premature_comments(draft, finished);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "/// Counts.", shown);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "/// Starts over.", shown);
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "negative", shown);
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "incarnations", shown);
}

}  // namespace
}  // namespace octet::compare
