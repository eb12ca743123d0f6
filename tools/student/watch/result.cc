#include "tools/student/watch/result.h"

#include <algorithm>

#include "runtime/support/exit_status.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"

namespace octet::watch {
namespace {

bool is_progress(const std::string& line) {
  return line.starts_with("building ") || line.starts_with("configuring") ||
         line.starts_with("installing ") || line.starts_with("waiting ");
}

/// A form feed precedes the report of a second run with a sanitizer, which says more.
std::string latest_report_first(const std::string& output) {
  const std::size_t page_break = output.find('\f');
  if (page_break == std::string::npos) return output;
  return output.substr(page_break + 1) + '\n' + output.substr(0, page_break);
}

/// Returns the FILE:LINE of each YOUR_CODE_HERE that the tests have reached.
std::vector<std::string> unwritten_places(const lab::Grade& grade) {
  std::vector<std::string> places;
  for (const lab::TestResult& test : grade.tests) {
    const std::string& code = test.missing_code;
    const std::string place = code.substr(0, code.find_first_of(": ", code.find(':') + 1));
    if (!place.empty() && !std::ranges::contains(places, place)) places.push_back(place);
  }
  return places;
}

}  // namespace

Result result_of(const FinishedRun& run) {
  using enum Result::Kind;
  const bool is_verdict = run.status == exit_status::success || run.status == exit_status::failure;

  if (is_verdict && run.grade && run.grade->complete) {
    Result result{.kind = failed, .report = latest_report_first(run.output), .grade = *run.grade};
    if (run.status == exit_status::success) result.kind = passed;
    if (result.kind == failed && result.failure() == nullptr) {
      result.places = unwritten_places(result.grade);
      if (!result.places.empty()) result.kind = unwritten;
    }
    return result;
  }

  if (run.status == exit_status::failure && run.broken_build) {
    return {
        .kind = broken,
        .report = run.broken_build->report + "The compiler's full output is in .lab/build.log\n",
        .places = {run.broken_build->location}};
  }
  return {.kind = no_result, .report = run.output + without_progress(run.errors)};
}

std::string without_progress(const std::string& errors) {
  std::string text;
  for (const std::string& line : lab::lines_of(errors)) {
    if (!is_progress(line)) text += line + '\n';
  }
  return text;
}

std::string build_progress(const std::string& errors) {
  const std::string line = lab::last_line(errors);
  return is_progress(line) ? line : "";
}

}  // namespace octet::watch
