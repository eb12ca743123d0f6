#pragma once

#include <string>

#include "graders/harness/results/palette.h"
#include "graders/harness/results/results.h"

/// The scorecard's sections about tests that couldn't judge the solution, because code is missing
/// or broken, the machine has failed, or the run has ended early. Most are empty if there are none.
namespace octet::grading {

/// One line per place where code is missing, instead of one block per test that needs it.
std::string missing_locations(const Results& results, const Palette& palette);

/// How to proceed if a test needs a solution to an earlier stage that the student lacks.
std::string earlier_stage_advice(const Results& results);

/// If every test that ran stopped at unwritten code, returns the first such test, provided that the
/// code belongs to this stage. Otherwise returns null.
const TestResult* first_if_untouched(const Results& results);

/// Names the lesson and the file with which to start, given the result of first_if_untouched().
std::string where_to_begin(const Results& results, const TestResult& first);

/// Lists each compile error along with the affected parts.
std::string compile_errors(const Results& results, const Palette& palette);

/// Lists each machine fault along with the number of affected tests.
std::string machine_faults(const Results& results, const Palette& palette);

/// Says how many tests are unfinished, and why.
std::string unfinished_tests(const Results& results);

}  // namespace octet::grading
