#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "tools/shared/building/borrowing.h"
#include "tools/shared/building/build.h"
#include "tools/student/service/pieces.h"
#include "tools/student/subcommands/ssh_advice.h"
#include "tools/student/subcommands/stage_argument.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

struct Options {
  std::string stage;
  SolutionKind kind = SolutionKind::starter;
  bool on_reference = false;
  bool https = false;
  bool is_open = false;
  bool has_netns = false;
  bool is_night = false;
  std::uint16_t port = 8080;
  std::string database = "store";
  Command forwarded;  // passed through to the service
  Command tuning;     // likewise, but these affect how the service copes with a night
};

/// Whether the earlier stages should be ours, as far as the tree has our solutions.
bool wants_ours(const Options& options) {
  return options.on_reference || options.kind == SolutionKind::reference;
}

/// The part that provides the store, unless the database is PostgreSQL.
std::string store_part(const Options& options) {
  return options.database == "shards" ? "5h" : "4d";
}

/// Each combination of store and box office needs its own folder, since their data formats can
/// differ.
std::filesystem::path data_folder(const Project& project, const Options& options) {
  const bool is_borrowing = options.on_reference && options.kind == SolutionKind::starter;
  std::string owner = is_borrowing ? "on-reference" : name_of(options.kind);
  if (is_borrowing && !has_begun(project, {"8k"})) owner += "-without-8k";
  return project.state() / "service" / owner;
}

Command network_options(const Options& options) {
  const char* const secret = std::getenv("OCTET_SECRET");  // protects the dashboard's buttons
  const bool opens_dashboard = options.is_open && secret != nullptr && *secret != '\0';

  Command words = {"--listen", (options.is_open ? "*:" : "") + std::to_string(options.port),
                   "--dashboard", (opens_dashboard ? "*:" : "") + std::to_string(options.port + 1)};
  if (options.is_open) words.emplace_back("--open");
  if (options.has_netns) words.emplace_back("--netns");
  return words;
}

/// The command that starts the same code with the same behavior, for a night's receipt.
std::string replay_command(const StageFolder& stage, const Options& options) {
  Command words = {"./lab", "up", std::to_string(stage.number)};
  if (options.kind == SolutionKind::reference) words.emplace_back("--reference");
  if (options.on_reference) words.emplace_back("--on-reference");
  if (options.has_netns) words.emplace_back("--netns");
  add_words(words, options.tuning);
  return fmt::to_string(fmt::join(words, " "));
}

/// Builds the store, and returns the options that name its programs.
Command store_options(const Project& project, const Options& options) {
  if (options.database == "postgres") return {};

  const std::string part = store_part(options);
  const StageFolder stage = project.stage(part.substr(0, 1));
  const SolutionKind kind = solution_for_service(project, {part}, wants_ours(options));
  const auto built = [&](const std::string& role) {
    const std::string name = (options.database == "shards" ? "shards_" : "kv_") + role;
    return build_borrowing_demo(project, stage, kind, options.on_reference, name);
  };
  return {"--kv-node", built("node"), "--kv-gateway", built("gateway")};
}

/// The shared caches are optional, so we leave them out unless someone has written part 1b.
Command cache_options(const Project& project, const Options& options) {
  const SolutionKind kind = solution_for_service(project, {"1b"}, wants_ours(options));
  if (kind == SolutionKind::starter && !has_begun(project, {"1b"})) return {};
  return {"--kv-server", build_demo(project, project.stage("1"), kind, "kv_server")};
}

/// Builds the pieces, and tells the dashboard whose code each stage is.
Command stage_options(const Project& project, const Options& options) {
  Command words;
  const auto label = [&](const char* option, int stage) {
    add_words(words, {option, std::to_string(stage)});
  };
  const auto is_ours = [&](const char* part) {
    return solution_for_service(project, {part}, wants_ours(options)) == SolutionKind::reference;
  };

  for (const int stage : provide_pieces(project, wants_ours(options))) label("--borrowed", stage);
  if (std::ranges::contains(project.stages(), 2, &StageFolder::number) && is_ours("2a"))
    label("--borrowed", 2);
  if (is_ours("3a")) label("--borrowed", 3);

  if (is_ours("4d")) {
    label("--borrowed", 4);
  } else if (!has_begun(project, {"4d"})) {
    label("--missing", 4);
  }

  // Within the stage itself, --on-reference borrows only what the student hasn't begun.
  const bool may_borrow = options.kind == SolutionKind::reference || !has_begun(project, {"8k"});
  if (may_borrow && is_ours("8k")) label("--borrowed", 8);
  return words;
}

/// Builds the service of a stage and everything that it runs on, and starts them.
int up(const Project& project, const Options& options) {
  const StageFolder stage = resolve_stage(project, options.stage).stage;
  if (!exists(stage.folder / "apps/service")) {
    throw UsageError(fmt::format("stage {} has no service; ./lab run {} lists its demos",
                                 stage.number, stage.number));
  }

  if (options.is_night && options.database != "store") {
    throw UsageError("--night needs the store of stage 4; leave out --database");
  }

  if (options.has_netns) install_packages(project, {"hosts.txt"});
  if (options.kind == SolutionKind::reference && options.database != "postgres") {
    check_reference(project, store_part(options));
  }
  if (options.on_reference) check_earlier_references(project, stage);

  const std::filesystem::path data = data_folder(project, options);
  const std::string program = options.database == "postgres" ? "postgres_service" : "service";
  Command command = {
      build_borrowing_demo(project, stage, options.kind, options.on_reference, program)};
  add_words(command, {"--database", options.database});
  add_words(command, {"--data", options.database == "store" ? data : data / options.database});
  add_words(command, {"--receipts", project.state() / "receipts"});
  add_words(command, {"--replay-with", replay_command(stage, options)});
  if (options.is_night) command.emplace_back("--night");
  if (options.https) add_words(command, {"--tls", data / "tls"});

  add_words(command, network_options(options));
  add_words(command, options.forwarded);
  add_words(command, options.tuning);
  add_words(command, cache_options(project, options));
  add_words(command, store_options(project, options));
  add_words(command, stage_options(project, options));

  if (!options.is_night) suggest_ssh_tunnel({options.port, options.port + 1});
  exec(command);
}

void define(CLI::App& app, Options& options) {
  app.add_option("STAGE", options.stage)->required();
  add_reference_flag(app, options.kind);
  app.add_flag("--on-reference", options.on_reference);

  app.add_flag("--night", options.is_night);
  add_forwarded_option(app, "--seed", options.forwarded)
      ->check(CLI::TypeValidator<std::uint64_t>() & CLI::NonNegativeNumber);
  add_forwarded_option(app, "--seconds", options.forwarded)->check(CLI::Range(10, 600));

  app.add_option("--port", options.port)->check(CLI::Range(1024, 17'000));
  app.add_flag("--https", options.https);
  add_forwarded_option(app, "--algorithm", options.tuning)
      ->check(CLI::IsMember(
          {"round-robin", "weighted", "least-connections", "two-choices", "bounded-hash"}));
  app.add_option("--database", options.database)
      ->check(CLI::IsMember({"store", "shards", "postgres"}));
  add_forwarded_option(app, "--max-rate", options.tuning)->check(CLI::Range(0, 1'000'000'000));
  add_forwarded_option(app, "--traces", options.forwarded);

  app.add_flag("--open", options.is_open);
  app.add_flag("--netns", options.has_netns)->excludes("--open", "--traces");
}

const Subcommand subcommand("up", define, up);

}  // namespace
}  // namespace octet::lab
