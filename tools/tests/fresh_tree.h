#pragma once

#include <fmt/format.h>

#include <cstdlib>
#include <filesystem>
#include <string>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"

namespace octet::lab {

namespace fs = std::filesystem;

/// Minimal checkout that has not been built and can neither build nor install packages.
class FreshTree {
 public:
  FreshTree() {
    copy("lab");
    copy("cmake/guards/check-path");
    for (const fs::path tool :
         {"repair-build", "install", "install-toolchain", "progress.sh", "build-jobs", "ssh-advice",
          "without-servers", "help", "released.txt"}) {
      copy("tools" / tool);
    }
    write("tools/packages/build.txt", "bash\n");
    write("stage1-sockets/README.md", "# Sockets\n");
    fs::create_directories(tree_ / "stage2-left-out");
    for (const char* const program : {"apt-get", "apt-cache"}) break_program(program);
  }

  const fs::path& path() const { return tree_; }

  void break_program(const char* program) const { fake_program(program, "exit 1"); }

  void fake_program(const char* program, const std::string& script) const {
    write_with_folders(programs_ / program, "#!/bin/sh\n" + script + '\n');
    fs::permissions(programs_ / program, fs::perms::owner_all);
  }

  void needs_package(const std::string& purpose) const {
    write("tools/packages/" + purpose + ".txt", "octet-no-such-package\n");
  }

  /// Copies a file or a folder from our tree.
  void copy(const fs::path& path) const {
    fs::create_directories((tree_ / path).parent_path());
    fs::copy(OCTET_ROOT / path, tree_ / path, fs::copy_options::recursive);
  }

  void write(const fs::path& path, const std::string& text) const {
    write_with_folders(tree_ / path, text);
  }

  void link(const fs::path& path, const fs::path& target) const {
    fs::create_symlink(target, tree_ / path);
  }

  void commit() const {
    const char* const script = R"sh(
      export GIT_CONFIG_GLOBAL=/dev/null GIT_{AUTHOR,COMMITTER}_{NAME,EMAIL}=x
      git init --quiet --initial-branch main
      git add .
      git commit --quiet --message work)sh";
    must_run({"env", "-C", tree_, "bash", "-ec", script});
  }

  void remove(const fs::path& path) const { fs::remove(tree_ / path); }

  std::string read(const fs::path& path) const { return read_file(tree_ / path); }

  /// Runs the launcher, through the command `wrapper` if there is one.
  Captured lab(Command arguments, const Command& wrapper = {}) const {
    const std::string path = fmt::format("PATH={}:{}", programs_.string(), std::getenv("PATH"));
    arguments.insert(arguments.begin(), {"env", "--unset=OCTET_NO_INSTALL", path, tree_ / "lab"});
    arguments.insert_range(arguments.begin(), wrapper);
    return capture(arguments);
  }

 private:
  TemporaryFolder folder_;
  fs::path tree_ = folder_.path() / "Labs [2026]";
  fs::path programs_ = folder_.path() / "programs";
};

}  // namespace octet::lab
