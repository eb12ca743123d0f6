#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "graders/harness/results/graded_code.h"
#include "graders/harness/sandbox/sandbox.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/stage.h"

namespace octet::grading {

/// A grader's command-line options.
struct GradeOptions {
  int stage = 0;
  std::string runner;  // the path of this program
  bool list = false;
  bool full = false;  // don't truncate reports to fit the terminal
  bool shows_progress = true;
  int safety_cap = default_safety_cap;
  bool is_googletest = false;  // run as a GoogleTest program, without a scorecard
  std::vector<std::string> parts;
  std::vector<std::string> tests;               // glob patterns that select tests by name
  std::vector<std::string> not_begun;           // parts that were not compiled
  std::map<std::string, std::string> broken;    // parts that do not compile, with the first error
  std::map<std::string, std::string> unlisted;  // members missing from serialize(), by class
  std::vector<std::string> steps;               // the tests of each step, in order: "A.One,A.Two"
  std::string step_name;                        // "step 2 of 8", if the tests end with that step
  std::uint64_t seed = 1;
  std::uint64_t seeds = 1;
  bool seeds_in_one_process = false;  // one process runs a test with all seeds
  bool has_further_seeds = true;      // run those that tests ask for (further_seeds.h)
  double soak_minutes = 0;
  double time_limit = 0;  // for the whole run, in minutes; 0 selects the default
  std::size_t jobs = 1;
  std::vector<std::string> json;
  std::string junit;
  std::string gradescope;
  GradedCode solution;
  std::string traces;  // where to write traces of failed simulations
  bool keep_passing = false;
  bool keeps_schedule = false;  // don't shrink the schedule of the failure that is shown
  bool explains_later_steps =
      true;  // even the failures that an earlier step hides on the scorecard
  Limits limits;
  TestInvocation run_one;  // set in a test process only

  /// Returns the path of a part's test program, such as "grade_4_starter.4a", which is used for
  /// tests that aren't linked into the runner.
  std::string program_of(const Part& part) const { return runner + "." + part.id; }
};

/// The result of parsing the command line. If the parser printed help or a usage error, `options`
/// is empty and the caller should exit with `exit_status`.
struct CommandLine {
  std::optional<GradeOptions> options;
  int exit_status = 0;
};
CommandLine read_command_line(const Stage& stage, int argc, char** argv);

}  // namespace octet::grading
