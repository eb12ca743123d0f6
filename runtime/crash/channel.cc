#include "runtime/crash/channel.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdlib>
#include <system_error>
#include <type_traits>

namespace octet {
namespace {

constexpr const char* variable_name = "OCTET_CRASH_FD";

static_assert(std::is_trivially_copyable_v<Crash>, "the channel holds the bytes of each crash");

}  // namespace

/// Unlike a pipe, an anonymous file never blocks a dying process.
CrashChannel::CrashChannel() : file_(memfd_create("crashes", MFD_CLOEXEC)) {
  if (!file_.is_open()) {
    throw std::system_error(errno, std::generic_category(), "cannot create a file for crashes");
  }
  fcntl(file_.number(), F_SETFL, O_APPEND);

  // We prepare the child's environment here, because it must not allocate memory after the fork.
  const std::string prefix = std::string(variable_name) + "=";
  variable_ = prefix + std::to_string(file_.number());
  for (char** each = environ; *each != nullptr; ++each) {
    if (!std::string_view(*each).starts_with(prefix)) environment_.push_back(*each);
  }
  environment_.insert(environment_.end(), {variable_.data(), nullptr});
}

void CrashChannel::attach() {
  fcntl(file_.number(), F_SETFD, 0);  // keeps it open across exec
  environ = environment_.data();
}

std::optional<Crash> CrashChannel::receive() const {
  constexpr ssize_t size = sizeof(Crash);

  std::optional<Crash> first;
  Crash crash;
  for (off_t offset = 0; pread(file_.number(), &crash, size, offset) == size; offset += size) {
    crash.message.back() = crash.file.back() = '\0';
    if (crash.stage) return crash;
    if (!first) first = crash;
  }
  return first;
}

int CrashChannel::inherited_descriptor() {
  const char* const number = std::getenv(variable_name);
  return number == nullptr ? -1 : std::atoi(number);
}

}  // namespace octet
