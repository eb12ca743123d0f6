#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <fstream>
#include <optional>

#include "runtime/temporary_folder.h"
#include "tools/shared/building/build.h"
#include "tools/shared/files/yaml_value.h"
#include "tools/shared/lessons/steps.h"
#include "tools/student/subcommands/any_language.h"
#include "tools/student/subcommands/grading_job.h"
#include "tools/student/subcommands/stage_argument.h"
#include "tools/student/subcommands/subcommand.h"
#include "tools/student/subcommands/watch.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

using Kind = grading::GradedCode::Kind;

/// Raw command-line options, which resolve() validates.
struct Options {
  std::string stage;
  GraderRequest build;
  std::string submission;
  GradingJob::Selection selection;
  GradingJob::Settings settings;
  bool unsealed = false;
  bool watch = false;
};

/// Checks before the run that the results file can be written.
void check_writable(const std::string& file) {
  if (file.empty()) return;
  const bool existed = fs::exists(file);
  if (!std::ofstream(file, std::ios::app)) {
    throw Failure(fmt::format("cannot write {}; choose another file for the results", file));
  }
  if (!existed) fs::remove(file);
}

Kind kind_of(const Options& options) {
  if (!options.build.program.empty()) return Kind::program;
  if (!options.submission.empty()) return Kind::submission;
  if (options.build.kind == SolutionKind::drill) return Kind::drill;
  return options.build.kind == SolutionKind::reference ? Kind::reference : Kind::starter;
}

GradingJob resolve(const Project& project, const Options& options) {
  const auto [stage, named] = resolve_stage(project, options.stage, options.selection.parts);
  check_has_parts(stage);
  GradingJob job{.project = project,
                 .stage = stage,
                 .kind = kind_of(options),
                 .submission = options.submission,
                 .build = options.build,
                 .selection = options.selection,
                 .settings = options.settings};

  if (job.kind == Kind::submission) job.build.sealed = !options.unsealed;

  auto& [parts, tests, seeds, step] = job.selection;
  parts = named;
  if (job.kind == Kind::drill && parts.empty() && !are_my_tests(job.parts())) {
    parts = {
        YamlValue::load(project.solution(stage, job.build.kind) / incident_file).at("part").text()};
  }

  job.settings.has_safety_cap = !step && job.kind != Kind::drill;
  if (step) {
    if (parts.size() != 1) throw UsageError("--step needs exactly one part, such as 1a");
    check_part_ids(stage, parts);
    tests = tests_through(stage, job.parts().front(), *step);
  }
  if (job.kind == Kind::program) parts = program_parts(stage, parts, tests);

  if (job.kind == Kind::reference) job.build.on_reference = false;  // redundant with --reference
  if (job.build.on_reference) check_earlier_references(project, stage);

  const bool is_for_points =
      job.build.sealed || job.kind == Kind::submission || !job.settings.gradescope.empty() ||
      std::ranges::any_of(parts, [](const std::string& id) { return id != my_tests_id; });
  if (is_for_points && are_my_tests(job.parts())) {
    throw UsageError(
        "your own tests cannot be combined with a part, --sealed, --submission or --gradescope");
  }

  for (const auto& file : {job.settings.json, job.settings.junit, job.settings.gradescope}) {
    check_writable(file);
  }
  return job;
}

int grade(const GradingJob& job) {
  return job.kind == Kind::submission ? grade_submission(job) : build_and_grade(job);
}

std::optional<Grade> grade_for_watch(GradingJob job, const std::optional<TestResult>& only) {
  if (only)
    job.selection = {.tests = {only->name}, .seeds = {"--seed", std::to_string(only->seed)}};
  const TemporaryFolder folder;
  job.settings.json = folder.path() / "results.json";

  try {
    if (const FileLock lock(job.project, "lock", "building");
        run({"env", "-C", job.project.root(), "tools/repair-build"}) != 0) {
      throw Failure("cannot check the build; remove build/ and run this again");
    }
    const int status = grade(job);
    if (status == 2 && only) return Grade();  // the test no longer exists
    if (status == 2 || status == 128 + SIGINT) std::exit(status);
  } catch (const Failure& failure) {
    fmt::print(stderr, "lab: {}\n", failure.what());
  }
  return read_grade(job.settings.json);
}

int run_grade(const Project& project, const Options& options) {
  const GradingJob job = resolve(project, options);
  if (!options.watch) return grade(job);

  const char* const solution = name_of(job.build.kind);
  std::vector<fs::path> folders = {job.stage.folder / solution, job.stage.folder / my_tests_folder};
  for (const std::string& used : job.stage.uses) {
    folders.push_back(project.stage(used.substr(0, 1)).folder / solution);
  }
  if (job.kind == Kind::submission) folders = {job.submission};
  watch(folders, [&](const auto& only) { return grade_for_watch(job, only); });
}

void define(CLI::App& app, Options& options) {
  app.add_option("STAGE", options.stage)->required();
  app.add_option("--part", options.selection.parts)->allow_extra_args(false);
  app.add_option("--test", options.selection.tests)->allow_extra_args(false);
  app.add_option("--step", options.selection.step)->excludes("--test");

  for (const char* const name : {"--seed", "--seeds", "--soak"}) {
    add_forwarded_option(app, name, options.selection.seeds);
  }
  for (const char* const name : {"--time-limit", "--jobs"}) {
    add_forwarded_option(app, name, options.settings.forwarded);
  }
  for (const char* const name : {"--prints", "--full"}) {
    app.add_flag_callback(name,
                          [name, &options] { options.settings.forwarded.emplace_back(name); });
  }
  app.add_flag_callback("--my-tests",
                        [&options] { options.selection.parts.emplace_back(my_tests_id); })
      ->excludes("--step");

  add_reference_flag(app, options.build.kind);
  app.add_option("--submission", options.submission)->excludes("--reference");
  app.add_flag("--on-reference", options.build.on_reference);
  app.add_flag("--sealed", options.build.sealed);
  app.add_flag("--unsealed", options.unsealed)->excludes("--sealed");
  app.add_flag("--weak-jail", options.settings.accepts_weak_jail)->excludes("--unsealed");

  app.add_flag("--list", options.settings.only_lists);
  app.add_option("--json", options.settings.json);
  app.add_option("--junit", options.settings.junit);
  app.add_option("--gradescope", options.settings.gradescope);

  app.add_option("--sanitizer", options.build.sanitizer)
      ->check(CLI::IsMember({"address", "thread"}))
      ->excludes("--submission", "--sealed", "--on-reference");
  app.add_option("--program", options.build.program)
      ->check(check_program)
      ->excludes("--reference", "--submission", "--on-reference", "--sealed", "--sanitizer",
                 "--gradescope");
  add_drill_flag(app, options.build.kind)->excludes("--submission", "--program");
  app.add_flag("--watch", options.watch)
      ->excludes("--json", "--junit", "--gradescope", "--list", "--program");
}

const Subcommand subcommand("grade", define, run_grade);

}  // namespace
}  // namespace octet::lab
