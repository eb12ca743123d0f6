#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "tools/instructor/class/grading/attempt_results.h"
#include "tools/instructor/class/reports/books.h"
#include "tools/instructor/class/submissions/handed_in.h"

/// Data model for the class reports and tables.
namespace octet::classroom {

/// One student's results for each attempt, the last of which determines the grade.
struct GradedStudent {
  Student student;
  std::vector<AttemptResults> grades = {};
  GradebookEntry entry = {};
  std::optional<AttemptResults> feedback = {};  // results from before any hidden test ran
  nlohmann::json free_days = nullptr;           // see free_days_data()
  Version version = {};                         // the one that the last attempt comes from

  const AttemptResults& grade() const { return grades.back(); }
  double score() const { return grade().score().value(); }
  double bonus() const { return grade().bonus().value(); }
  double score_of(const lab::Part& part) const { return grade().score_of(part.id).value(); }
  bool is_pending() const { return !entry.points; }
};

struct Class {
  lab::StageFolder stage;
  std::vector<GradedStudent> students = {};
  bool has_leaderboard = false;
  bool withholds_tests = false;  // if set, student reports show only points and `feedback`
  std::vector<std::string> released_code = {};  // ignored by the similarity check
  bool wants_oral_sheets = false;
  std::string assignment = {};
};

/// Loads the test results behind these students' entries from the term's `folder`. Their attempts
/// lack the files.
Class load_class(const plan::Assignment& assignment, const plan::Names& students,
                 const Books& books, const std::filesystem::path& folder);

/// Failure statistics for a test that some students fail.
struct HardTest {
  std::size_t failed = 0;                   // students who wrote the code and fail
  std::size_t not_written = 0;              // students who haven't written the code
  const GradedStudent* example = nullptr;   // student with the shortest counterexample
  const lab::TestResult* result = nullptr;  // that student's result
};

/// Returns the tests that any student fails, most frequently failed first.
std::vector<HardTest> hard_tests(const Class& all);

/// Explains why a student might need help, or returns "" if there is no sign of trouble.
std::string reason_for_help(const Class& all, const GradedStudent& student);

/// Lists possible signs of an attack on the grader: suspicious source code, calls blocked by the
/// jail, and exhausted resource limits. Honest code can also trigger these.
std::string signs_of_attack(const GradedStudent& student);

/// Describes the range of a student's scores across seeds and the tests that fail intermittently,
/// or returns "" if all seeds agree.
std::string dependence_on_seed(const GradedStudent& student);

}  // namespace octet::classroom
