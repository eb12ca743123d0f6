#include <gtest/gtest.h>

#include <mutex>
#include <thread>

#include "tools/instructor/class/grading/budgets.h"
#include "tools/instructor/class/tests/term.h"

namespace octet::classroom {
namespace {

/// Waits for something that must happen soon. The limit only keeps a failing test from hanging.
bool eventually(const std::function<bool()>& has_happened) {
  const auto limit = std::chrono::steady_clock::now() + std::chrono::minutes(2);
  while (!has_happened() && std::chrono::steady_clock::now() < limit)
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
  return has_happened();
}

/// A term in which we see each run of the grader on part 1a, which is due on February 7.
class Progress : public testing::Test, public Term {
 protected:
  void push(const std::string& student, int day, const char* part, int points) {
    solve(student, part, points);
    hashes.push_back(commit(student, noon(day)));
    students_.insert(student);
  }

  /// Returns the scores of the runs, in the order in which they have finished.
  std::vector<int> run(const std::function<void(int points)>& while_grading = [](int) {}) {
    write_with_folders(path("course.yaml"),
                       "start: 2027-02-01\nlate: {max_days: 5, free_days: 0, penalty: "
                       "10}\nassignments: [{name: echo, parts: [1a], weight: 1, due: " +
                           due + "}]");
    Job echo = job(plan::read_course(path("course.yaml"), project().stages()), "echo", students_,
                   noon(20));
    echo.delegate = nullptr;
    echo.course.assignments.front().accepted = {hashes.begin(), hashes.end()};

    std::mutex mutex;
    std::vector<int> runs;
    echo.grader = [&](const Attempt& attempt, const GradingOptions&) {
      const AttemptResults grade = fake_grade(attempt, "1a");
      const int points = static_cast<int>(grade.score().value());
      while_grading(points);
      const std::lock_guard lock(mutex);
      if (points > 0) runs.push_back(points);  // the starter scores 0
      return grade;
    };
    grade_class(project(), echo);
    return runs;
  }

  std::string due = "2027-02-07";
  std::vector<std::string> hashes;  // of all commits, whose dates the staff accepts

 private:
  plan::Team students_;
};

TEST_F(Progress, GradesAppearWhileOneSubmissionIsBlocked) {
  if (std::thread::hardware_concurrency() < 2) GTEST_SKIP() << "this machine has a single core";
  constexpr int blocked_version = 1;
  push("eve", 6, "1a", blocked_version);
  push("eve", 8, "1a", 2);
  push("fay", 6, "1a", 30);
  push("gus", 6, "1a", 40);

  const auto has_the_others = [&] {
    return try_read_file(path("results/gradebook.csv"))
               .value_or("")
               .ends_with("\neve,,,0,echo is pending\nfay,30,75,0,final\ngus,40,100,0,final\n") &&
           fs::exists(path("results/echo/students/gus.html"));
  };
  const std::vector<int> runs = run([&](int points) {
    if (points == blocked_version) EXPECT_TRUE(eventually(has_the_others));
  });
  EXPECT_EQ(runs, (std::vector{30, 40, blocked_version, 2}));
}

TEST_F(Progress, NothingIsGradedAfterFullMarks) {
  push("ann", 6, "1a", 30);
  push("ann", 8, "1a", 40);
  push("ann", 9, "1a", 39);

  EXPECT_EQ(run(), (std::vector{30, 40}));
  EXPECT_HAS(read("gradebook.csv"), "\nann,36,90,0,final\n");
  EXPECT_EQ(run(), std::vector<int>());
}

TEST_F(Progress, CommitsAreGradedNewestFirstUntilOneHasFullMarks) {
  push("ann", 3, "1a", 10);
  push("ann", 4, "1a", 40);
  push("ann", 5, "1a", 20);
  push("ann", 6, "1a", 1);

  EXPECT_EQ(run(), (std::vector{1, 20, 40}));
  EXPECT_HAS(read("gradebook.csv"), "\nann,40,100,0,final\n");
}

TEST_F(Progress, ALaterDeadlineKeepsFullMarksWithoutAnyGrading) {
  push("ann", 6, "1a", 40);
  push("ann", 9, "1a", 1);
  run();

  due = "2027-02-10";
  EXPECT_EQ(run(), std::vector<int>());
  EXPECT_HAS(read("gradebook.csv"), "\nann,40,100,0,final\n");
}

TEST_F(Progress, WhoeverRunsOutOfTimeIsPendingUntilALaterRunFinishes) {
  constexpr int slow_version = 1;
  push("eve", 5, "1a", 30);
  push("eve", 6, "1a", slow_version);
  push("fay", 6, "1a", 40);

  int turns = 0;
  const auto stall = [&](int points) {
    if (points != slow_version) return;
    if (++turns == 2) EXPECT_HAS(read("echo/class.html"), "still being graded");
    throw lab::OutOfTime();
  };
  EXPECT_THROW(run(stall), lab::NoResult);
  EXPECT_EQ(turns, 2);
  EXPECT_HAS(read("gradebook.csv"), "\neve,,,0,echo is pending\nfay,40,100,0,final\n");
  EXPECT_HAS(read("reasons.csv"), "needs more than 15 min");

  EXPECT_EQ(run(), std::vector{slow_version});  // her second turn has graded the older commit
  EXPECT_HAS(read("gradebook.csv"), "\neve,30,75,0,final\n");
}

TEST_F(Progress, ACommitThatNeverFinishesDoesNotHideFullMarks) {
  push("eve", 5, "1a", 40);
  push("eve", 6, "1a", 1);

  run([](int points) {
    if (points == 1) throw lab::OutOfTime();
  });
  EXPECT_HAS(read("gradebook.csv"), "\neve,40,100,0,final\n");
}

TEST(Budgets, StopACommandAndItsDescendantsAndThenStaySpent) {
  Budgets budgets(std::chrono::milliseconds(50));
  const auto sleep = [] { lab::capture({"sh", "-c", "sleep 3600 | cat"}); };

  EXPECT_FALSE(budgets.spend({"eve"}, std::chrono::hours(1), sleep));
  EXPECT_FALSE(budgets.spend({"eve"}, std::chrono::hours(1), lab::TimeLimit::check));
  EXPECT_EQ(lab::capture({"true"}).status, 0);
}

TEST_F(Progress, ARerunUnpacksNoCommitAgain) {
  push("ann", 5, "1a", 10);
  push("ann", 6, "1a", 30);
  run();
  const std::string page = read("echo/class.html");

  // Without our copies of the commits, any attempt to unpack one would fail.
  fs::remove_all(path("results/_records/repositories"));
  Job again = job(plan::read_course(path("course.yaml"), project().stages()), "echo", {}, noon(21));
  again.course.assignments.front().accepted = {hashes.begin(), hashes.end()};
  again.no_fetch = true;
  grade(again);
  EXPECT_EQ(read("echo/class.html"), page);
}

TEST_F(Progress, WorkOnTheNextAssignmentIsNotGraded) {
  write_with_folders(path("ann/stage1-x/starter/1a/own.h"), "#include \"stage1-and-1b/api.h\"");
  push("ann", 6, "1a", 30);
  push("ann", 8, "1b", 10);
  push("ann", 9, "1b", 20);
  push("ann", 10, "1a", 35);
  EXPECT_EQ(run(), (std::vector{30, 35}));
}

TEST_F(Progress, AnotherPartsFolderCountsIfTheSolutionIncludesIt) {
  write_with_folders(path("ann/stage1-x/starter/1a/own.h"), "#include \"1b/1b.cc\"");
  push("ann", 6, "1a", 30);
  push("ann", 8, "1b", 10);
  EXPECT_EQ(run(), (std::vector{30, 30}));
}

}  // namespace
}  // namespace octet::classroom
