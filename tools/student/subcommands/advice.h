#pragma once

#include <cstddef>
#include <optional>

#include "tools/shared/grading/grades.h"
#include "tools/student/subcommands/grading_job.h"

/// What ./lab grade prints after the scorecard.
namespace octet::lab {

struct Grades {
  const Grade& now;       // of the tests that this run has finished
  const Grade& previous;  // as saved before this run
  /// Includes the earlier results of other tests. Empty unless the run shows a student's progress.
  const std::optional<Grade>& saved;
};

/// Tells the student if a test stopped at another part of this stage, which she could borrow.
void offer_our_parts(const GradingJob& job, const Grade& grade);

/// Prints the warnings about her code and her next step. On a terminal, they only get the room that
/// a failure report of `report_rows` has left.
void print_advice(const GradingJob& job, const Grades& grades, std::size_t report_rows);

}  // namespace octet::lab
