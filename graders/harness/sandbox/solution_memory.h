#pragma once

#include <sys/types.h>

#include <cstddef>

namespace octet::grading {

/// The memory that a solution takes during a test, in bytes: all pages in which it has written,
/// shared ones and global arrays, too. The kernel counts them, so it does not matter who has
/// allocated them.
///
/// In sealed mode, a solution has a process of its own. Then everything there counts, even what it
/// has taken before the test. So compare the result with a fixed limit.
class SolutionMemory {
 public:
  SolutionMemory();

  /// 0 with a sanitizer, which keeps freed memory.
  std::size_t taken() const;

  /// The same for a server, which has a process of its own (net/server_process.h), and the most
  /// that it has had at any time.
  std::size_t used_by(pid_t server) const;
  std::size_t peak_used_by(pid_t server) const;

  /// Some of it may belong to the test or to the memory's management.
  static constexpr std::size_t tolerance = std::size_t{4} << 20;

 private:
  std::size_t above_baseline(std::size_t bytes) const;

  std::size_t baseline_;  // in this process, and so in each one that it forks
};

}  // namespace octet::grading
