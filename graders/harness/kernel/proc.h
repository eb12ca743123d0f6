#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace octet::grading {

/// Reads about processes from /proc. For a process that has ended, the results are empty.

struct ThreadState {
  pid_t id = 0;
  char state = '?';            // 'R': running or runnable, 'S': asleep, 'T': stopped, ...
  std::uint64_t switches = 0;  // how many times it went to sleep or was interrupted
  bool operator==(const ThreadState&) const = default;
};
std::vector<ThreadState> threads_of(pid_t pid);

/// True if the process has ended or is ending: its connections may be closed, although waitpid()
/// does not return it yet.
bool is_exiting(pid_t pid);

/// The CPU time of all its threads so far.
std::chrono::nanoseconds cpu_time_of(pid_t pid);

/// The descriptors of its timerfds. Each event loop of Asio has one, and sleeps until it expires.
std::vector<int> timerfds_of(pid_t pid);

/// True if one of its timerfds expires within `within`.
bool timer_due(pid_t pid, std::chrono::nanoseconds within);

/// Its open descriptors in ascending order.
std::vector<int> descriptors_of(pid_t pid);

/// Closes the descriptors of this process from `first` on. Old kernels have no close_range().
void close_from(int first);

/// Whether it has the socket with this inode.
bool has_socket(pid_t pid, std::uint32_t inode);

/// The value of a line "field: 1234 kB" of /proc/PID/`file`, in bytes; 0 if there is no such line.
std::size_t bytes_of(pid_t pid, const char* file, const char* field);

}  // namespace octet::grading
