#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/shared/grading/grades.h"
#include "tools/shared/process/subprocess.h"

namespace octet::lab {

/// Outcome of running a grader: a verdict, a machine fault, or neither if the grader was
/// interrupted or rejected the command line.
struct GraderRun {
  int status = 0;
  std::string output = {};  // stdout and stderr, if they were captured
  std::string json = {};    // the results file, as the grader wrote it
  std::optional<Grade> verdict = {};
  std::optional<std::string> machine_fault = {};
  std::size_t rows_shown = 0;  // how much of the screen, if there is one, the report has taken

  /// Returns the verdict or, if there is none, throws NoResult (machine fault) or UsageError.
  Grade grade() const;
};

enum class GraderOutput { captured, shown };

GraderRun run_grader(Command grader, GraderOutput output = GraderOutput::captured);

/// Appends a repeatable option, once for each value: --part 1a --part 1b.
void add_each(Command& grader, const char* option, const std::vector<std::string>& values);

}  // namespace octet::lab
