// as_machine KIND[,KIND...] COMMAND... uses seccomp to emulate a machine with missing features.
#include <fcntl.h>
#include <linux/netlink.h>
#include <sched.h>
#include <seccomp.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <string_view>
#include <vector>

namespace {

struct Rule {
  std::string_view kind;
  int call = 0;
  std::uint32_t action = SCMP_ACT_ERRNO(ENOSYS);
  std::vector<scmp_arg_cmp> arguments = {};
};

std::vector<Rule> rules() {
  const auto flag = [](std::uint64_t bit) { return scmp_arg_cmp{0, SCMP_CMP_MASKED_EQ, bit, bit}; };
  const std::vector<scmp_arg_cmp> sock_diag = {{0, SCMP_CMP_EQ, AF_NETLINK, 0},
                                               {2, SCMP_CMP_EQ, NETLINK_SOCK_DIAG, 0}};
  return {
      {"", SCMP_SYS(clone3)},  // forces clone(), whose flags we can inspect
      {"docker", SCMP_SYS(unshare), SCMP_ACT_ERRNO(EPERM)},
      {"docker", SCMP_SYS(clone), SCMP_ACT_ERRNO(EPERM), {flag(CLONE_NEWNS)}},
      {"listener", SCMP_SYS(acct), SCMP_ACT_NOTIFY},
      {"old-kernel", SCMP_SYS(pidfd_open)},
      {"old-kernel", SCMP_SYS(openat2)},
      {"old-kernel", SCMP_SYS(close_range)},
      {"old-kernel", SCMP_SYS(landlock_create_ruleset)},
      {"no-seccomp", SCMP_SYS(seccomp)},
      {"no-seccomp",
       SCMP_SYS(prctl),
       SCMP_ACT_ERRNO(EINVAL),
       {{0, SCMP_CMP_EQ, PR_SET_SECCOMP, 0}}},
      {"no-diag", SCMP_SYS(socket), SCMP_ACT_ERRNO(EPROTONOSUPPORT), sock_diag},
      {"no-ports", SCMP_SYS(bind), SCMP_ACT_ERRNO(EADDRINUSE)},
      {"no-fork", SCMP_SYS(clone), SCMP_ACT_ERRNO(EAGAIN)},
      {"full-disk", SCMP_SYS(mkdir), SCMP_ACT_ERRNO(ENOSPC)},
      {"full-disk", SCMP_SYS(mkdirat), SCMP_ACT_ERRNO(ENOSPC)},
  };
}

}  // namespace

int main(int argc, char** argv) {
  constexpr int failed = 99;
  if (argc < 3) return failed;

  scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ALLOW);
  for (const auto& [kind, call, action, arguments] : rules()) {
    if (std::string_view(argv[1]).find(kind) == std::string_view::npos) continue;
    const auto count = static_cast<unsigned>(arguments.size());
    if (seccomp_rule_add_array(filter, action, call, count, arguments.data()) != 0) return failed;
  }
  if (seccomp_load(filter) != 0) return failed;

  fcntl(seccomp_notify_fd(filter), F_SETFD, 0);  // keep the listener open across exec
  execvp(argv[2], argv + 2);
  return failed;
}
