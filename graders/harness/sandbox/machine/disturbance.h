#pragma once

#include <array>
#include <cerrno>
#include <fstream>
#include <string>

/// Signs that a transient machine fault has disturbed a test or a compilation. Because a solution
/// can fake all of them, they justify a retry but never "no result".
namespace octet::grading {

/// How many times we try a step before accepting a failure that looks transient.
inline constexpr int max_attempts = 3;

/// The errors with which a system call reports that the machine lacks a resource.
inline constexpr std::array shortage_errors{EAGAIN, EDQUOT,  EIO,    EMFILE,
                                            ENFILE, ENOBUFS, ENOMEM, ENOSPC};

/// Whether a process may have been killed from outside or failed to start, given its wait status.
bool suggests_disturbance(int status);

/// Tells the report, if there is one, that the test deserves another attempt should it fail.
void note_disturbance();

/// These call note_disturbance() if the machine may have caused the error or the exit.
void note_system_error(int error);
void note_unexpected_exit(int status);

/// From now on, we also note every exception in this process that a shortage may have caused.
void watch_for_shortages();

/// Returns the kernel's count of OOM kills, or 0 if unavailable.
inline long oom_kills() {
  std::ifstream counters("/proc/vmstat");
  long count = 0;
  for (std::string name; counters >> name >> count;) {
    if (name == "oom_kill") return count;
  }
  return 0;
}

}  // namespace octet::grading
