#include "tools/student/compare/differences.h"

#include <fmt/format.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"

namespace octet::compare {
namespace {

namespace fs = std::filesystem;

/// Runs git in `folder`, but with the configuration of the project's repository.
void run_git(const lab::Project& project, const fs::path& folder, const lab::Command& arguments) {
  if (!lab::is_installed("git"))
    throw lab::Failure("git is not installed: sudo apt-get install git");

  lab::Command command = {"git", "-C", folder, "--git-dir", project.root() / ".git"};
  lab::add_words(command, arguments);
  std::fflush(stdout);

  // The status is 1 if the files differ, and she may quit the pager before the end.
  const int status = lab::run(command);
  if (status > 1 && status != 128 + SIGPIPE)
    throw lab::Failure("git could not show the differences");
}

/// The names of the two sides label the diff.
void show_diff(const lab::Project& project, const fs::path& old_name, const fs::path& new_name,
               const StepChanges& changes) {
  const TemporaryFolder folder;
  for (const auto& [name, change] : changes) {
    lab::write_with_folders(folder.path() / old_name / name, change.before);
    lab::write_with_folders(folder.path() / new_name / name, change.after);
  }
  run_git(project, folder.path(),
          {"diff", "--no-index", "--no-prefix", "--ignore-cr-at-eol", old_name, new_name});
}

bool has_diff_tool(const lab::Project& project) {
  const lab::Captured tools = lab::capture(
      {"env", "git", "-C", project.root(), "config", "--get-regexp", "^(diff|merge)[.]tool$"});
  return tools.status == 0;
}

}  // namespace

void open_differences(const lab::Project& project, const lab::StageFolder& stage,
                      const lab::SolutionFiles& ours) {
  const fs::path starter = stage.folder.filename() / "starter";
  StepChanges changes;
  for (const auto& [name, text] : ours) {
    const std::string hers = try_read_file(project.root() / starter / name).value_or("");
    if (hers != text) changes[name] = {.before = hers, .after = text};
  }

  if (changes.empty()) {
    fmt::print("Your files are the same as ours.\n");
    return;
  }
  if (isatty(STDOUT_FILENO) == 0 || !has_diff_tool(project)) {
    show_diff(project, starter, "ours", changes);
    return;
  }

  // She may edit her side, so that has to be the real file. A graphical tool may read ours only
  // after we have exited.
  for (const auto& [name, change] : changes) {
    const fs::path our_file = project.state() / "compare/ours" / name;
    lab::write_with_folders(our_file, change.after);

    const bool has_hers = exists(project.root() / starter / name);
    run_git(project, project.root(),
            {"difftool", "--no-index", has_hers ? starter / name : "/dev/null", our_file});
  }
}

void show_changes(const lab::Project& project, const StepChanges& changes) {
  show_diff(project, "before", "after", changes);
}

}  // namespace octet::compare
