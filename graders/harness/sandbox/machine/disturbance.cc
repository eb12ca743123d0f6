#include "graders/harness/sandbox/machine/disturbance.h"

#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <system_error>

#include "graders/harness/sandbox/diagnostics/uncaught.h"
#include "graders/harness/sandbox/report.h"
#include "runtime/crash/throw_hook.h"

namespace octet::grading {
namespace {

void note_cause_of_throw(void* object, const std::type_info& type) {
  const int latest_error = errno;
  if (is_graders_own(type)) return;

  if (const auto* error = dynamic_cast<const std::system_error*>(as_exception(object, type)))
    note_system_error(error->code().value());

  // Most exceptions have no error code, so we go by errno. Nonblocking sockets set it to EAGAIN all
  // the time, which makes that value meaningless here.
  if (latest_error != EAGAIN) note_system_error(latest_error);
}

}  // namespace

bool suggests_disturbance(int status) {
  // A process gets SIGBUS if it touches shared memory for which the file system has no room.
  constexpr std::array signals{SIGKILL, SIGTERM, SIGINT, SIGHUP, SIGBUS};
  if (WIFSIGNALED(status)) return std::ranges::contains(signals, WTERMSIG(status));

  constexpr int jail_has_failed = 125;
  constexpr int program_did_not_start = 127;
  return WEXITSTATUS(status) == jail_has_failed || WEXITSTATUS(status) == program_did_not_start;
}

void note_disturbance() {
  if (report() != nullptr) report()->may_be_disturbed = true;
}

void note_system_error(int error) {
  if (std::ranges::contains(shortage_errors, error)) note_disturbance();
}

void note_unexpected_exit(int status) {
  if (suggests_disturbance(status)) note_disturbance();
}

void watch_for_shortages() {
  add_throw_listener(note_cause_of_throw);
}

}  // namespace octet::grading
