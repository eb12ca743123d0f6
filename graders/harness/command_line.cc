#include "graders/harness/command_line.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <thread>

namespace octet::grading {
namespace {

constexpr auto hidden = "";

void add_options(CLI::App& app, Request& request) {
  app.add_flag("--list", request.list, "List the graded tests with part, points and claim");
  app.add_option("--part", request.parts, "Grade only this part; repeatable")->type_name("ID");
  app.add_option("--test", request.tests, "Run only this test; * matches anything; repeatable")
      ->type_name("Suite.Name");
  app.add_option("--seed", request.seed, "The first seed")->type_name("S")->capture_default_str();
  app.add_option("--seeds", request.seeds, "Run each test with N seeds, beginning with --seed")
      ->type_name("N")
      ->check(CLI::Range(1, 1'000'000));
  app.add_option("--soak", request.soak_minutes,
                 "Repeat the tests with the next seeds for this time")
      ->type_name("MINUTES")
      ->check(CLI::Range(0.0, 100'000.0));
  app.add_option("--jobs", request.jobs, "How many tests run at a time; default: one per core")
      ->type_name("N")
      ->check(CLI::Range(1, 1024));
  app.add_option("--time-limit", request.time_limit,
                 "End the whole run after this time; tests that have not finished then get no "
                 "points. Default: 60 for each seed")
      ->type_name("MINUTES")
      ->check(CLI::Range(0.0, 100'000.0));
  app.add_option("--json", request.json, "Write the results as JSON; repeatable")
      ->type_name("FILE")
      ->allow_extra_args(false);
  app.add_option("--junit", request.junit, "Write the results as JUnit XML")->type_name("FILE");
  app.add_option("--gradescope", request.gradescope, "Write the results for Gradescope")
      ->type_name("FILE");
  app.add_option("--solution", request.solution, "The name of the solution in the output")
      ->type_name("NAME")
      ->capture_default_str();
  app.add_flag("--draft", request.draft, "Grade a stage whose points do not add up to 100 yet");
}

/// Options that ./lab passes to the grader, and the grader to its own processes, and options for
/// the grader's own tests.
void add_hidden_options(CLI::App& app, Request& request) {
  const auto add_broken = [&request](const std::vector<std::string>& values) {
    for (const std::string& value : values) {  // "4a:the error"
      const std::size_t colon = value.find(':');
      request.broken[value.substr(0, colon)] = value.substr(colon + 1);
    }
  };
  app.add_option_function<std::vector<std::string>>("--broken", add_broken)->group(hidden);
  app.add_option("--not-begun", request.not_begun)->group(hidden);
  app.add_option("--run-one", request.run_one.test)->group(hidden);
  app.add_option("--report-descriptor", request.run_one.report_descriptor)->group(hidden);
  app.add_option("--traces", request.traces)->group(hidden);
  app.add_flag("--keep-passing", request.keep_passing)->group(hidden);
  app.add_flag("--verdict-only", request.run_one.verdict_only)->group(hidden);
  app.add_flag("--together", request.together)->group(hidden);
  app.add_option("--worker", request.run_one.worker)->group(hidden)->allow_extra_args(false);
  app.add_option("--replay", request.run_one.replay)->group(hidden);
  app.add_option("--stop-at", request.run_one.stop_at)->group(hidden);
  app.add_option("--fatal-handler", request.run_one.fatal_handler)->group(hidden);
  app.add_option_function<int>(
         "--cpu-limit",
         [&request](const int& seconds) { request.limits.cpu = std::chrono::seconds(seconds); })
      ->group(hidden);
  app.add_option_function<int>("--wall-limit",
                               [&request](const int& milliseconds) {
                                 request.limits.wall = std::chrono::milliseconds(milliseconds);
                               })
      ->group(hidden);
  app.add_option_function<std::size_t>(
         "--memory-limit",
         [&request](const std::size_t& megabytes) { request.limits.memory = megabytes << 20; })
      ->group(hidden);
}

/// A sealed run changes between two processes at each event. On a busy machine, that takes longer.
void expect_two_processes(Limits& limits) {
  limits.is_sealed = true;
  limits.wall *= 4;
}

void expect_many_seeds(Limits& limits, std::uint64_t seeds) {
  const auto times = static_cast<int>(seeds);
  limits.cpu *= times;
  limits.sleep *= times;
  limits.wall *= times;
}

}  // namespace

CommandLine read_command_line(const Stage& stage, int argc, char** argv) {
  Request request;
  request.jobs = std::max(1u, std::thread::hardware_concurrency());
  CLI::App app(fmt::format("Grades stage {}: {}.", stage.number, stage.name),
               fmt::format("lab grade {}", stage.number));
  app.footer(fmt::format("Example: ./lab grade {} --part {} --seeds 20 --json results.json",
                         stage.number, stage.parts.empty() ? "1a" : stage.parts.front().id));
  add_options(app, request);
  add_hidden_options(app, request);
  try {
    app.parse(argc, argv);
  } catch (const CLI::CallForHelp&) {
    fmt::print("{}", app.help());
    return {{}, 0};
  } catch (const CLI::ParseError& error) {
    fmt::print(stderr, "grade: {} (see ./lab grade {} --help)\n", error.what(), stage.number);
    return {{}, 2};
  }
  request.run_one.seed = request.seed;
  request.run_one.seeds = request.seeds;
  request.run_one.traces = request.traces;
  request.run_one.keep_passing = request.keep_passing;
  request.stage = stage.number;
  if (!request.run_one.worker.empty()) expect_two_processes(request.limits);
  if (request.together) expect_many_seeds(request.limits, request.seeds);
  return {std::move(request), 0};
}

}  // namespace octet::grading
