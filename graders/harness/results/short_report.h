#pragma once

#include <string>

#include "graders/harness/results/palette.h"
#include "graders/harness/results/results.h"
#include "runtime/terminal/screen.h"

namespace octet::grading {

/// A failure for a terminal: the sentence that explains it, as much of its story as fits into
/// `room`, and the commands that show more. It exceeds only a room of fewer than about 14 rows.
std::string short_report(const Results& results, const TestResult& failure, Screen room,
                         const Palette& palette);

}  // namespace octet::grading
