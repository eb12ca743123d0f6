#pragma once

#include <sys/types.h>

#include <cstddef>
#include <functional>
#include <limits>

#include "runtime/descriptor.h"
#include "runtime/violation.h"

namespace octet::mapreduce::grader {

/// Resource limits for an attempt, in bytes.
struct AttemptLimits {
  std::size_t memory = std::numeric_limits<std::size_t>::max();  // on top of the test's own memory
  std::size_t file_size = std::numeric_limits<std::size_t>::max();  // per file
  std::size_t addresses = std::numeric_limits<std::size_t>::max();  // additional address space
};

/// Runs one attempt at a task in a child process.
class Attempt {
 public:
  /// Runs the attempt until the process exits or is paused by the job (jobs.h).
  explicit Attempt(const std::function<void()>& task, AttemptLimits limits = {});
  ~Attempt();  // kills the process
  Attempt(const Attempt&) = delete;
  Attempt& operator=(const Attempt&) = delete;

  /// Continues a paused attempt until the next pause or the exit.
  void resume();

  bool has_ended() const { return has_ended_; }

  /// Describes the exception that the task threw, or is empty if there was none.
  const Violation& error() const { return error_; }

 private:
  void wait();

  pid_t pid_ = -1;
  Descriptor errors_;
  bool has_ended_ = false;
  Violation error_;
};

}  // namespace octet::mapreduce::grader
