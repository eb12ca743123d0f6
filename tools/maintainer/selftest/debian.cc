#include <fmt/format.h>

#include <string>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/console/terminal.h"
#include "tools/shared/process/subprocess.h"

namespace octet::selftest {
namespace {

constexpr std::string_view mark = "graded stage ";

/// Of the two Debian releases that we support, returns the one that this machine isn't running.
std::string other_release() {
  const bool is_trixie = read_file("/etc/os-release").find("=trixie") != std::string::npos;
  return is_trixie ? "bookworm" : "trixie";
}

/// Returns a command that grades the reference directly and then as a submission, printing `mark`,
/// the stage number and the last line of output. A chroot doesn't allow a complete jail.
std::string grade(const lab::StageFolder& stage) {
  return fmt::format(
      "chroot \"$1\" sh -c 'cd /octet; ./lab grade {1} --reference >log 2>&1 && "
      "./lab grade {1} --submission {2}/reference --unsealed >log 2>&1; "
      "echo \"{0}{1}: $(tail -n 1 log)\"'",
      mark, stage.number, stage.folder.filename().string());
}

}  // namespace

Checks check_debian(const Request& request) {
  if (!lab::is_installed("mmdebstrap")) return {skipped("mmdebstrap is missing")};
  if (!lab::is_installed("micromamba")) return {skipped("micromamba is missing")};
  const TemporaryFolder folder;
  const std::string tree = folder.path() / "octet.tar";
  lab::must_run({"tar", "--exclude=./build", "--exclude=./.lab", "--exclude=./.git",
                 "--exclude=./.conda", "-C", request.project.root(), "-cf", tree, "."});

  const std::string release = other_release();
  // In a hook, $1 is the root of a temporary Debian with nothing but its base packages.
  const std::string hook = "--customize-hook=";
  lab::Command command = {"mmdebstrap", "--variant=apt", "--include=ca-certificates",
                          hook + "mkdir \"$1/octet\"", hook + "tar-in " + tree + " /octet"};
  command.push_back(hook + "cp \"$(command -v micromamba)\" \"$1/usr/local/bin/\"");
  command.push_back(hook + "chroot \"$1\" /octet/tools/install-toolchain");
  for (const lab::StageFolder& stage : request.stages) command.push_back(hook + grade(stage));
  command.insert(command.end(), {release, "/dev/null"});

  Checks checks;
  std::string last;
  lab::run_lines(command, [&](std::string_view line) {
    last = line;
    if (!line.starts_with(mark)) return;
    line.remove_prefix(mark.size());
    lab::print_now(fmt::format("  {}", line));
    checks.push_back({fmt::format("stage {}'s reference gets every point in {}",
                                  line.substr(0, line.find(':')), release),
                      line.find("score: 100/100") != line.npos ? "" : std::string(line)});
  });

  if (!checks.empty() && checks.size() < request.stages.size()) {
    checks.push_back({"every stage is graded in " + release, "it ended early: " + last});
  }
  if (checks.empty())
    return {skipped(fmt::format("cannot bootstrap Debian {} on this machine: {}", release, last))};
  return checks;
}

}  // namespace octet::selftest
