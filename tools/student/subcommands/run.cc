#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "runtime/read_file.h"
#include "tools/shared/building/borrowing.h"
#include "tools/shared/building/build.h"
#include "tools/student/subcommands/stage_argument.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

struct Options {
  std::string stage;
  std::string demo;
  SolutionKind kind = SolutionKind::starter;
  bool on_reference = false;
  std::vector<std::string> arguments;
};

/// Whether the program is meant to be started by ./lab cluster.
bool is_cluster_program(const std::string& demo) {
  constexpr std::string_view roles[] = {"_node", "_gateway", "_operator", "_controller"};
  return std::ranges::any_of(roles, [&](std::string_view role) { return demo.ends_with(role); });
}

int list(const Project& project, const StageFolder& stage, const std::vector<std::string>& names) {
  fmt::print("the demos of stage {}:\n", stage.number);
  // add_app() in cmake/app.cmake writes a file here for each demo, listing the parts it uses.
  const auto uses = build_folder(project, "dev") / stage.folder.filename() / "uses";
  for (const std::string& name : names) {
    if (const auto parts = try_read_file(uses / name)) {
      fmt::print("  ./lab run {} {:<14} uses {}", stage.number, name, *parts);
    } else {
      fmt::print("  ./lab run {} {}\n", stage.number, name);
    }
  }
  return 0;
}

int run_demo(const Project& project, const Options& options) {
  const StageFolder stage = resolve_stage(project, options.stage).stage;
  std::vector<std::string> names = demos_of(stage);
  std::erase_if(names, is_cluster_program);
  if (names.empty()) throw Failure(fmt::format("stage {} has no demos", stage.number));
  if (options.demo.empty()) return list(project, stage, names);

  if (!std::ranges::contains(names, options.demo)) {
    throw UsageError(fmt::format("stage {} has no demo \"{}\"; it has {}", stage.number,
                                 options.demo, fmt::join(names, ", ")));
  }

  for (const std::string& word : options.arguments) {  // such as "etcd"
    install_packages(project, {app_of(stage, options.demo) / ("packages-" + word + ".txt")});
  }
  Command command = {
      build_borrowing_demo(project, stage, options.kind, options.on_reference, options.demo)};
  add_words(command, options.arguments);
  exec(command);
}

void define(CLI::App& app, Options& options) {
  app.add_option("STAGE", options.stage)->required();
  app.add_option("DEMO", options.demo);
  app.add_option("ARGUMENTS", options.arguments);
  add_reference_flag(app, options.kind);
  app.add_flag("--on-reference", options.on_reference);
}

const Subcommand subcommand("run", define, run_demo);

}  // namespace
}  // namespace octet::lab
