#include "tools/shared/grading/grader_run.h"

#include <fmt/format.h>

#include <csignal>

#include "runtime/temporary_folder.h"
#include "tools/shared/console/errors.h"

namespace octet::lab {
namespace {

/// Describes any failure for which the solution isn't to blame, or returns "". Since graders write
/// results incrementally, an abnormal exit leaves partial results that we must not use.
std::string machine_fault_of(const GraderRun& ran, const std::optional<Grade>& results) {
  const auto json = nlohmann::json::parse(ran.json, nullptr, /*allow_exceptions=*/false);
  if (json.contains("machine_fault")) return json["machine_fault"];

  switch (ran.status) {
    case 0:
      return results && results->complete ? "" : "the grader ended without a scorecard";
    case 1:
    case 128 + SIGINT:
      return "";
    case 2:
      return results ? "the grader could not write its results" : "";
    case 128 + SIGKILL:
      return "the grader was killed; does it have enough memory?";
    default:
      return fmt::format("the grader ended with status {}. {}", ran.status, last_line(ran.output));
  }
}

}  // namespace

Grade GraderRun::grade() const {
  if (verdict) return *verdict;
  if (!machine_fault.empty()) throw NoResult(machine_fault);

  const std::string reason = last_line(output);
  const std::string prefix = "grade: ";
  throw UsageError(reason.starts_with(prefix) ? reason.substr(prefix.size())
                                              : "the grader has no results: " + reason);
}

GraderRun run_grader(Command grader, GraderOutput output) {
  const TemporaryFolder folder;
  const std::filesystem::path file = folder.path() / "results.json";
  add_words(grader, {"--json", file});
  const Captured ended =
      output == GraderOutput::shown ? Captured{run(grader), ""} : capture(grader);

  GraderRun ran{ended.status, ended.output, try_read_file(file).value_or("")};
  const std::optional<Grade> results = read_grade(file);
  ran.machine_fault = machine_fault_of(ran, results);
  if (ran.status <= 1 && ran.machine_fault.empty()) ran.verdict = results;
  return ran;
}

void add_each(Command& grader, const char* option, const std::vector<std::string>& values) {
  for (const std::string& value : values) add_words(grader, {option, value});
}

}  // namespace octet::lab
