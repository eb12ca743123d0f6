#include <fmt/format.h>

#include <cctype>
#include <cstdlib>
#include <random>

#include "graders/harness/results/graded_code.h"
#include "runtime/process/ports.h"
#include "runtime/read_file.h"
#include "runtime/storage/replace_file.h"
#include "tools/shared/building/borrowing.h"
#include "tools/shared/building/build.h"
#include "tools/shared/project/parts.h"
#include "tools/student/subcommands/ssh_advice.h"
#include "tools/student/subcommands/subcommand.h"
#include "tools/student/view/pages.h"
#include "viewer/recording.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

struct Options {
  std::string part;
  std::string test;
  std::uint16_t port = 8472;
  SolutionKind kind = SolutionKind::starter;
  bool on_reference = false;
};

/// We persist the secret so that an open page still works after the student changes her code and
/// restarts the server.
std::string secret_of(const Project& project) {
  const fs::path file = project.state() / "play-secret";
  if (!fs::exists(file)) {
    std::random_device random;
    std::string secret;
    for (int i = 0; i < 3; ++i) secret += fmt::format("{:08x}", random());
    create_folder(file.parent_path());
    if (create_file(file, secret, private_file)) return secret;
  }
  return read_file(file);
}

void check_has_model(const Project& project, const StageFolder& stage, const Part& part,
                     const Options& options) {
  if (project.has_model(stage, part)) return;

  grading::GradedCode code{.on_reference = options.on_reference};
  if (options.kind == SolutionKind::reference) code.kind = grading::GradedCode::Kind::reference;
  if (options.kind == SolutionKind::drill) code.kind = grading::GradedCode::Kind::drill;
  const bool has_tour = fs::exists(stage.folder / part.lesson() / "tour.js");
  throw Failure(
      has_tour ? fmt::format("{} has too many messages to steer by hand; step through a run of "
                             "your nodes with ./lab replay {} TEST{}",
                             part.id, stage.number, code.replay_options())
               : fmt::format("{} has no nodes in the simulator; try your code with a test of your "
                             "own, as docs/learn/testing.md shows",
                             part.id));
}

std::string title_of(const Part& part, SolutionKind kind) {
  const char* whose = "your own nodes";
  if (kind == SolutionKind::reference) whose = "our solution";
  if (kind == SolutionKind::drill) whose = "the drill's code";
  return fmt::format("{} {}, with {}", part.id, part.title, whose);
}

/// Returns the file from which the server reads its page.
fs::path write_game_page(const Project& project, const StageFolder& stage, const Part& part) {
  fs::path file = project.state() / (part.id + ".play");
  const std::string recording = view::script_of_game({});
  replace_file(file, viewer_page(project, recording, stage.folder / part.lesson()));
  return file;
}

int play(const Project& project, const Options& options) {
  const bool is_part = options.part.size() == 2 && std::isdigit(options.part[0] & 0xff) != 0;
  if (!is_part)
    throw UsageError(fmt::format("unknown part \"{}\"; expected a name like 4a", options.part));

  const StageFolder stage = project.stage(options.part.substr(0, 1));
  const std::vector<Part> parts = select_parts(stage, {options.part});
  if (parts.empty()) throw UsageError("there is no part " + options.part);
  const Part& part = parts.front();
  check_has_model(project, stage, part, options);
  if (options.on_reference) check_earlier_references(project, stage);

  const std::string grader =
      options.on_reference ? borrowing_grader(stage, part) : grader_target(stage, options.kind);
  const std::string target = fmt::format("{}.{}.play", grader, part.id);
  Command command = {build_stage_program(project, stage, options.kind, target), part.id};
  const int port = options.port != 0 && is_free(options.port) ? options.port : free_port();
  command.push_back(std::to_string(port));
  suggest_ssh_tunnel({port});

  setenv("OCTET_SECRET", secret_of(project).c_str(), 1);
  setenv("OCTET_PAGE", write_game_page(project, stage, part).c_str(), 1);
  setenv("OCTET_TITLE", title_of(part, options.kind).c_str(), 1);
  if (!options.test.empty()) command.push_back(options.test);
  exec(command);
}

void define(CLI::App& app, Options& options) {
  app.add_option("PART", options.part)->required();
  app.add_option("TEST", options.test);
  app.add_option("--port", options.port);
  add_reference_flag(app, options.kind);
  app.add_flag("--on-reference", options.on_reference)->excludes("--reference");
  add_drill_flag(app, options.kind);
}

const Subcommand subcommand("play", define, play);

}  // namespace
}  // namespace octet::lab
