#pragma once

#include <string>
#include <string_view>

#include "tools/instructor/class/grading/attempt_results.h"

/// HTML helpers for reports, which are single files without scripts so that they can be emailed.
namespace octet::classroom {

/// Wraps `body` in a complete HTML document with our style sheet.
std::string page(std::string_view title, std::string_view body);

/// Returns a link to a student's report, where an empty name denotes the reference solution.
std::string link_to(const std::string& name);

/// Renders a progress bar for a `share` between 0 and 1.
std::string share_bar(double share);

/// Renders a failed test's messages, diagram (if any) and counterexample.
std::string failure_html(const lab::TestResult& test, const AttemptResults& results);

}  // namespace octet::classroom
