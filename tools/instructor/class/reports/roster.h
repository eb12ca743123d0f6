#pragma once

#include <string>
#include <vector>

#include "tools/instructor/class/gradebook/gradebook.h"
#include "tools/instructor/class/grading/attempt_results.h"
#include "tools/instructor/class/submissions/handed_in.h"

/// What the pages and tables of a class are made of.
namespace octet::classroom {

/// A student with the grades of the attempts. The last one counts.
struct GradedStudent {
  Student student;
  std::vector<AttemptResults> grades = {};
  GradebookEntry entry = {};
  std::optional<AttemptResults> feedback = {};  // from before her code ran any hidden test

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
  bool withholds_tests = false;  // the students' pages show only points and `feedback`
};

/// A graded test that some students fail.
struct HardTest {
  std::size_t failed = 0;                   // by students who have written the code
  std::size_t not_written = 0;              // by the others
  const GradedStudent* example = nullptr;   // who has the shortest counterexample
  const lab::TestResult* result = nullptr;  // of that student
};

/// The tests that students fail, and most of them first.
std::vector<HardTest> hard_tests(const Class& all);

/// Why a student may need help. Empty if nothing says so.
std::string reason_for_help(const Class& all, const GradedStudent& student);

/// Signs of an attack on the grader: in the source, calls that the jail has refused, and limits
/// that were reached. Honest code can have them, too.
std::string signs_of_attack(const GradedStudent& student);

/// Which scores a student got with the first seed and with fresh ones, and the tests that failed
/// with some of them. Empty if the seed changes nothing.
std::string dependence_on_seed(const GradedStudent& student);

}  // namespace octet::classroom
