#include <fmt/format.h>

#include "tools/shared/building/borrowing.h"
#include "tools/shared/building/build.h"
#include "tools/student/service/pieces.h"
#include "tools/student/subcommands/stage_argument.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

struct Options {
  std::string stage;
  Command forwarded;  // only options that the user gave, since each benchmark has its own defaults
  std::string page;
  bool starter = false;
  bool on_reference = false;
  bool quick = false;

  /// The dev preset builds faster, but accurate measurements require the release preset.
  const char* preset() const { return quick ? "dev" : "release"; }
  SolutionKind kind() const { return starter ? SolutionKind::starter : SolutionKind::reference; }
};

fs::path build_bench(const Project& project, const StageFolder& stage, const Options& options) {
  std::string target = fmt::format("bench_{}", stage.number);
  // Except in stages 1 and 8, the benchmark links the solution and so has one target per solution.
  const bool is_linked = stage.number != 1 && stage.number != 8;
  if (is_linked) target += fmt::format("_{}", name_of(options.kind()));
  build_stage_program(project, stage, options.kind(), target, options.preset());
  return build_folder(project, options.preset()) / fmt::format("bench/stage{}", stage.number) /
         target;
}

/// Builds the programs to be measured and returns the options that pass them to the benchmark.
Command subjects(const Project& project, const StageFolder& stage, const Options& options) {
  const auto demo = [&](const StageFolder& of, const char* name) {
    const bool is_ours = options.on_reference && of.number < stage.number;
    const SolutionKind kind = is_ours ? SolutionKind::reference : options.kind();
    return build_borrowing_demo(project, of, kind, options.on_reference, name, options.preset());
  };

  if (stage.number == 1) return {"--server", demo(stage, "kv_server")};
  if (stage.number <= 3) return {};
  if (stage.number == 4) return {"--node", demo(stage, "kv_node")};
  if (stage.number == 5) {
    return {"--swim-node", demo(stage, "swim_node"), "--locks", demo(stage, "locks")};
  }
  if (stage.number == 6) {
    return {"--wordcount",  demo(stage, "wordcount"),       "--broker", demo(stage, "kafka_node"),
            "--controller", demo(stage, "kafka_controller")};
  }
  if (stage.number == 7) {
    return {"--others", project.root() / "bench/stage7/others.mjs", "--libraries",
            project.state() / "bench-7"};
  }

  // The service finds its pieces in the environment, which it inherits through the benchmark.
  const bool wants_ours = options.on_reference || options.kind() == SolutionKind::reference;
  provide_pieces(project, wants_ours, options.preset());

  const StageFolder store = project.stage("4");
  return {"--balancer",         demo(stage, "balancer"),
          "--service",          demo(stage, "service"),
          "--kv-node",          demo(store, "kv_node"),
          "--kv-gateway",       demo(store, "kv_gateway"),
          "--postgres-service", demo(stage, "postgres_service")};
}

/// Builds a benchmark that belongs to no stage, and returns its path.
fs::path build_other(const Project& project, const std::string& name, const char* preset) {
  const std::string target = "bench_" + name;
  build(project,
        {.preset = preset, .target = target, .folder = "bench/", .owner = "the benchmark"});
  return build_folder(project, preset) / "bench" / name / target;
}

int run_bench(const Project& project, Options options) {
  if (options.stage.find_first_of("0123456789") == 0)
    options.stage = std::to_string(resolve_stage(project, options.stage).stage.number);

  // A release has only the benchmarks of its stages.
  const fs::path source =
      project.root() / "bench" / (options.stage == "build" ? "build-time" : options.stage);
  if (options.stage.size() > 1 && !fs::exists(source)) {
    throw UsageError(
        fmt::format("this tree has no benchmark \"{}\"; see ./lab bench --help", options.stage));
  }
  if (options.on_reference && options.stage != "8")
    throw UsageError("--on-reference is only for stage 8");
  if (options.on_reference) check_reference(project, "4d");

  if (options.stage == "build") {
    install_packages(project, {"bench-build.txt"});
    options.forwarded.insert(options.forwarded.begin(), source);
    exec(options.forwarded);
  }

  install_packages(project, {"bench.txt", "bench-" + options.stage + ".txt"});
  if (options.stage == "runtime") return run({build_other(project, "runtime", options.preset())});
  // The histories benchmark times ./lab check-history, in which the checker is always optimized, so
  // the dev preset is enough.
  if (options.stage == "histories") {
    return run(
        {build_other(project, "histories", "dev"), build_tool(project, "lab_check_history")});
  }

  const StageFolder stage = project.stage(options.stage);
  options.starter |= options.on_reference || !fs::exists(stage.folder / "reference");

  Command command = {build_bench(project, stage, options)};
  add_words(command, options.forwarded);
  add_words(command, subjects(project, stage, options));
  if (stage.number == 8 && options.quick) add_words(command, {"--quick"});
  if (stage.number <= 2) return run(command);  // these stages write no files
  if (stage.number > 3) add_words(command, {"--folder", project.state()});
  const fs::path page = project.state() / fmt::format("bench-{}.html", stage.number);
  add_words(command, {"--page", options.page.empty() ? page.string() : options.page});
  return run(command);
}

void define(CLI::App& app, Options& options) {
  app.add_option("STAGE", options.stage)->required();
  add_forwarded_option(app, "--rounds", options.forwarded)->check(CLI::Range(1, 1000));
  add_forwarded_option(app, "--seconds", options.forwarded)->check(CLI::Range(0.1, 3600.0));
  add_forwarded_option(app, "--clients", options.forwarded)
      ->check(CLI::Range(1, 10'000))
      ->allow_extra_args();
  add_forwarded_option(app, "--only", options.forwarded);
  add_forwarded_option(app, "--size", options.forwarded)
      ->transform(CLI::AsSizeValue(/*kb_is_1000=*/false));
  add_forwarded_option(app, "--typing", options.forwarded)
      ->check(CLI::ExistingFile)
      ->allow_extra_args();
  app.add_option("--page", options.page);
  app.add_flag("--starter", options.starter);
  app.add_flag("--on-reference", options.on_reference);
  app.add_flag("--quick", options.quick);
}

const Subcommand subcommand("bench", define, run_bench);

}  // namespace
}  // namespace octet::lab
