#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <iostream>
#include <optional>

#include "runtime/terminal/screen.h"
#include "tools/shared/grading/grader_program.h"
#include "tools/shared/grading/grader_run.h"
#include "tools/shared/project/parts.h"
#include "tools/shared/replay/origin.h"
#include "tools/shared/replay/record.h"
#include "tools/shared/replay/steps.h"
#include "tools/student/subcommands/any_language.h"
#include "tools/student/subcommands/stage_argument.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

struct Options {
  std::string stage;
  std::string test;
  std::uint64_t seed = 1;
  GraderRequest build;
  bool gdb = false;
  bool full = false;
  replay::Selection selection;
};

/// Runs the test under gdb, stopping in the handler of the event given by --until.
int debug(const replay::Job& job, const std::string& part, std::optional<std::uint64_t> until) {
  if (!is_installed("gdb")) throw Failure("gdb is not installed: sudo apt-get install gdb");
  Command command = {"gdb", "-q"};
  const Command to_handler = {"break octet::sim::stop_here", "run",
                              "eval \"tbreak %s::%s\", class_name, function", "delete 1",
                              "continue"};
  add_each(command, "-ex", until ? to_handler : Command{"run"});

  const std::string program = job.grader.front() + (part == my_tests_id ? "" : "." + part);
  add_words(command, {"--args", program, "--run-one", job.test, "--seed", std::to_string(job.seed),
                      "--traces", job.folder, "--keep-passing", "--stop-at",
                      std::to_string(until.value_or(0))});
  if (job.shrinks_schedule) command.push_back("--shrink-schedule");
  return run(command);
}

int print_run(const Project& project, const trace::Trace& trace, const fs::path& file,
              const Options& options) {
  constexpr std::size_t rows_after = 2;  // for the picture's command and the shell's prompt
  const std::optional<Screen> screen = stdout_screen();
  replay::Style style{.columns = screen.value_or(Screen()).columns,
                      .handlers = handlers_of(project, trace)};
  if (screen && !options.full) style.rows = screen->rows - std::min(screen->rows, rows_after);

  replay::write_steps(std::cout, trace, options.selection, style);
  const std::string view = "./lab view " + fs::proximate(file).string();
  if (options.selection.why.empty()) {
    fmt::print("\nas a picture:\n{}\n", view);
  } else if (!options.test.empty()) {
    fmt::print("  look      {}\n", view);
  }
  return trace.violation.empty() ? 0 : 1;
}

/// Prints the run that ./lab grade has saved, which needs no build.
int replay_latest_failure(const Project& project, const Options& options) {
  std::ifstream in(project.latest_failure(), std::ios::binary);
  if (!in)
    throw Failure("your last ./lab grade left no failed run to replay; name a stage and a test");

  trace::Trace trace;
  try {
    trace = trace::read_json_lines(in);
  } catch (const trace::ParseError& error) {
    throw Failure(
        fmt::format("the saved run is damaged ({}); run ./lab grade again", error.what()));
  }
  replay::check(trace, options.selection);
  return print_run(project, trace, project.latest_failure(), options);
}

int replay_test(const Project& project, const Options& options) {
  if (options.stage.empty()) return replay_latest_failure(project, options);
  const StageFolder stage = resolve_stage(project, options.stage).stage;

  GraderRequest request = options.build;
  if (request.on_reference) check_earlier_references(project, stage);
  if (options.gdb && request.sanitizer.empty()) request.sanitizer = "debug";
  request.parts = request.program.empty() ? ids_of(select_parts(stage, {}, {options.test}))
                                          : program_parts(stage, {}, {options.test});
  if (request.parts.empty()) {
    throw UsageError(
        fmt::format("there is no test {} (see ./lab grade {} --list)", options.test, stage.number));
  }

  const GraderProgram grader(project, stage, request);
  replay::Job job{.grader = grader.command(),
                  .test = options.test,
                  .seed = options.seed,
                  .folder = project.state() / "replay"};
  if (options.gdb && !options.selection.until) return debug(job, request.parts.front(), {});

  job.shrinks_schedule = true;
  const trace::Trace trace = replay::record(job);
  replay::check(trace, options.selection);
  if (options.gdb) {  // for an effect, we stop in the handler that produced it
    job.shrinks_schedule = trace.world == "playback";
    const trace::Event& event = trace.events.at(*options.selection.until - 1);
    const bool is_effect = event.kind > trace::Event::Kind::input && event.cause > 0;
    return debug(job, request.parts.front(), is_effect ? event.cause : *options.selection.until);
  }

  return print_run(project, trace, job.trace_file(), options);
}

void define(CLI::App& app, Options& options) {
  CLI::Option* const stage = app.add_option("STAGE", options.stage);
  stage->needs(app.add_option("TEST", options.test));
  app.add_option("--seed", options.seed);
  add_reference_flag(app, options.build.kind);
  app.add_option("--until", options.selection.until);
  app.add_option("--node", options.selection.node);
  app.add_flag("--gdb", options.gdb);
  app.add_option("--why", options.selection.why)
      ->expected(0, 1)
      ->default_str(replay::variable_of_failure)
      ->excludes("--gdb");
  app.add_flag("--full", options.full);
  app.add_option("--sanitizer", options.build.sanitizer)
      ->check(CLI::IsMember({"address", "thread"}));
  app.add_option("--program", options.build.program)
      ->check(check_program)
      ->excludes("--reference", "--gdb", "--sanitizer");
  app.add_flag("--on-reference", options.build.on_reference)
      ->excludes("--reference", "--gdb", "--sanitizer", "--program");
  add_drill_flag(app, options.build.kind)->excludes("--program");

  // These choose what to run, whereas the latest failure has been run already.
  for (const char* const name :
       {"--seed", "--reference", "--gdb", "--sanitizer", "--program", "--on-reference", "--drill"})
    app.get_option(name)->needs(stage);
}

const Subcommand subcommand("replay", define, replay_test);

}  // namespace
}  // namespace octet::lab
