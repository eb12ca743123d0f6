#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "tools/maintainer/selftest/graders/verdict.h"
#include "tools/shared/grading/grader_run.h"

namespace octet::selftest {

struct GraderOptions {
  std::uint64_t first_seed = 1;
  int seeds = 1;
  /// If set, only the first three seeds run every test. The remaining seeds run only the tests that
  /// depend on the seed, using one process per test.
  bool randomized = false;
  int jobs = 1;                         // number of tests to run in parallel
  bool verdict_only = false;            // skip failure diagnostics
  bool has_further_seeds = true;        // graders/harness/further_seeds.h
  std::vector<std::string> tests = {};  // empty means all
  int variant = 0;                      // 0 is the reference
  lab::Command arguments = {};          // extra arguments for the grader
};

/// Runs a grader and records the results or the error in `graded`.
void run_grader(const std::filesystem::path& program, const GraderOptions& options,
                GradedSolution& graded);

}  // namespace octet::selftest
