#include <CLI/CLI.hpp>
#include <cstdio>
#include <fstream>
#include <stdexcept>
#include <string>

#include "runtime/examples/models.h"
#include "runtime/model_checker/trace_of.h"
#include "runtime/support/run_main.h"
#include "runtime/trace/json_lines.h"

// Explores every order of events between the primary and its backup.

namespace {

using namespace octet;

struct Arguments {
  bool acknowledges_early = false;
  std::uint32_t crashes = 1;
  std::string trace;
};

void write_trace(const Arguments& arguments, const model_checker::Model& model,
                 const model_checker::Result& result) {
  if (result.trace.empty()) {
    std::printf("no rule was broken, so there is no trace to write\n");
    return;
  }

  trace::Trace trace = trace_of(model, result);
  trace.title = arguments.acknowledges_early ? "A backup that acknowledges too early"
                                             : "A primary and its backup";

  std::ofstream out(arguments.trace);
  write_json_lines(out, trace);
  if (!out.flush()) throw std::runtime_error("cannot write " + arguments.trace);
  std::printf("its trace is in %s\n", arguments.trace.c_str());
}

int run(const Arguments& arguments) {
  const auto model =
      examples::primary_backup_model(arguments.acknowledges_early, arguments.crashes);
  const auto result = explore(model);
  std::printf("%s", result.report().c_str());
  if (!arguments.trace.empty()) write_trace(arguments, model, result);
  return result.ok() ? 0 : 1;
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Every order of messages, timers and crashes of a primary and its backup.");
  Arguments arguments;
  app.add_flag("--early-ack", arguments.acknowledges_early,
               "The backup acknowledges before it persists");
  app.add_option("--crashes", arguments.crashes, "The largest number of crashes in a run")
      ->capture_default_str();
  app.add_option("--trace", arguments.trace, "Write the trace of a counterexample to this file");
  app.footer("Example: explore --early-ack --crashes 1 --trace early-ack.trace");

  if (const auto status = octet::parse_command_line(app, argc, argv)) return *status;
  try {
    return run(arguments);
  } catch (const std::exception& error) {
    std::fprintf(stderr, "%s\n", error.what());
    return 2;
  }
}
