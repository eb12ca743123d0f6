#include "tools/jail/isolation.h"

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <initializer_list>

namespace octet::jail {
namespace {

namespace fs = std::filesystem;

void add(Command& words, std::initializer_list<std::string> more) {
  words.insert(words.end(), more);
}

/// Shows a file or folder at its place. bubblewrap itself makes folders on the way to it that only
/// their owner can enter.
void show(Command& words, const std::string& option, const fs::path& path) {
  fs::path folder;
  for (const fs::path& name : path.parent_path()) {
    folder /= name;
    add(words, {"--perms", "0755", "--dir", folder});
  }
  add(words, {option, path, path});
}

/// Programs, libraries and headers. On many systems, /lib is a link to usr/lib.
void show_system(Command& words) {
  for (const std::string folder : {"/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64"}) {
    if (fs::is_symlink(folder)) {
      add(words, {"--symlink", fs::read_symlink(folder), folder});
    } else if (fs::is_directory(folder)) {
      show(words, "--ro-bind", folder);
    }
  }
  // c++ is a link to /etc/alternatives, and the loader finds libraries with the other file.
  for (const std::string file : {"/etc/alternatives", "/etc/ld.so.cache"}) {
    if (fs::exists(file)) show(words, "--ro-bind", file);
  }
}

/// The compiler and the libraries of environment.yml. The path may be a link.
void show_conda(Command& words) {
  if (!fs::exists(OCTET_CONDA)) return;
  show(words, "--ro-bind", OCTET_CONDA);
  show(words, "--ro-bind", fs::canonical(OCTET_CONDA));
}

void unshare_namespaces(Command& words, const Jail& jail) {
  add(words, {"--die-with-parent", "--new-session", "--unshare-pid", "--unshare-ipc",
              "--unshare-uts", "--unshare-cgroup-try", "--cap-drop", "ALL"});
  if (!jail.same_network) add(words, {"--unshare-net"});
  if (geteuid() != 0) {
    add(words, {"--unshare-user"});
  } else if (jail.writable.empty()) {
    add(words, {"--cap-add", "CAP_SETUID", "--cap-add", "CAP_SETGID"});  // to become another user
  } else {
    add(words, {"--cap-add", "CAP_DAC_OVERRIDE"});  // the folders may belong to another user
  }
}

}  // namespace

Command isolated(Isolation isolation, const Command& command, const Jail& jail) {
  if (isolation == Isolation::none) return command;
  Command words = {"bwrap"};
  unshare_namespaces(words, jail);
  show_system(words);
  add(words, {"--dev", "/dev"});
  // A solution could map it, and have memory that its limit does not count.
  if (!jail.processes) add(words, {"--dev-bind", "/dev/null", "/dev/zero"});
  add(words, {"--perms", "1777"});
  if (jail.max_file_mb > 0) {
    const std::size_t size = static_cast<std::size_t>(jail.max_file_mb) << 20;
    add(words, {"--size", std::to_string(size)});
  }
  add(words, {"--tmpfs", "/tmp"});
  if (isolation == Isolation::complete) {
    add(words, {"--proc", "/proc"});
  } else {
    add(words, {"--ro-bind", "/proc", "/proc"});
  }
  show_conda(words);
  show(words, "--ro-bind", command.front());
  for (const std::string& path : jail.readable) show(words, "--ro-bind", path);
  for (const std::string& path : jail.writable) show(words, "--bind", path);
  const char* const shared = std::getenv("TMPDIR");
  if (jail.shares_files && shared != nullptr) show(words, "--bind", shared);
  // A program could fill the memory with files, even with empty ones.
  if (jail.max_file_mb == 0) add(words, {"--remount-ro", "/tmp"});
  add(words, {"--remount-ro", "/dev", "--remount-ro", "/", "--"});
  words.insert(words.end(), command.begin(), command.end());
  return words;
}

std::string weakness_of(Isolation isolation) {
  if (isolation == Isolation::complete) return {};
  if (isolation == Isolation::shared_proc)
    return "a solution can see which other processes are running";
  return "a solution can read files, use the network and see other processes";
}

}  // namespace octet::jail
