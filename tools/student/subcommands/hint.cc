#include "tools/student/hints/hint.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <ranges>

#include "runtime/terminal/capabilities.h"
#include "runtime/terminal/screen.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/building/error_report.h"
#include "tools/shared/files/files.h"
#include "tools/shared/lessons/steps.h"
#include "tools/shared/project/parts.h"
#include "tools/student/compare/step_changes.h"
#include "tools/student/hints/offer.h"
#include "tools/student/hints/static_analysis.h"
#include "tools/student/subcommands/stage_argument.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

constexpr const char* last_resort =
    "The hints have run out, so we ask clang-tidy to look for C++ mistakes in your files.\n";

struct Options {
  std::string subject;  // "4", "4a" or empty
  std::string results;
  bool all = false;
};

/// Returns the stage identified by a word such as "4" or "4a", or all stages if `word` is empty.
std::vector<StageFolder> stages_of(const Project& project, const std::string& word) {
  if (word.empty()) return project.stages();
  return {resolve_stage(project, word).stage};
}

/// Reads the grade from a --results file, which must belong to one of the `named` stages.
hints::Graded read_results(const Project& project, const std::string& file,
                           const std::vector<StageFolder>& named) {
  if (!std::filesystem::is_regular_file(file)) throw Failure("there is no file " + file);
  const std::optional<Grade> grade = read_stored_grade(file);
  if (!grade) throw Failure(file + " does not contain results from ./lab grade --json");
  const StageFolder stage = project.stage(std::to_string(grade->stage));
  if (std::ranges::contains(named, stage.number, &StageFolder::number)) {
    return {.grade = without_unfinished_tests(*grade)};
  }
  throw UsageError(fmt::format("{} has results of stage {}", file, stage.number));
}

void print_hint(const std::string& hint) {
  const std::string text = printable(hint);
  const std::optional<Screen> screen = stdout_screen();
  fmt::print("{}", screen ? wrap_text(Page(text).unwrapped(), screen->columns) : text);
  std::fflush(stdout);
}

void ask_for_failure(const std::optional<hints::Graded>& graded, const std::string& subject) {
  if (graded && !graded->drill.empty()) {
    fmt::print("A hint needs a test that fails in your open drill: ./lab drill {}\n",
               graded->drill);
    return;
  }
  fmt::print("A hint needs a test that fails in code that you have written: ./lab grade {}{}\n",
             subject, graded ? printable_line(graded->grade.options) : "");
}

/// Returns the compile error in her code if it is more recent than the grade of its stage, or if
/// it has kept the `part` that she asks about from being graded.
std::optional<BrokenBuild> current_compile_error(const Project& project,
                                                 const std::vector<StageFolder>& named,
                                                 const std::string& part) {
  const std::optional<BrokenBuild> broken = find_broken_build(project);
  if (!broken || broken->folder.ends_with("/reference/")) return std::nullopt;

  const SavedGrades saved(project);
  const auto is_newer_grade = [&](const StageFolder& stage) {
    return saved.saved_at(stage.number) > last_write_time(broken_build_file(project));
  };
  const auto stage = std::ranges::find_if(named, [&](const StageFolder& each) {
    return broken->folder.starts_with(each.folder.filename().string() + '/');
  });
  if (stage == named.end()) return std::nullopt;
  if (std::ranges::none_of(named, is_newer_grade)) return broken;

  const Grade grade = saved.last(stage->number).value_or(Grade());
  const bool is_broken = std::ranges::any_of(grade.tests, [&](const TestResult& test) {
    return test.part_state == PartState::broken && !test.earlier &&
           (part.empty() || test.part == part);
  });
  return is_broken ? broken : std::nullopt;
}

void explain_compile_error(const BrokenBuild& broken) {
  constexpr std::size_t quoted_lines = 6;
  const std::vector<std::string> lines = lines_of(broken.report);
  print_wrapped(fmt::format(
      "Your code does not compile, so its tests cannot run. Begin at this line, since one mistake "
      "often causes several errors:\n  {}\n\n",
      printable_line(broken.location)));
  fmt::print("{}\n\nThe compiler's full output is in .lab/build.log\n",
             printable(fmt::to_string(fmt::join(lines | std::views::take(quoted_lines), "\n"))));
}

/// Returns the offer of our solution to the step that she is stuck at, or "" if there is none.
std::string offer_our_step(const StageFolder& stage, const Part& part, const Grade& grade) {
  const std::optional<int> step = current_step(steps_of(stage, part), grade, part.id);
  if (!step || !compare::has_steps(stage, part)) return "";
  return fmt::format(
      "If you are still stuck, look at our solution to just this step{}:\n"
      "  ./lab compare {} --step {}\n",
      is_inside_watch() ? " (press s)" : "", part.id, *step);
}

int hint(const Project& project, const Options& options) {
  const std::vector<StageFolder> named = stages_of(project, options.subject);
  const bool names_stage = options.subject == std::to_string(named.front().number);
  const std::string part = names_stage ? "" : options.subject;

  if (const auto broken = current_compile_error(project, named, part);
      broken && options.results.empty()) {
    explain_compile_error(*broken);
    return 0;
  }

  const auto graded = options.results.empty() ? hints::latest_grade(project, named, part)
                                              : read_results(project, options.results, named);
  const StageFolder stage =
      graded ? project.stage(std::to_string(graded->grade.stage)) : named.front();
  if (!hints::has_hints(stage.folder)) {
    fmt::print(
        "Your course gives no hints. docs/learn/failures.md explains how to read a failure.\n");
    return 0;
  }

  const Grade grade = graded ? graded->grade : Grade();
  std::vector<std::string> steps = hints::hints_for(grade, stage.folder, part);
  if (steps.empty()) {
    ask_for_failure(graded, part.empty() ? std::to_string(stage.number) : part);
    return 0;
  }

  const std::string stuck = part.empty() ? hints::part_to_explain(grade) : part;
  if (graded->is_of_starter && std::ranges::contains(stage.parts, stuck, &Part::id)) {
    const std::string offer = offer_our_step(stage, select_parts(stage, {stuck}).front(), grade);
    if (!offer.empty()) steps.back() += '\n' + offer;
  }

  const std::string mistaken = hints::part_with_mistake(grade, part);
  if (graded->is_of_starter && std::ranges::contains(stage.parts, mistaken, &Part::id)) {
    steps.emplace_back(last_resort);
  }

  if (!graded->drill.empty()) fmt::print("These hints are about drill {}.\n\n", graded->drill);
  const std::string key = graded->drill + hints::failure_key(grade, stage.folder, part);
  const std::string text = options.all ? fmt::to_string(fmt::join(steps, "\n"))
                                       : hints::next_hint(key, steps, project.state() / "hints");
  print_hint(text);
  if (text.ends_with(last_resort)) {
    print_hint('\n' + hints::analyze(project, stage, select_parts(stage, {mistaken}).front()));
  }
  return 0;
}

void define(CLI::App& app, Options& options) {
  app.add_option("PART", options.subject);
  app.add_flag("--all", options.all);
  app.add_option("--results", options.results);
}

const Subcommand subcommand("hint", define, hint);

}  // namespace
}  // namespace octet::lab
