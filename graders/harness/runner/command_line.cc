#include "graders/harness/runner/command_line.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include "graders/harness/runner/googletest.h"
#include "runtime/support/run_main.h"

namespace octet::grading {
namespace {

constexpr auto hidden = "";

void add_options(CLI::App& app, GradeOptions& options) {
  app.add_flag("--list", options.list, "List the graded tests with part, points and claim");
  app.add_option("--part", options.parts, "Grade only this part; repeatable")->type_name("ID");
  app.add_option("--test", options.tests, "Run only this test; * matches anything; repeatable")
      ->type_name("Suite.Name");

  app.add_option("--seed", options.seed, "The first seed")->type_name("S")->capture_default_str();
  app.add_option("--seeds", options.seeds, "Run each test with N seeds, beginning with --seed")
      ->type_name("N")
      ->check(CLI::Range(1, 1'000'000));
  app.add_option("--soak", options.soak_minutes,
                 "Repeat the tests with the next seeds for this time")
      ->type_name("MINUTES")
      ->check(CLI::Range(0.0, 100'000.0));

  app.add_flag("--prints", options.run_one.shows_prints,
               "Show what the solution prints, even in tests that pass");
  app.add_flag("--full", options.full, "Show failures in full, even on a terminal");

  app.add_option("--jobs", options.jobs, "How many tests run at a time; default: one per core")
      ->type_name("N")
      ->check(CLI::Range(1, 1024));
  app.add_option("--time-limit", options.time_limit,
                 "End the whole run after this time; tests that have not finished then get no "
                 "points. Default: 60 for each seed")
      ->type_name("MINUTES")
      ->check(CLI::Range(0.0, 100'000.0));

  app.add_option("--json", options.json, "Write the results as JSON; repeatable")
      ->type_name("FILE")
      ->allow_extra_args(false);
  app.add_option("--junit", options.junit, "Write the results as JUnit XML")->type_name("FILE");
  app.add_option("--gradescope", options.gradescope, "Write the results for Gradescope")
      ->type_name("FILE");
}

/// Adds the hidden options that ./lab uses to describe the solution being graded.
void add_solution_options(CLI::App& app, GradedCode& solution) {
  const std::vector<std::string> names(GradedCode::kind_names.begin(),
                                       GradedCode::kind_names.end());
  const auto set_kind = [&solution, names](const std::string& name) {
    solution.kind = static_cast<GradedCode::Kind>(std::ranges::find(names, name) - names.begin());
  };
  app.add_option_function<std::string>("--solution", set_kind)
      ->check(CLI::IsMember(names))
      ->group(hidden);
  app.add_option("--source", solution.source)->group(hidden);
  app.add_flag("--on-reference", solution.on_reference)->group(hidden);
  app.add_option("--sanitizer", solution.sanitizer)->group(hidden);
  app.add_flag("--begun", solution.is_begun)->group(hidden);
}

/// A hidden, repeatable option whose values have the form KEY:TEXT.
void add_map_option(CLI::App& app, const char* name, std::map<std::string, std::string>& map) {
  const auto add = [&map](const std::vector<std::string>& values) {
    for (const std::string& value : values) {
      const std::size_t colon = value.find(':');
      map[value.substr(0, colon)] = value.substr(colon + 1);
    }
  };
  app.add_option_function<std::vector<std::string>>(name, add)->group(hidden);
}

/// Adds internal options, which are passed from ./lab to the grader or from the grader to child
/// processes, or used to test the grader itself.
void add_hidden_options(CLI::App& app, GradeOptions& options) {
  add_map_option(app, "--broken", options.broken);
  add_map_option(app, "--unlisted", options.unlisted);

  app.add_option("--safety-cap", options.safety_cap)->check(CLI::Range(0, 100))->group(hidden);
  app.add_option("--step-tests", options.steps)->group(hidden);
  app.add_option("--step-name", options.step_name)->group(hidden);
  app.add_option("--not-begun", options.not_begun)->group(hidden);

  app.add_option("--run-one", options.run_one.test)->group(hidden);
  app.add_option("--report-descriptor", options.run_one.report_descriptor)->group(hidden);
  app.add_option("--recording-descriptor", options.run_one.recording_descriptor)->group(hidden);
  app.add_flag("--explain-audit", options.run_one.explains_audit)->group(hidden);

  app.add_option("--traces", options.traces)->group(hidden);
  app.add_flag("--keep-passing", options.keep_passing)->group(hidden);
  app.add_flag("--keep-schedule", options.keeps_schedule)->group(hidden);
  app.add_flag("!--explain-first-step", options.explains_later_steps)->group(hidden);
  app.add_flag("--shrink-schedule", options.run_one.shrinks_schedule)->group(hidden);
  app.add_option("--schedule", options.run_one.schedule)->group(hidden);
  app.add_flag("--verdict-only", options.run_one.verdict_only)->group(hidden);
  app.add_flag("--coverage", options.run_one.checks_coverage)->group(hidden);
  app.add_flag("!--no-further-seeds", options.has_further_seeds)->group(hidden);
  app.add_flag("--together", options.seeds_in_one_process)->group(hidden);
  app.add_option("--worker", options.run_one.worker)->group(hidden)->allow_extra_args(false);

  app.add_option("--replay", options.run_one.replay)->group(hidden);
  app.add_option("--stop-at", options.run_one.stop_at)->group(hidden);
  app.add_option("--fatal-handler", options.run_one.fatal_handler)->group(hidden);

  app.add_option_function<int>(
         "--cpu-limit",
         [&options](const int& seconds) { options.limits.cpu = std::chrono::seconds(seconds); })
      ->group(hidden);
  app.add_option_function<int>("--wall-limit",
                               [&options](const int& milliseconds) {
                                 options.limits.wall = std::chrono::milliseconds(milliseconds);
                               })
      ->group(hidden);
  app.add_option_function<std::size_t>(
         "--memory-limit",
         [&options](const std::size_t& megabytes) { options.limits.memory = megabytes << 20; })
      ->group(hidden);
}

/// Raises the limits for stages with nodes. Their nemesis tests take up to 3 s, and must still pass
/// on a much slower machine.
void scale_for_nodes(Limits& limits) {
  limits.cpu *= 4;
  limits.wall *= 2;
}

/// Raises the wall-clock limit, because sealed grading requires a context switch for every event,
/// which is slow on a busy machine.
void scale_for_sealing(Limits& limits) {
  limits.is_sealed = true;
  limits.wall *= 4;
}

/// Lifts the limits for external programs so that choosing a slower language doesn't cost points.
/// The program adapter enforces separate limits.
void lift_for_program(Limits& limits) {
  limits.wall = limits.cpu = limits.handler = limits.sleep = std::chrono::hours(24);
  // Some language runtimes reserve terabytes of memory, and .NET does so using a sparse file.
  limits.memory = limits.resident = limits.file = SIZE_MAX;
}

#ifdef OCTET_DEBUG
constexpr int build_slowdown = 40;  // the largest slowdown we have measured in a debug build
#else
constexpr int build_slowdown = 1;
#endif

void scale_for_build(Limits& limits) {
  limits.cpu *= build_slowdown;
  limits.handler *= build_slowdown;
  limits.wall *= build_slowdown;
}

/// Derives defaults from the name of a part's program, such as "grade_4_reference.4a". Returns
/// false for any other program.
bool read_program_name(const Stage& stage, const std::string& name, GradeOptions& options) {
  const std::string id = name.substr(name.rfind('.') + 1);
  if (!std::ranges::contains(stage.parts, id, &Part::id)) return false;
  options.parts = {id};
  for (const auto kind : {GradedCode::Kind::reference, GradedCode::Kind::drill}) {
    const GradedCode code{.kind = kind};
    if (name.starts_with(fmt::format("grade_{}_{}", stage.number, code.name()))) {
      options.solution = code;
    }
  }
  return true;
}

/// The launcher sets the variable to the number of jobs for which there are CPUs and memory.
unsigned default_jobs() {
  const unsigned cpus = std::max(1U, std::thread::hardware_concurrency());
  const char* const text = std::getenv("CMAKE_BUILD_PARALLEL_LEVEL");
  const int affordable = text == nullptr ? 0 : std::atoi(text);
  return affordable > 0 ? std::min(cpus, static_cast<unsigned>(affordable)) : cpus;
}

void scale_for_seeds(Limits& limits, std::uint64_t seeds) {
  const auto times = static_cast<int>(seeds);
  limits.cpu *= times;
  limits.sleep *= times;
  limits.wall *= times;
}

}  // namespace

CommandLine read_command_line(const Stage& stage, int argc, char** argv) {
  GradeOptions options;
  options.jobs = default_jobs();
  if (stage.has_nodes) scale_for_nodes(options.limits);
  scale_for_build(options.limits);

  const std::string name = std::filesystem::path(argv[0]).filename();
  options.is_googletest =
      read_program_name(stage, name, options) && is_googletest_command(argc, argv);
  if (options.is_googletest) testing::InitGoogleTest(&argc, argv);  // removes its own flags

  CLI::App app(fmt::format("Runs the tests of {}.", stage.name), stage.command());
  app.footer(fmt::format("Example: {} --seeds 20 --json results.json", stage.command()));
  add_options(app, options);
  add_solution_options(app, options.solution);
  add_hidden_options(app, options);
  check_unsigned_options(app);

  try {
    app.parse(argc, argv);
  } catch (const CLI::CallForHelp&) {
    fmt::print("{}", app.help());
    return {{}, exit_status::success};
  } catch (const CLI::ParseError& error) {
    fmt::print(stderr, "grade: {} (see {} --help)\n", error.what(), stage.command());
    return {{}, exit_status::invalid_input};
  }

  options.run_one.seed = options.seed;
  options.run_one.seeds = options.seeds;
  options.run_one.traces = options.traces;
  options.run_one.keep_passing = options.keep_passing;
  options.stage = stage.number;
  options.runner = argv[0];

  if (!options.run_one.worker.empty()) {
    scale_for_sealing(options.limits);
    options.solution.is_sealed = true;
  }

  const bool is_program = options.solution.kind == GradedCode::Kind::program;
  if (is_program) lift_for_program(options.limits);

  // External programs are too slow for further seeds, and the other two options name a single run.
  if (is_program || options.keep_passing || !options.run_one.schedule.empty())
    options.has_further_seeds = false;
  if (options.seeds_in_one_process) scale_for_seeds(options.limits, options.seeds);
  return {std::move(options), 0};
}

}  // namespace octet::grading
