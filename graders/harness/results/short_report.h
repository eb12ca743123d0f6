#pragma once

#include <string>

#include "graders/harness/results/palette.h"
#include "graders/harness/results/results.h"
#include "runtime/terminal/screen.h"

namespace octet::grading {

enum class WithCommands : bool { no, yes };

/// Formats a failure for a terminal, with an explanation, as many events as fit in `room`, and
/// commands for seeing more. The result fits unless `room` has fewer than about 14 rows.
std::string short_report(const Results& results, const TestResult& failure, Screen room,
                         const Palette& palette, WithCommands with_commands = WithCommands::yes);

}  // namespace octet::grading
