#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "graders/catalog/catalog.h"
#include "tools/maintainer/selftest/graders/verdict.h"
#include "tools/maintainer/selftest/suite.h"

namespace octet::selftest {

/// A variant and its results.
struct Trial {
  variants::Variant variant = {};
  GradedSolution graded = {};
  std::vector<std::string> tests = {};  // "Suite.*" selects a whole suite
  bool fail_fast = false;               // run the tests in order and stop at the first failure
  bool is_brief = false;                // run further seeds only if the first isn't enough
};

/// Creates a trial for each mutant and alternative of a stage, leaving `tests` empty. Throws
/// lab::Failure if a catalog is malformed.
std::vector<Trial> catalog_trials(const lab::StageFolder& stage);

/// Builds the grader containing all of a stage's variants and returns the path.
std::filesystem::path build_variants_grader(const Request& request, const lab::StageFolder& stage);

/// Whether the command line selects the trial's part and name.
bool is_selected(const Request& request, const Trial& trial);

/// Grades the trials in parallel using `program`, which must contain their variants. Calls to
/// `on_graded` are serialized and occur as each trial completes.
void grade(const Request& request, const std::filesystem::path& program, std::vector<Trial>& trials,
           const std::function<void(const Trial&)>& on_graded = {});

}  // namespace octet::selftest
