#include <CLI/CLI.hpp>
#include <cstdio>
#include <fstream>
#include <string>

#include "runtime/examples/simulations.h"
#include "runtime/support/run_main.h"
#include "runtime/trace/json_lines.h"

// Looks for a fault schedule that breaks the primary and its backup, and shrinks it.

namespace {

using namespace octet;

struct Arguments {
  std::uint64_t seed = 1;
  std::uint64_t seeds = 1;
  bool acknowledges_early = false;
  std::string trace;
};

/// Repeats the smallest failing run and writes its trace.
void write_trace(const Arguments& arguments, std::uint64_t seed, const Minimized& smallest) {
  trace::Trace trace =
      traced(examples::primary_backup_experiment(seed, arguments.acknowledges_early), smallest);
  trace.title = "A backup that acknowledges too early";

  std::ofstream out(arguments.trace);
  write_json_lines(out, trace);
  if (!out.flush()) throw std::runtime_error("cannot write " + arguments.trace);
  std::printf("its trace is in %s\n", arguments.trace.c_str());
}

int run(const Arguments& arguments) {
  for (std::uint64_t seed = arguments.seed; seed < arguments.seed + arguments.seeds; ++seed) {
    const Minimized result =
        minimize(examples::primary_backup_experiment(seed, arguments.acknowledges_early),
                 examples::fault_schedule());
    if (result.failure.empty()) continue;

    std::printf("seed %llu, after %zu runs: %s\n", static_cast<unsigned long long>(seed),
                result.runs, result.report().c_str());
    if (!arguments.trace.empty()) write_trace(arguments, seed, result);
    return 1;
  }
  std::printf("%llu runs, and no violation\n", static_cast<unsigned long long>(arguments.seeds));
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Injects random faults into a primary and its backup.");
  Arguments arguments;
  app.add_option("--seed", arguments.seed, "The seed of the first run")->capture_default_str();
  app.add_option("--seeds", arguments.seeds, "The number of runs")->capture_default_str();
  app.add_flag("--early-ack", arguments.acknowledges_early,
               "The backup acknowledges before it persists");
  app.add_option("--trace", arguments.trace, "Write the smallest failing run to this file");
  app.footer("Example: simulate --early-ack --seeds 100 --trace early-ack.trace");

  if (const auto status = octet::parse_command_line(app, argc, argv)) return *status;
  try {
    return run(arguments);
  } catch (const std::exception& error) {
    std::fprintf(stderr, "%s\n", error.what());
    return 2;
  }
}
