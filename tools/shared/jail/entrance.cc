#include "tools/shared/jail/entrance.h"

#include <fcntl.h>
#include <grp.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <print>
#include <system_error>

#include "tools/shared/jail/landlock.h"
#include "tools/shared/jail/syscall_filter.h"

namespace octet::jail {
namespace {

void check(int result, const char* operation) {
  if (result != 0) throw std::system_error(errno, std::generic_category(), operation);
}

/// Clamps both values to the current hard limit.
void set_limit(__rlimit_resource resource, std::size_t soft, std::size_t hard) {
  rlimit current{};
  check(getrlimit(resource, &current), "getrlimit");
  const rlimit limits{std::min<rlim_t>(soft, current.rlim_max),
                      std::min<rlim_t>(hard, current.rlim_max)};
  check(setrlimit(resource, &limits), "setrlimit");
}

void set_limit(__rlimit_resource resource, std::size_t value) {
  set_limit(resource, value, value);
}

void set_limits(const Jail& jail) {
  const auto bytes = [](int megabytes) { return static_cast<std::size_t>(megabytes) << 20; };
  set_limit(RLIMIT_AS, bytes(jail.max_memory_mb));
  set_limit(RLIMIT_FSIZE, bytes(jail.max_file_mb));

  // If the caller has set a lower limit, we keep the gap between its soft and hard values as well.
  rlimit inherited{};
  check(getrlimit(RLIMIT_CPU, &inherited), "getrlimit");
  const rlim_t seconds = std::min(static_cast<rlim_t>(jail.max_cpu_seconds), inherited.rlim_cur);

  // Set the hard limit a little above the soft one, so that the program dies of SIGXCPU, which
  // identifies the cause, rather than SIGKILL. Clang survives the first SIGXCPU, so we leave time
  // for several.
  set_limit(RLIMIT_CPU, seconds, seconds + 3);

  set_limit(RLIMIT_CORE, 0);
  set_limit(RLIMIT_NOFILE, 4096);  // bounds kernel buffer memory
  if (jail.max_tasks > 0) set_limit(RLIMIT_NPROC, static_cast<std::size_t>(jail.max_tasks));
}

void become_user(unsigned user) {
  check(setgroups(0, nullptr), "setgroups");
  check(setresgid(user, user, user), "setresgid");
  check(setresuid(user, user, user), "setresuid");
  check(prctl(PR_SET_PDEATHSIG, SIGKILL), "prctl");  // changing the uid cleared this setting
}

void set_environment(const Jail& jail) {
  clearenv();
  // HOME must not be /tmp, where anyone could plant a startup file if isolation is unavailable.
  for (const char* variable : {"PATH=/usr/bin:/bin", "HOME=/nonexistent", "LC_ALL=C.UTF-8"}) {
    putenv(const_cast<char*>(variable));
  }
  for (const std::string& variable : jail.environment) putenv(const_cast<char*>(variable.c_str()));
}

/// One-byte message with room for a descriptor and the sender's credentials.
struct Message {
  char byte = 0;
  iovec bytes{&byte, 1};
  alignas(cmsghdr) char control[CMSG_SPACE(sizeof(int)) + CMSG_SPACE(sizeof(ucred))] = {};
  msghdr header{nullptr, 0, &bytes, 1, control, sizeof control, 0};
};

void send_descriptor(int socket, const Descriptor& sent) {
  Message message;
  message.header.msg_controllen = CMSG_SPACE(sizeof(int));

  cmsghdr* const part = CMSG_FIRSTHDR(&message.header);
  part->cmsg_level = SOL_SOCKET;
  part->cmsg_type = SCM_RIGHTS;
  part->cmsg_len = CMSG_LEN(sizeof(int));
  const int number = sent.number();
  std::memcpy(CMSG_DATA(part), &number, sizeof number);
  if (!sent.is_open()) message.header.msg_controllen = 0;

  check(sendmsg(socket, &message.header, 0) == 1 ? 0 : -1, "sendmsg");
}

}  // namespace

void exec_jailed(const ChildOptions& child, const Jail& jail, const Command& command) {
  // Open the program now, since the new user might not be able to reach it (under /root, say).
  const bool has_path = command.front().contains('/');
  const Descriptor program(has_path ? open(command.front().c_str(), O_PATH | O_CLOEXEC) : -1);

  if (child.uses_landlock) hide_other_files(jail, command);
  if (child.user != 0) become_user(child.user);
  check(chdir(jail.folder.c_str()), "chdir");
  set_environment(jail);
  set_limits(jail);

  std::vector<char*> argv;
  for (const std::string& word : command) argv.push_back(const_cast<char*>(word.c_str()));
  argv.push_back(nullptr);

  send_descriptor(child.supervisor_socket, install_filter(jail));
  close(child.supervisor_socket);

  execvp(argv[0], argv.data());
  if (program.is_open()) execveat(program.number(), "", argv.data(), environ, AT_EMPTY_PATH);
  std::print(stderr, "jail: cannot run {}: {}\n", command.front(), std::strerror(errno));
  _exit(127);
}

std::optional<JailedProcess> wait_for_child(const Descriptor& socket) {
  Message message;
  if (recvmsg(socket.number(), &message.header, MSG_CMSG_CLOEXEC) != 1) return std::nullopt;

  JailedProcess process_info;
  for (cmsghdr* part = CMSG_FIRSTHDR(&message.header); part != nullptr;
       part = CMSG_NXTHDR(&message.header, part)) {
    if (part->cmsg_type == SCM_RIGHTS) {
      int number = -1;
      std::memcpy(&number, CMSG_DATA(part), sizeof number);
      process_info.seccomp_listener = Descriptor(number);
    } else {
      ucred sender{};
      std::memcpy(&sender, CMSG_DATA(part), sizeof sender);
      process_info.id = sender.pid;
      process_info.process = Descriptor(static_cast<int>(syscall(SYS_pidfd_open, sender.pid, 0)));
    }
  }
  return process_info;
}

}  // namespace octet::jail
