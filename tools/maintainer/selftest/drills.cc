#include <fmt/ranges.h>

#include <algorithm>
#include <fstream>

#include "runtime/trace/json_lines.h"
#include "tools/maintainer/selftest/browser.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/building/build.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/grader_run.h"
#include "tools/shared/replay/handlers.h"
#include "tools/student/drill/working_folder.h"
#include "tools/student/view/pages.h"
#include "viewer/recording.h"

namespace octet::selftest {
namespace {

/// Returns a planted line that clang-format would change, or "" if the bug blends in.
std::string misformatted_line(const lab::Project& project, const variants::Sources& correct,
                              const variants::Sources& buggy) {
  const TemporaryFolder folder;
  std::filesystem::copy(project.root() / ".clang-format", folder.path());
  for (const auto& [name, text] : buggy) {
    if (text == correct.at(name)) continue;
    lab::write_with_folders(folder.path() / name, text);
    const std::vector<std::string> inconspicuous = lab::lines_of(
        correct.at(name) + lab::capture({"clang-format-22", folder.path() / name}).output);
    for (const std::string& line : lab::lines_of(text)) {
      if (!std::ranges::contains(inconspicuous, line)) return line;
    }
  }
  return "";
}

/// Runs the drill's test on its bug, and saves the failed run in the folder `traces`.
lab::TestResult run_drill(const lab::GraderProgram& grader, const drill::Drill& drill,
                          const std::filesystem::path& traces) {
  lab::Command command = {"env", fmt::format("OCTET_VARIANT={}", drill.bug.number())};
  lab::add_words(command, grader.command());
  lab::add_words(command, {"--test", drill.test, "--traces", traces});
  return lab::run_grader(command).grade().tests.at(0);
}

/// Returns the page that ./lab view makes of a trace.
std::string page_of(const lab::Project& project, const std::filesystem::path& lesson,
                    const std::filesystem::path& trace_file, const variants::Sources& sources) {
  std::ifstream lines(trace_file);
  const trace::Trace trace = trace::read_json_lines(lines);
  const view::Marks marks{.handlers = replay::locate_handlers(trace, sources, "drill")};
  return lab::viewer_page(project, view::script_of(trace, nullptr, marks), lesson);
}

void check_drills_of(const lab::Project& project, const lab::StageFolder& stage,
                     const lab::Part& part, Checks& checks) {
  auto [drills, all] = drill::read_pool(stage, part);
  std::ranges::copy(drill::read_pool(stage, part, drill::exam_file).drills,
                    std::back_inserter(drills));
  if (drills.empty()) return;

  for (const drill::Drill& each : drills) all.push_back(each.bug);
  const auto grader =
      drill::build_variants(project, stage, drill::sources_with_all(stage, part, all), part.id);

  lab::Command tests;
  for (const std::string& suite : part.suites) tests.push_back(suite + ".*");
  const auto failed = drill::grade_variant(grader, 0, tests).failed_tests();
  checks.push_back(
      {"a repaired drill of " + part.id + " passes", fmt::to_string(fmt::join(failed, ", "))});

  Browser browser(project.root(), lab::build_folder(project, "dev") / "drill-pages" / part.id);
  bool has_pages = false;

  for (const drill::Drill& each : drills) {
    const TemporaryFolder traces;
    const lab::TestResult test = run_drill(grader, each, traces.path());
    if (!test.trace_file.empty()) {
      std::ofstream(browser.file(each.bug.name + ".html"))
          << page_of(project, stage.folder / part.lesson(), test.trace_file,
                     drill::sources_with(stage, part, each.bug));
      browser.add_test(each.bug.name, "cards.js");
      has_pages = true;
    }

    std::string problem =
        test.violation.rule == each.rule
            ? ""
            : "the failure cites a different rule than the drill's report: " + test.first_message();
    if (test.passed) problem = "the buggy code unexpectedly passes " + each.test;
    if (std::ranges::count(all, each.bug.number(), &variants::Variant::number) > 1)
      problem = "the bug is listed twice";
    checks.push_back({each.bug.name + " fails as its report says", problem});
    checks.push_back({each.bug.name + " is formatted like the code around it",
                      misformatted_line(project, drill::sources_with(stage, part),
                                        drill::sources_with(stage, part, each.bug))});
  }

  if (!has_pages) return;
  const Checks of_pages =
      find_browser().empty() ? Checks{skipped("chromium is missing")} : browser.run_tests();
  std::ranges::copy(of_pages, std::back_inserter(checks));
}

}  // namespace

Checks check_drills(const Request& request) {
  Checks checks;
  for (const lab::StageFolder& stage : request.stages) {
    for (const lab::Part& part : stage.parts) {
      if (request.has_part(part.id)) check_drills_of(request.project, stage, part, checks);
    }
  }
  return checks;
}

}  // namespace octet::selftest
