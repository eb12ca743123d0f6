#include "tools/shared/jail/isolation.h"

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <initializer_list>
#include <set>

#include "tools/shared/jail/landlock.h"

namespace octet::jail {
namespace {

namespace fs = std::filesystem;

void add(Command& arguments, std::initializer_list<std::string> more) {
  arguments.insert(arguments.end(), more);
}

/// Mounts a path at the same location in the jail. We create the parent folders explicitly because
/// bubblewrap would make them accessible only to their owner.
void bind_mount(Command& arguments, const std::string& option, const fs::path& path) {
  fs::path folder;
  for (const fs::path& name : path.parent_path()) {
    folder /= name;
    add(arguments, {"--perms", "0755", "--dir", folder});
  }
  add(arguments, {option, path, path});
}

/// Mounts the system paths. Symlinks, such as /lib pointing to usr/lib, are recreated as symlinks.
void mount_system(Command& arguments) {
  for (const std::string& path : system_paths()) {
    if (fs::is_symlink(path) && path != OCTET_CONDA) {
      add(arguments, {"--symlink", fs::read_symlink(path), path});
    } else {
      bind_mount(arguments, "--ro-bind", path);
    }
  }
}

void unshare_namespaces(Command& arguments, const Jail& jail) {
  add(arguments, {"--die-with-parent", "--new-session", "--unshare-pid", "--unshare-ipc",
                  "--unshare-uts", "--unshare-cgroup-try", "--cap-drop", "ALL"});
  if (!jail.same_network) add(arguments, {"--unshare-net"});
  if (geteuid() != 0) {
    add(arguments, {"--unshare-user"});
  } else if (jail.writable.empty()) {  // a solution will switch to another uid
    add(arguments, {"--cap-add", "CAP_SETUID", "--cap-add", "CAP_SETGID"});
  } else {
    add(arguments, {"--cap-add", "CAP_DAC_OVERRIDE"});  // the folders may belong to another user
  }
}

}  // namespace

std::vector<std::string> system_paths() {
  // Required to resolve the c++ symlink and to locate shared libraries, respectively.
  std::vector<std::string> paths = {"/etc/alternatives", "/etc/ld.so.cache"};
  const std::set<std::string> prefixes = {"/", "/usr/", "/usr/local/", OCTET_GCC_PREFIX "/"};
  for (const std::string& prefix : prefixes) {
    for (const char* const name :
         {"bin", "sbin", "lib", "lib64", "libexec", "include", OCTET_GCC_MACHINE}) {
      paths.push_back(prefix + name);
    }
  }

  // Add the conda environment from environment.yml, whose path can be a symlink.
  if (fs::exists(OCTET_CONDA)) paths.insert(paths.end(), {OCTET_CONDA, fs::canonical(OCTET_CONDA)});
  std::erase_if(paths, [](const std::string& path) { return !fs::exists(path); });
  return paths;
}

Command isolated(Isolation isolation, const Command& command, const Jail& jail) {
  if (isolation == Isolation::none) return command;

  Command arguments = {"bwrap"};
  unshare_namespaces(arguments, jail);

  add(arguments, {"--dev", "/dev"});
  // Hide /dev/zero, which a solution could map to evade its memory limit.
  if (!jail.processes) add(arguments, {"--dev-bind", "/dev/null", "/dev/zero"});

  add(arguments, {"--perms", "1777"});
  if (jail.max_file_mb > 0) {
    const std::size_t size = static_cast<std::size_t>(jail.max_file_mb) << 20;
    add(arguments, {"--size", std::to_string(size)});
  }
  add(arguments, {"--tmpfs", "/tmp"});

  if (isolation == Isolation::complete) {
    add(arguments, {"--proc", "/proc"});
  } else {
    add(arguments, {"--ro-bind", "/proc", "/proc"});
  }

  mount_system(arguments);
  bind_mount(arguments, "--ro-bind", command.front());
  for (const std::string& path : jail.readable) bind_mount(arguments, "--ro-bind", path);
  for (const std::string& path : jail.writable) bind_mount(arguments, "--bind", path);
  const char* const shared = std::getenv("TMPDIR");
  if (jail.shares_files && shared != nullptr) bind_mount(arguments, "--bind", shared);

  // Make /tmp read-only if writing is forbidden, since even empty files in a tmpfs could exhaust
  // memory.
  if (jail.max_file_mb == 0) add(arguments, {"--remount-ro", "/tmp"});
  add(arguments, {"--remount-ro", "/dev", "--remount-ro", "/", "--"});

  arguments.insert(arguments.end(), command.begin(), command.end());
  return arguments;
}

std::string weakness_of(Isolation isolation) {
  if (isolation == Isolation::complete) return {};
  if (isolation == Isolation::shared_proc)
    return "a solution can see which other processes are running";
  if (has_landlock()) return "a solution can use the network and see other processes";
  return "a solution can read files, use the network and see other processes";
}

}  // namespace octet::jail
