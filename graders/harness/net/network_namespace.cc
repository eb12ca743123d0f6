#include "graders/harness/net/network_namespace.h"

#include <net/if.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <fstream>
#include <string>
#include <system_error>

#include "runtime/descriptor.h"

namespace octet::grading {
namespace {

void check_syscall(bool works, const char* what) {
  if (!works) throw std::system_error(errno, std::generic_category(), what);
}

/// Unprivileged users also need a new user namespace, in which we map their ids to themselves.
void make_network() {
  const std::string user = std::to_string(geteuid());
  const std::string group = std::to_string(getegid());
  const bool is_root = geteuid() == 0;
  check_syscall(unshare(is_root ? CLONE_NEWNET : CLONE_NEWUSER | CLONE_NEWNET) == 0,
                "cannot create a network namespace");
  if (is_root) return;

  std::ofstream("/proc/self/setgroups") << "deny";
  std::ofstream("/proc/self/uid_map") << user + " " + user + " 1";
  std::ofstream("/proc/self/gid_map") << group + " " + group + " 1";
}

}  // namespace

void enter_network_namespace() {
  make_network();

  const Descriptor any(socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  ifreq loopback{};
  loopback.ifr_name[0] = 'l';
  loopback.ifr_name[1] = 'o';
  loopback.ifr_flags = IFF_UP;
  check_syscall(ioctl(any.number(), SIOCSIFFLAGS, &loopback) == 0,
                "cannot bring up the loopback interface");
}

}  // namespace octet::grading
