#pragma once

#include <optional>
#include <string>
#include <vector>

#include "graders/harness/results/graded_code.h"
#include "tools/shared/grading/grader_program.h"
#include "tools/shared/project/parts.h"

namespace octet::lab {

/// What ./lab grade grades and how, as derived from a valid command line.
struct GradingJob {
  /// Which tests run, and with which seeds.
  struct Selection {
    std::vector<std::string> parts = {};
    std::vector<std::string> tests = {};  // patterns
    Command seeds = {};                   // passed through to the grader
    std::optional<int> step = {};         // from --step, for which `tests` has been filled in

    bool is_partial() const { return !parts.empty() || !tests.empty(); }
  };

  /// How the grader runs the tests and where it writes the results.
  struct Settings {
    bool only_lists = false;
    bool has_safety_cap = true;     // false for --step and drills
    std::optional<int> safety_cap;  // from a course file
    bool accepts_weak_jail = false;
    Command forwarded;  // passed through to the grader
    std::string json;
    std::string junit;
    std::string gradescope;
  };

  const Project& project;
  StageFolder stage;
  grading::GradedCode::Kind kind;
  std::string submission;  // the folder to grade, if `kind` is submission
  GraderRequest build;
  Selection selection;
  Settings settings;

  std::vector<Part> parts() const { return select_parts(stage, selection.parts, selection.tests); }
};

/// Runs a grader that is already built, and returns its exit status. For a student's own code, it
/// also saves the grade and prints the next step.
int grade_with(const GradingJob& job, Command grader);

/// Builds the grader for a solution in this tree or for a --program, then calls grade_with().
int build_and_grade(const GradingJob& job);

/// Compiles the job's submission and calls grade_with(), also reporting errors in Gradescope's
/// results file.
int grade_submission(const GradingJob& job);

}  // namespace octet::lab
