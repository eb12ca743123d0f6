#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstddef>

/// Detects a test that uses too much memory. The kernel can limit only the address space, of which
/// correct programs reserve far more than they use.
namespace octet::grading {

/// How often to call has_used_more_memory(). A loop can fill about 40 MB in this time.
inline constexpr std::chrono::milliseconds memory_watch_interval{20};

/// Whether `process` or one of its descendants has ever had more than `max_bytes` resident.
bool has_used_more_memory(pid_t process, std::size_t max_bytes);

}  // namespace octet::grading
