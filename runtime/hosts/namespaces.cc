#include "runtime/hosts/namespaces.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/capability.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <array>
#include <fstream>
#include <future>
#include <system_error>

#include "runtime/parse.h"
#include "runtime/process/child_process.h"
#include "runtime/temporary_folder.h"

namespace octet::hosts {
namespace {

void check_syscall(bool works, const char* name) {
  if (!works) throw std::system_error(errno, std::generic_category(), name);
}

void enter_user_namespace() {
  const uid_t user = geteuid();
  const gid_t group = getegid();
  check_syscall(unshare(CLONE_NEWUSER) == 0, "unshare");
  std::ofstream("/proc/self/setgroups") << "deny";
  std::ofstream("/proc/self/uid_map") << fmt::format("{0} {0} 1", user);
  std::ofstream("/proc/self/gid_map") << fmt::format("{0} {0} 1", group);
}

/// Makes CAP_NET_ADMIN an ambient capability, since no other kind survives exec for a non-root
/// user. We ignore errors here because the `ip` command will then fail and report the problem.
void pass_on_network_capability() {
  __user_cap_header_struct header{.version = _LINUX_CAPABILITY_VERSION_3, .pid = 0};
  std::array<__user_cap_data_struct, 2> sets{};
  syscall(SYS_capget, &header, sets.data());
  sets[0].inheritable |= 1U << CAP_NET_ADMIN;
  syscall(SYS_capset, &header, sets.data());
  prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, CAP_NET_ADMIN, 0L, 0L);
}

void enter_mount_namespace() {
  if (unshare(CLONE_NEWNS) != 0) {
    enter_user_namespace();
    check_syscall(unshare(CLONE_NEWNS) == 0, "unshare");
  }
  // Stop our mounts from propagating, or the whole machine would see them.
  check_syscall(mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) == 0, "mount");
}

}  // namespace

Descriptor make_private_hosts_file() {
  enter_mount_namespace();
  umount2("/etc/hosts", MNT_DETACH);  // undoes any earlier call
  const TemporaryFolder folder;       // safe to delete, since the mount pins the file
  const std::filesystem::path path = folder.path() / "hosts";
  Descriptor opened(open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644));
  check_syscall(opened.is_open(), "open");
  check_syscall(mount(path.c_str(), "/etc/hosts", nullptr, MS_BIND, nullptr) == 0, "mount");
  return opened;
}

NetworkNamespace::NetworkNamespace() {
  std::async(std::launch::async, [this] {
    check_syscall(unshare(CLONE_NEWNET) == 0, "unshare");
    descriptor_ = Descriptor(open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC));
    check_syscall(descriptor_.is_open(), "open");
  }).get();
  ip("link set lo up");
}

void NetworkNamespace::enter() const {
  check_syscall(setns(descriptor(), CLONE_NEWNET) == 0, "setns");
}

void NetworkNamespace::run(const std::function<void()>& function) const {
  std::async(std::launch::async, [&] {
    enter();
    function();
  }).get();
}

void NetworkNamespace::ip(const std::string& arguments, const NetworkNamespace* other) const {
  const auto prepare = [other] {
    if (other != nullptr) dup2(other->descriptor(), STDIN_FILENO);
    pass_on_network_capability();
  };

  run([&] {
    ChildProcess program({.command = split_at_spaces("ip " + arguments),
                          .errors = Launch::Output::pipe,
                          .own_group = true,
                          .prepare = prepare});
    const std::string error = program.read_line().value_or("failed");
    if (program.wait() != ExitStatus{}) throw std::runtime_error("ip " + arguments + ": " + error);
  });
}

}  // namespace octet::hosts
