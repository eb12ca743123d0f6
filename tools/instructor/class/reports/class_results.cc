#include "tools/instructor/class/reports/class_results.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/reports/student_page.h"
#include "tools/shared/files/files.h"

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

/// Returns the student's versions that have run all tests, up to the one that determines the grade.
std::vector<Version> attempts_of(const TeamWork& work, const GradebookEntry& entry,
                                 const VersionScores& scores) {
  std::vector<Version> attempts;
  for (const Version& version : work.versions) {
    const auto found = scores.find(version.id);
    if (found == scores.end() || found->second.is_upper_bound) continue;
    const RawScore& score = found->second;

    // Commits that differ only in irrelevant files are a single attempt.
    if (!attempts.empty() && !score.commit.empty() &&
        scores.at(attempts.back().id).file == score.file)
      attempts.pop_back();
    attempts.push_back(version);

    const bool counts = entry.score && !score.file.empty() && entry.score->file == score.file &&
                        entry.score->commit == score.commit;
    if (counts) break;
  }
  return attempts;
}

void add_attempt(const RawScore& score, const RawScores& all, const std::filesystem::path& folder,
                 GradedStudent& graded) {
  const bool has_run = !score.file.empty();
  graded.student.attempts.push_back({.remarks = score.remarks,
                                     .signs = score.signs,
                                     .problem = has_run ? "" : score.problem,
                                     .ungraded = score.ungraded});
  graded.grades.push_back(has_run ? load_results(folder / score.file, all.safety_cap)
                                        .value_or(without_tests("its results have been deleted"))
                                  : without_tests(score.problem));
}

/// Leaves out any tests that have since been hidden or removed.
std::optional<AttemptResults> feedback_for(const RawScore& score, const RawScores& all,
                                           const std::filesystem::path& folder) {
  if (score.feedback_file.empty()) return std::nullopt;
  std::optional<AttemptResults> feedback =
      load_results(folder / score.feedback_file, all.safety_cap);
  if (!feedback) return std::nullopt;

  std::erase_if(feedback->tests,
                [&](const TestResult& test) { return !all.visible_tests.contains(test.name); });
  return feedback;
}

}  // namespace

Class load_class(const plan::Assignment& assignment, const plan::Names& students,
                 const Books& books, const std::filesystem::path& folder) {
  const RawScores& scores = books.scores.at(assignment.name);
  Class all{.stage = assignment.stage,
            .withholds_tests = scores.withholds_tests,
            .assignment = assignment.name};

  for (const std::string& name : students) {
    const TeamWork work = work_of(name, assignment, books.records, scores);
    GradedStudent graded{.student = {.name = name, .team = work.team},
                         .entry = books.gradebook.entry(name, assignment.name),
                         .free_days = free_days_data(books.gradebook, name)};

    for (const Version& version : attempts_of(work, graded.entry, scores.versions)) {
      add_attempt(scores.versions.at(version.id), scores, folder, graded);
      graded.version = version;
    }
    if (graded.grades.empty()) {
      graded.student.attempts.emplace_back();
      graded.grades.push_back(without_tests("we have no gradable submission"));
    } else if (scores.withholds_tests) {
      graded.feedback = feedback_for(scores.versions.at(graded.version.id), scores, folder);
    }
    all.students.push_back(std::move(graded));
  }
  return all;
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
