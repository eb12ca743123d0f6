#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <optional>

#include "tools/shared/files/yaml_value.h"
#include "tools/shared/grading/grader_run.h"
#include "tools/shared/lessons/steps.h"
#include "tools/student/subcommands/any_language.h"
#include "tools/student/subcommands/grading_job.h"
#include "tools/student/subcommands/stage_argument.h"
#include "tools/student/subcommands/subcommand.h"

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
  Command for_watch;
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

/// Returns the options on the command line that ./lab watch should pass back to us.
Command options_for_watch(const CLI::App& app) {
  Command words;
  for (const CLI::Option* const option : app.get_options()) {
    const std::string name = option->get_name();
    if (option->get_positional() || name == "--watch" || name == "--step" || name == "--part") {
      continue;
    }

    for (const std::string& value : option->results()) {
      words.push_back(name);
      if (option->get_expected_min() > 0) words.push_back(value);
    }
  }
  return words;
}

/// Hands over to ./lab watch, which has a program of its own.
[[noreturn]] void watch(const GradingJob& job, const Options& options) {
  std::vector<std::string> parts = job.selection.parts;
  std::erase(parts, my_tests_id);

  Command command = {job.project.root() / "lab", "watch",
                     parts.size() == 1 ? parts.front() : std::to_string(job.stage.number)};
  if (job.selection.step) add_words(command, {"--step", std::to_string(*job.selection.step)});

  command.emplace_back("--");
  add_words(command, options.for_watch);
  if (parts.size() > 1) add_each(command, "--part", parts);
  exec(command);
}

int run_grade(const Project& project, const Options& options) {
  const GradingJob job = resolve(project, options);
  if (options.watch) watch(job, options);
  return job.kind == Kind::submission ? grade_submission(job) : build_and_grade(job);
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
  app.final_callback([&] { options.for_watch = options_for_watch(app); });
}

const Subcommand subcommand("grade", define, run_grade);

}  // namespace
}  // namespace octet::lab
