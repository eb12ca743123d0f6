#include "tools/instructor/class/reports/roster.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "tools/shared/system/files.h"

namespace octet::classroom {
namespace {

using lab::TestResult;

constexpr std::size_t min_attempts_when_stuck = 3;
constexpr Points min_progress = 5;

/// Whether at least half of the class has at least half of the part's points.
bool is_solved_by_majority(const Class& all, const lab::Part& part) {
  const auto able = std::ranges::count_if(all.students, [&](const GradedStudent& student) {
    return 2 * student.score_of(part) >= part.points;
  });
  return 2 * static_cast<std::size_t>(able) >= all.students.size();
}

/// Whether `one` has the shorter counterexample, where having none counts as longest.
bool is_better_example(const TestResult& one, const TestResult& other) {
  if (one.steps.empty()) return false;
  return other.steps.empty() || one.steps.size() < other.steps.size();
}

void count_failure(const GradedStudent& student, const TestResult& test, HardTest& hard) {
  if (test.part_state != lab::PartState::compiled) return;  // the test never ran
  if (!test.missing_code.empty()) {
    ++hard.not_written;
    return;
  }

  ++hard.failed;
  if (hard.result != nullptr && !is_better_example(test, *hard.result)) return;
  hard.example = &student;
  hard.result = &test;
}

}  // namespace

void apply_entry(const GradebookEntry& entry, GradedStudent& graded) {
  graded.entry = entry;
  const std::vector<Attempt> attempts = std::exchange(graded.student.attempts, {});
  const std::vector<AttemptResults> grades = std::exchange(graded.grades, {});

  for (std::size_t i = 0; i < grades.size(); ++i) {
    // Commits that differ only in irrelevant files are a single attempt.
    if (i > 0 && !attempts[i].commit.empty() && grades[i].file == grades[i - 1].file) {
      graded.student.attempts.pop_back();
      graded.grades.pop_back();
    }
    graded.student.attempts.push_back(attempts[i]);
    graded.grades.push_back(grades[i]);

    const bool counts = entry.score && !entry.score->file.empty() &&
                        entry.score->file == grades[i].file &&
                        entry.score->commit == attempts[i].commit;
    if (counts) return;
  }

  if (!grades.empty()) return;
  graded.student.attempts.emplace_back();
  graded.grades.push_back(without_tests("we have no gradable submission"));
}

std::vector<HardTest> hard_tests(const Class& all) {
  std::map<std::string, HardTest> tests;
  for (const GradedStudent& student : all.students) {
    for (const TestResult& test : student.grade().tests) {
      if (!test.passed) count_failure(student, test, tests[test.name]);
    }
  }

  std::vector<HardTest> sorted;
  for (auto& [name, test] : tests) {
    if (test.failed > 0) sorted.push_back(test);
  }
  std::ranges::stable_sort(sorted, std::ranges::greater(), &HardTest::failed);
  return sorted;
}

std::string reason_for_help(const Class& all, const GradedStudent& student) {
  if (!student.grade().problem.empty()) return student.grade().problem;

  std::string needs;
  const Points gained = student.grade().score() - student.grades.front().score();
  const bool is_done = student.score() >= all.stage.points();
  if (student.grades.size() >= min_attempts_when_stuck && gained < min_progress && !is_done) {
    needs = fmt::format("{} attempts; the score has changed by {:+} points since the first",
                        student.grades.size(), gained);
  }

  std::vector<lab::Part> open;
  std::ranges::copy_if(all.stage.parts, std::back_inserter(open), [&](const lab::Part& part) {
    return !part.challenge && 2 * student.score_of(part) < part.points;
  });
  const auto is_behind = [&](const lab::Part& part) {
    return student.score_of(part) == 0 && is_solved_by_majority(all, part);
  };
  if (std::ranges::none_of(open, is_behind)) return needs;

  Points missing;
  for (const lab::Part& part : open) missing += part.points - student.grade().score_of(part.id);
  return fmt::format("{}{}missing {} points in {}; should continue with {} {}", needs,
                     needs.empty() ? "" : "; ", missing, fmt::join(lab::ids_of(open), ", "),
                     open.front().id, open.front().title);
}

std::string signs_of_attack(const GradedStudent& student) {
  std::string all = student.student.attempts.back().signs;
  std::set<std::string> signs;
  for (const TestResult& test : student.grade().tests) {
    for (const std::string& line : lab::lines_of(test.exhausted)) signs.insert(line);
  }

  signs.erase("");
  for (const std::string& sign : signs) all += sign + '\n';
  return all;
}

std::string dependence_on_seed(const GradedStudent& student) {
  const std::vector<FreshRun>& fresh = student.grade().fresh;
  const std::size_t seeds = 1 + fresh.size();
  Points lowest = student.grade().score();
  Points highest = lowest;
  std::map<std::string, std::size_t> failures;
  for (const std::string& test : student.grade().failed_tests()) ++failures[test];
  for (const FreshRun& run : fresh) {
    lowest = std::min(lowest, run.score);
    highest = std::max(highest, run.score);
    for (const std::string& test : run.failed) ++failures[test];
  }

  std::string tests;
  for (const auto& [test, count] : failures) {
    if (count < seeds) tests += fmt::format("; {} fails with {} of them", test, count);
  }
  if (lowest == highest && tests.empty()) return {};
  return fmt::format("{} to {} points with {} seeds{}", lowest, highest, seeds, tests);
}

}  // namespace octet::classroom
