#pragma once

#include <sys/types.h>

#include <chrono>
#include <vector>

namespace octet::grading {

/// The children of a process that are alive.
std::vector<pid_t> living_children(pid_t parent);

/// A child of a process that has not ended, or 0. It is fast enough to be called for every test.
pid_t first_child(pid_t parent);

/// How long a process and its living descendants could run but had no CPU, in sum.
std::chrono::nanoseconds waited_for_cpu(pid_t process);

/// Whether the first thread of a process sleeps and waits for something other than a disk.
bool is_asleep(pid_t process);

/// Whether a signal such as SIGSTOP has paused a process.
bool is_paused(pid_t process);

/// Kills every descendant of this process, even those that forked twice or called setsid, and
/// returns when all are dead. This process must be a child subreaper.
void kill_descendants();

}  // namespace octet::grading
