#pragma once

#include <sys/resource.h>
#include <sys/types.h>

namespace octet::grading {

/// Limits a process from outside, even if it runs as another user. Never raises its hard limit.
/// Throws std::system_error if the system refuses.
void limit_process(pid_t process, __rlimit_resource resource, rlimit limit);

}  // namespace octet::grading
