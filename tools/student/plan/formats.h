#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/student/plan/schedule.h"

/// Renders a plan as text, CSV or iCalendar. For each week we list the parts, the reading for any
/// new part, and a goal that the grader can confirm.
namespace octet::plan {

std::string as_text(const std::vector<Week>& weeks);

/// Produces one row for each part in each week.
std::string as_csv(const std::vector<Week>& weeks);

/// Produces one event per week (RFC 5545), which requires the weeks to have dates. Importing
/// them replaces those of an earlier plan from the same `tree`, but not those of another course.
std::string as_calendar(const std::vector<Week>& weeks, const std::filesystem::path& tree);

}  // namespace octet::plan
