#pragma once

#include <cstddef>
#include <filesystem>

namespace octet::bench {

/// Measures the disk under a folder without any of our code: how many records a second it can
/// append to a file if it flushes each one (fdatasync) before the next. The file stays in the
/// folder. Throws std::system_error if it cannot be written.
double flushes_per_second(const std::filesystem::path& folder, std::size_t record_bytes,
                          double seconds);

/// Throws std::runtime_error when the folder is kept in memory, which would make the disk look
/// infinitely fast, and std::system_error when it cannot be looked at.
void refuse_tmpfs(const std::filesystem::path& folder);

}  // namespace octet::bench
