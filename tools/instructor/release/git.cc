#include "tools/instructor/release/git.h"

#include <fmt/format.h>

#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"

namespace octet::release {
namespace {

namespace fs = std::filesystem;

/// Overrides for user settings that could break or alter a release.
constexpr const char* settings[] = {
    "core.quotePath=false",     "core.autocrlf=false",           "core.excludesFile=/dev/null",
    "core.hooksPath=/dev/null", "core.attributesFile=/dev/null", "commit.gpgSign=false",
    "log.showSignature=false",  "merge.verifySignatures=false",  "merge.ff=true"};

}  // namespace

Git::Git(const fs::path& folder) : prefix_{"git", "-C", folder} {
  for (const char* setting : settings) prefix_.insert(prefix_.end(), {"-c", setting});
  const lab::Command identity_query = {"-c", "user.useConfigOnly=true", "var", "GIT_AUTHOR_IDENT"};
  if (try_run(identity_query).status == 0) return;
  prefix_.insert(prefix_.end(), {"-c", "user.name=Octet", "-c", "user.email=octet@localhost"});
}

Git::Git(const fs::path& folder, const fs::path& tree, const fs::path& index) : Git(folder) {
  const std::string repository = (*this)({"rev-parse", "--absolute-git-dir"});
  prefix_[2] = tree;  // the argument of -C
  prefix_.insert(prefix_.begin(), {"env", "GIT_DIR=" + repository, "GIT_WORK_TREE=" + tree.string(),
                                   "GIT_INDEX_FILE=" + index.string()});
}

lab::Command Git::command(const lab::Command& arguments) const {
  lab::Command command = prefix_;
  command.insert(command.end(), arguments.begin(), arguments.end());
  return command;
}

lab::Captured Git::try_run(const lab::Command& arguments) const {
  return lab::capture(command(arguments));
}

std::string Git::operator()(const lab::Command& arguments) const {
  lab::Captured ran = try_run(arguments);
  if (ran.status != 0) {
    throw lab::Failure(
        fmt::format("git {}: {}", arguments[0], ran.output.substr(0, ran.output.find('\n'))));
  }
  if (ran.output.ends_with('\n')) ran.output.pop_back();
  return ran.output;
}

std::vector<std::string> Git::lines(const lab::Command& arguments) const {
  return lab::lines_of((*this)(arguments));
}

void Git::extract(const std::string& commit, const std::vector<std::string>& paths,
                  const fs::path& folder) const {
  fs::create_directories(folder);
  const fs::path archive = folder / "release.tar";
  lab::Command pack = {"archive", "--output", archive, commit};
  for (const std::string& path : paths) pack.push_back(":(literal)" + path);
  (*this)(pack);

  const lab::Captured unpacked = lab::capture({"tar", "-x", "-f", archive, "-C", folder});
  if (unpacked.status != 0) {
    throw lab::Failure(fmt::format("cannot write {}: {}", folder.string(), unpacked.output));
  }
  fs::remove(archive);
}

}  // namespace octet::release
