#include "tools/shared/grading/grader_run.h"

#include <fmt/format.h>

#include <csignal>
#include <cstdio>

#include "runtime/temporary_folder.h"
#include "runtime/terminal/capabilities.h"
#include "runtime/terminal/screen.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/parse_json.h"

namespace octet::lab {
namespace {

/// Describes any failure for which the solution isn't to blame. Since graders write results
/// incrementally, an abnormal exit leaves partial results that we must not use.
std::optional<std::string> machine_fault_of(const GraderRun& ran,
                                            const std::optional<Grade>& results) {
  const nlohmann::json json = parse_json(ran.json);
  if (json.contains("machine_fault")) return json["machine_fault"].get<std::string>();

  switch (ran.status) {
    case 0:
      if (results && results->complete) return std::nullopt;
      return "the grader ended without a scorecard";
    case 1:
    case 128 + SIGINT:
      return std::nullopt;
    case 2:
      if (!results) return std::nullopt;
      return "the grader could not write its results";
    case 128 + SIGKILL:
      return "the grader was killed; does it have enough memory?";
    default:
      return fmt::format("the grader ended with status {}. {}", ran.status, last_line(ran.output));
  }
}

/// Runs a grader whose report is meant for the `screen`. The report passes through `file` so that
/// we can count its rows, whereas the progress on stderr appears at once.
GraderRun run_on_screen(const Command& grader, Screen screen, const std::filesystem::path& file) {
  Command command = {"env", fmt::format("COLUMNS={}", screen.columns),
                     fmt::format("LINES={}", screen.rows)};
  if (stdout_has_colors()) command.push_back(fmt::format("{}=1", relayed_colors_variable));
  add_words(command, {"sh", "-c", R"(exec "$@" >"$0")", file});
  add_words(command, grader);
  GraderRun ran{.status = run(command)};

  const std::string report = try_read_file(file).value_or("");
  fmt::print("{}", report);
  std::fflush(stdout);

  ran.rows_shown = count_rows(report, screen.columns);
  return ran;
}

GraderRun run_with(const Command& grader, GraderOutput output, const TemporaryFolder& folder) {
  if (output == GraderOutput::captured) {
    const Captured ended = capture(grader);
    return {.status = ended.status, .output = ended.output};
  }

  const std::optional<Screen> screen = stdout_screen();
  if (!screen) return {.status = run(grader)};
  return run_on_screen(grader, *screen, folder.path() / "report.txt");
}

}  // namespace

Grade GraderRun::grade() const {
  if (verdict) return *verdict;
  if (machine_fault) throw NoResult(*machine_fault);

  const std::string reason = last_line(output);
  const std::string prefix = "grade: ";
  throw UsageError(reason.starts_with(prefix) ? reason.substr(prefix.size())
                                              : "the grader has no results: " + reason);
}

GraderRun run_grader(Command grader, GraderOutput output) {
  const TemporaryFolder folder;
  const std::filesystem::path file = folder.path() / "results.json";
  add_words(grader, {"--json", file});

  GraderRun ran = run_with(grader, output, folder);
  ran.json = try_read_file(file).value_or("");
  const std::optional<Grade> results = read_grade(file);
  ran.machine_fault = machine_fault_of(ran, results);
  if (ran.status <= 1 && !ran.machine_fault) ran.verdict = results;
  return ran;
}

void add_each(Command& grader, const char* option, const std::vector<std::string>& values) {
  for (const std::string& value : values) add_words(grader, {option, value});
}

}  // namespace octet::lab
