// A helper of ./lab compare, which runs one test and prints what contributes most to its cost.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <exception>
#include <filesystem>
#include <sstream>
#include <string>

#include "runtime/support/exit_status.h"
#include "runtime/terminal/screen.h"
#include "tools/shared/files/files.h"
#include "tools/shared/replay/record.h"
#include "tools/student/compare/causes.h"

namespace octet::compare {
namespace {

struct Options {
  replay::Job job;
  int counted = 0;    // a value of Counted
  std::string label;  // such as "your solution"
  std::string out;    // the file for the labeled trace
};

void explain(Options options) {
  options.job.folder = std::filesystem::path(options.out).parent_path();
  trace::Trace trace = replay::record(options.job);
  const std::string shares = causes(trace, static_cast<Counted>(options.counted));
  print_wrapped(fmt::format("  {}\n{}", options.label, shares));

  trace.world = options.label;  // tells apart two runs that have the same title
  std::ostringstream lines;
  trace::write_json_lines(lines, trace);
  lab::write_file(options.out, lines.str());
}

}  // namespace
}  // namespace octet::compare

int main(int argc, char** argv) try {
  octet::compare::Options options;
  CLI::App app;
  app.add_option("--test", options.job.test)->required();
  app.add_option("--seed", options.job.seed)->required();
  app.add_option("--counted", options.counted)->required();
  app.add_option("--label", options.label)->required();
  app.add_option("--out", options.out)->required();
  app.add_option("GRADER", options.job.grader)->required();
  CLI11_PARSE(app, argc, argv);

  octet::compare::explain(options);
  return 0;
} catch (const std::exception& error) {
  fmt::print(stderr, "lab: {}\n", error.what());
  return octet::exit_status::after(error);
}
