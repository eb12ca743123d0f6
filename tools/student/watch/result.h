#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/shared/building/error_report.h"
#include "tools/shared/grading/grades.h"

namespace octet::watch {

/// What a run of ./lab grade has left behind.
struct FinishedRun {
  int status = 0;
  std::string output = {};
  std::string errors = {};
  std::optional<lab::Grade> grade = {};
  std::optional<lab::BrokenBuild> broken_build = {};
};

/// The result of a save.
struct Result {
  enum class Kind { passed, unwritten, failed, broken, no_result };

  Kind kind = Kind::no_result;
  std::string report = {};
  std::vector<std::string> places = {};  // where to edit, if the run shows that
  lab::Grade grade = {};

  /// The test that the report is about, or null.
  const lab::TestResult* failure() const { return grade.find(grade.first_failure); }
};

Result result_of(const FinishedRun& run);

/// Returns the lines of a command's stderr without those that report progress.
std::string without_progress(const std::string& errors);

/// Returns how far the build has come, or "" if the command isn't building.
std::string build_progress(const std::string& errors);

}  // namespace octet::watch
