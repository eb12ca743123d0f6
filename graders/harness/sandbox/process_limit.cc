#include "graders/harness/sandbox/process_limit.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <string>
#include <system_error>

namespace octet::grading {
namespace {

constexpr auto unchanged = static_cast<uid_t>(-1);

void become_real_user(uid_t user, gid_t group) {
  if (setresgid(group, unchanged, unchanged) == 0 && setresuid(user, unchanged, unchanged) == 0) {
    return;
  }
  throw std::system_error(errno, std::generic_category(), "cannot change the real user id");
}

}  // namespace

/// In a container, even root can call prlimit() only on processes of the same real user, so we
/// briefly switch to the target's user and group.
void limit_process(pid_t process, __rlimit_resource resource, rlimit limit) {
  struct stat owned{};
  if (stat(("/proc/" + std::to_string(process)).c_str(), &owned) != 0) {
    throw std::system_error(errno, std::generic_category(), "cannot find the process to limit");
  }

  const uid_t user = getuid();
  const gid_t group = getgid();
  become_real_user(owned.st_uid, owned.st_gid);

  rlimit now{};
  int error = prlimit(process, resource, nullptr, &now) == 0 ? 0 : errno;
  limit.rlim_max = std::min(limit.rlim_max, now.rlim_max);
  limit.rlim_cur = std::min(limit.rlim_cur, limit.rlim_max);
  if (error == 0 && prlimit(process, resource, &limit, nullptr) != 0) error = errno;

  become_real_user(user, group);
  if (error != 0) throw std::system_error(error, std::generic_category(), "prlimit");
}

}  // namespace octet::grading
