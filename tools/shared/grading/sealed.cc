#include "tools/shared/grading/sealed.h"

#include <fmt/format.h>
#include <unistd.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/jail/jail.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

/// Returns a sample of the files under `path`, or `path` itself if it isn't a folder.
Command some_files_in(const fs::path& path) {
  constexpr std::size_t max = 20;
  if (!fs::is_directory(path)) return {path};
  Command files;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(path)) {
    if (entry.is_regular_file() && !entry.is_symlink()) files.push_back(entry.path());
    if (files.size() == max) break;
  }
  return files;
}

bool can_read_one(const jail::Jail& jail, const Command& files) {
  constexpr int none_is_readable = 7;
  const char* const script = R"(
      for file in "$@"; do
        if true <"$file"; then exit 0; fi
      done
      exit 7)";
  Command command = {"sh", "-c", script, "sh"};
  add_words(command, files);
  const Captured ran = capture(jail::jailed(command, jail));
  if (ran.status == 0 || ran.status == none_is_readable) return ran.status == 0;
  throw NoResult("this machine cannot start a jail: " + last_line(ran.output));
}

}  // namespace

Command sealed_grader(const StageFolder& stage, const std::filesystem::path& judge,
                      const std::filesystem::path& worker,
                      const std::vector<std::string>& environment) {
  Command command = {judge};
  jail::Jail jail{.readable = {worker},
                  .shares_files = stage.files,
                  .environment = environment,
                  .max_wall_seconds = 7200,  // generous; tests detect hangs
                  .best_effort = !jail::weakness().empty(),
                  .quiet = true};
  jail.max_file_mb = stage.files ? 256 : 0;  // test data can exceed the memory limit
  if (stage.sockets) {
    jail.sockets = jail.same_network = true;  // each test already has a private network
    jail.max_tasks = 256;                     // allows a thread per client
  }

  for (const std::string& word : jail::jailed({worker}, jail))
    command.push_back("--worker=" + word);
  return command;
}

void check_jail(bool accepts_weak_jail) {
  const std::string& weakness = jail::weakness();
  if (weakness.empty()) return;
  if (capture(jail::jailed({"true"}, {.best_effort = true})).status != 0) throw NoResult(weakness);

  // Without namespaces, only root can protect the grader, by running the solution as another user.
  if (geteuid() != 0) {
    throw NoResult(
        fmt::format("{}, so it could change its grade; run this as root, or use --unsealed to run "
                    "it with your own privileges (docs/teach/isolation.md)",
                    weakness));
  }
  if (!accepts_weak_jail) {
    throw NoResult(fmt::format(
        "{}; use another machine, or add --weak-jail to accept that risk (docs/teach/isolation.md)",
        weakness));
  }
  fmt::print(stderr, "{}\n", weakness);
}

void check_hidden(const Project& project, const StageFolder& stage, std::vector<fs::path> others) {
  const fs::path build = build_folder(project, "dev");
  others.insert(others.end(), {project.root() / "graders", build / stage.folder.filename(),
                               stage.folder / name_of(SolutionKind::reference)});

  const TemporaryFolder folder;
  const bool is_weak = !jail::weakness().empty();
  // Check the compiler separately: without namespaces, it runs as root if other users can't reach
  // the build.
  const jail::Jail of_compiler{.readable = {build / "checked"},
                               .writable = {folder.path()},
                               .folder = build,
                               .best_effort = is_weak};
  const jail::Jail of_solution{.shares_files = stage.files && is_weak, .best_effort = is_weak};

  for (const fs::path& secret : others) {
    if (!fs::exists(secret)) continue;
    const Command files = some_files_in(fs::canonical(secret));
    if (!can_read_one(of_compiler, files) && !can_read_one(of_solution, files)) continue;
    throw NoResult(fmt::format(
        "on this machine a submission could read {}: move it to a folder such as /srv, and if this "
        "error persists, make its files readable only by their owner (docs/teach/isolation.md)",
        secret.string()));
  }
}

}  // namespace octet::lab
