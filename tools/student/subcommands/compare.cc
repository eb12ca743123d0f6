#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <map>
#include <optional>
#include <set>

#include "runtime/terminal/screen.h"
#include "tools/shared/building/build.h"
#include "tools/shared/lessons/lesson.h"
#include "tools/shared/lessons/steps.h"
#include "tools/shared/project/parts.h"
#include "tools/student/compare/differences.h"
#include "tools/student/compare/our_files.h"
#include "tools/student/compare/released.h"
#include "tools/student/compare/table.h"
#include "tools/student/plan/route.h"
#include "tools/student/subcommands/ssh_advice.h"
#include "tools/student/subcommands/stage_argument.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;
using compare::Measurements;
using compare::Row;

struct Options {
  std::string stage;
  std::vector<std::string> parts;
  std::optional<int> step;
  std::uint64_t seed = 1;
  bool on_reference = false;
  bool only_differences = false;
};

/// Loads the released measurements when our solution is not in this tree.
Measurements released(const StageFolder& stage, std::uint64_t seed) {
  const std::optional<Measurements> ours = compare::released_measurements(stage);
  if (!ours) {
    throw Failure(fmt::format("this tree has neither our solution of stage {} nor its measurements",
                              stage.number));
  }
  if (seed != compare::released_seed) {
    throw Failure(fmt::format("our measurements of stage {} are available only for seed {}",
                              stage.number, compare::released_seed));
  }
  return *ours;
}

/// Prints what contributes most to a row's cost in one solution, and returns the trace of that run.
fs::path print_causes(const Project& project, const Row& row, const compare::Solution& solution,
                      std::uint64_t seed) {
  const bool is_ours = solution.kind() == SolutionKind::reference;
  fs::path trace = project.state() / "compare" / name_of(solution.kind()) / "run.jsonl";

  std::fflush(stdout);
  Command command = {build_tool(project, "explain_cost"), "--test", row.measure.test};
  add_words(command, {"--seed", std::to_string(seed), "--out", trace});
  add_words(command, {"--counted", std::to_string(static_cast<int>(row.measure.counted))});
  add_words(command, {"--label", is_ours ? "our solution" : "your solution", "--"});
  add_words(command, solution.grader());
  if (run(command) != 0) throw Failure("cannot explain the cost of " + row.measure.test);
  return trace;
}

/// Prints a breakdown of a row's cost and, if our solution is available, draws both runs side by
/// side.
void explain(const Project& project, const Row& row, const compare::Solution& yours,
             const compare::Solution* ours, std::uint64_t seed) {
  constexpr const char* shares[] = {"messages", "estimated bytes", "records", "timers that fire"};
  print_wrapped(fmt::format("\n{}: {}\nThe {} in one run of {}:\n", row.part, row.measure.title,
                            shares[static_cast<std::size_t>(row.measure.counted)],
                            row.measure.test));

  const fs::path your_run = print_causes(project, row, yours, seed);
  if (ours == nullptr) return;

  const fs::path our_run = print_causes(project, row, *ours, seed);
  const fs::path page = project.state() / "compare" / (row.measure.test + ".html");
  must_run(
      {build_tool(project, "lab_view"), "view", your_run, "--compare", our_run, "--out", page});
  print_wrapped("Both runs side by side: " + fs::proximate(page).string());
  suggest_scp(page);
}

/// Names the lesson's sections about the costs that are much higher than ours.
void suggest_sections(const StageFolder& stage, const Part& part, const std::vector<Row>& rows) {
  std::map<std::string, std::set<std::string>> headings_by_page;
  for (const Row& row : rows) {
    if (row.part != part.id || !row.is_much_worse()) continue;
    const std::string& heading = row.measure.heading;
    headings_by_page[page_with_section(stage.folder / part.lesson(), heading)].insert(heading);
  }

  for (const auto& [page, headings] : headings_by_page) {
    print_wrapped(fmt::format("\nRead \"{}\" in {}\n", fmt::join(headings, "\" and \""),
                              (stage.folder.filename() / part.lesson() / page).string()));
  }
}

/// Explains why measures are missing from the table.
void print_gaps(const std::vector<Part>& parts, const std::vector<Row>& rows,
                const Measurements& yours) {
  if (!yours.failed.empty()) {
    print_wrapped(
        fmt::format("These tests were not measured, because your solution fails them: {}\n",
                    fmt::join(yours.failed, ", ")));
  }

  for (const Part& part : parts) {
    if (std::ranges::contains(rows, part.id, &Row::part) ||
        !std::ranges::contains(yours.tests, part.id, &compare::PassedTest::part)) {
      continue;
    }
    print_wrapped(fmt::format("This tree has no measurements of our solution to {}.\n", part.id));
  }
}

/// Prints the table for `parts`, all of which define a measure, and breaks down the large costs.
void compare_costs(const Project& project, const StageFolder& stage, const std::vector<Part>& parts,
                   const Options& options) {
  std::optional<compare::Solution> reference;
  if (std::ranges::all_of(parts, [&](auto& part) { return has_reference(project, part.id); })) {
    reference.emplace(project, stage, parts, SolutionKind::reference);
  }
  const Measurements ours =
      reference ? reference->measure(options.seed) : released(stage, options.seed);
  const compare::Solution starter(project, stage, parts, SolutionKind::starter,
                                  options.on_reference);
  const Measurements yours = starter.measure(options.seed);

  const std::vector<Row> rows = rows_of(compare::read_measures(stage), yours, ours);
  if (!rows.empty()) {
    fmt::print("{}\nLower costs are better, but they do not affect your score.\n",
               table(parts, rows));
  }
  print_gaps(parts, rows, yours);

  for (const Row& row : rows) {
    if (!stage.nodes || !row.is_much_worse() || !row.measure.logged.empty()) continue;
    explain(project, row, starter, reference ? &*reference : nullptr, options.seed);
  }
  for (const Part& part : parts) suggest_sections(stage, part, rows);
}

/// Returns the parts that the student has worked on. An elective without files of its own counts as
/// started as soon as the part that it extends does, so we include it only once it is done.
std::vector<Part> parts_worked_on(const Project& project, const StageFolder& stage) {
  const std::vector<Part> edited = edited_parts(stage);
  std::vector<Part> parts = started_parts(stage);
  std::erase_if(parts, [&](const Part& part) {
    return !part.on_main_path && !std::ranges::contains(edited, part.id, &Part::id) &&
           !plan::is_done(project, part);
  });
  return parts;
}

/// Returns false if her code doesn't compile, which needn't keep her from reading ours.
bool try_comparing_costs(const Project& project, const StageFolder& stage, std::vector<Part> parts,
                         const Options& options) try {
  std::erase_if(parts, [&](const Part& part) {
    return !exists(stage.grader() / part.folder / measures_file);
  });
  if (options.on_reference) check_earlier_references(project, stage);
  if (!parts.empty()) compare_costs(project, stage, parts, options);
  return true;
} catch (const DoesNotCompile& problem) {
  fmt::print(stderr, "lab: {}\n", problem.what());
  return false;
}

void compare_files(const Project& project, const StageFolder& stage,
                   const std::vector<Part>& parts) {
  const Grade grade = SavedGrades(project).last(stage.number).value_or(Grade());
  SolutionFiles ours;
  for (const Part& part : parts) {
    if (!has_reference(project, part.id)) {
      fmt::print("Your course hasn't released our solution to {}.\n", part.id);
      continue;
    }

    const auto steps = compare::read_steps(project, stage, part);
    for (const auto& [name, text] : compare::our_files(stage, part, steps, grade))
      ours[name] = text;
  }
  if (ours.empty()) return;

  const fs::path walkthrough = stage.folder.filename() / "reference/README.md";
  if (exists(project.root() / walkthrough)) {
    fmt::print("\nA walkthrough of our solution: {}\n", walkthrough.string());
  }
  compare::open_differences(project, stage, ours);
}

int compare_solutions(const Project& project, const StageFolder& stage, const Options& options) {
  const std::vector<Part> parts =
      options.parts.empty() ? parts_worked_on(project, stage) : select_parts(stage, options.parts);
  if (parts.empty()) {
    throw Failure(fmt::format(
        "you have not begun stage {0} yet; ./lab grade {0} says where to begin", stage.number));
  }

  const bool compiles =
      options.only_differences || try_comparing_costs(project, stage, parts, options);
  compare_files(project, stage, parts);
  return compiles ? exit_status::success : exit_status::failure;
}

/// Shows our solution only up to one step, so that the later steps stay unspoiled.
void show_step(const Project& project, const StageFolder& stage, const Part& part,
               const Options& options) {
  const std::vector<Step> steps = steps_of(stage, part);
  const int step = options.step.value();
  if (step < 1 || step > std::ssize(steps)) {
    throw UsageError(fmt::format("part {} has steps 1 to {}", part.id, steps.size()));
  }

  if (!compare::has_steps(stage, part)) {
    check_reference(project, part.id);
    throw Failure(fmt::format(
        "our solution to {0} isn't divided into steps; to see all of it: ./lab compare {0} --diff",
        part.id));
  }

  const compare::StepChanges changes = compare::read_steps(project, stage, part).at(step - 1);
  if (changes.empty()) {
    fmt::print("Step {} adds nothing to our solution, which already passes it.\n", step);
  } else if (options.only_differences) {
    SolutionFiles ours;
    for (const auto& [name, change] : changes) ours[name] = change.after;
    print_wrapped(fmt::format("Your files (-) and our solution after step {} (+):", step));
    compare::open_differences(project, stage, ours);
  } else {
    print_wrapped(fmt::format("What step {} of {}, \"{}\", adds to our solution:", step, part.id,
                              steps[step - 1].title));
    compare::show_changes(project, changes);
  }
}

int run_compare(const Project& project, Options options) {
  const auto [stage, named] = resolve_stage(project, options.stage, options.parts);
  options.parts = named;

  check_has_parts(stage);
  check_part_ids(stage, options.parts);
  if (!options.step) return compare_solutions(project, stage, options);

  if (options.parts.size() != 1) throw UsageError("--step needs exactly one part, such as 4b");
  show_step(project, stage, select_parts(stage, options.parts).front(), options);
  return 0;
}

void define(CLI::App& app, Options& options) {
  app.add_option("STAGE", options.stage)->required();
  app.add_option("--part", options.parts)->allow_extra_args(false);
  app.add_option("--seed", options.seed);
  app.add_flag("--on-reference", options.on_reference);
  app.add_option("--step", options.step)->excludes("--seed", "--on-reference");
  app.add_flag("--diff", options.only_differences)->excludes("--seed", "--on-reference");
}

const Subcommand subcommand("compare", define, run_compare);

}  // namespace
}  // namespace octet::lab
