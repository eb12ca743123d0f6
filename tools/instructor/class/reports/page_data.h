#pragma once

#include <optional>
#include <string>

#include "runtime/html/templates.h"
#include "tools/instructor/class/grading/attempt_results.h"

/// Data for the templates that the class's page and the students' reports share. Both are single
/// files without scripts, so that they can be emailed.
namespace octet::classroom {

extern const html::Templates templates;

/// Returns "" for a grade that is pending.
std::string points_text(std::optional<double> points);

/// For bar.html.
long percent_of(double part, double whole);

/// For failure.html: a failed test's messages, diagram and counterexample.
nlohmann::json failure_data(const lab::TestResult& test, const AttemptResults& results);

}  // namespace octet::classroom
