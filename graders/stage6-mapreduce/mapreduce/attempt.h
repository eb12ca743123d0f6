#pragma once

#include <sys/types.h>

#include <cstddef>
#include <functional>
#include <limits>
#include <string>

#include "runtime/descriptor.h"

namespace octet::mapreduce::grader {

/// What an attempt may use, in bytes.
struct AttemptLimits {
  std::size_t memory = std::numeric_limits<std::size_t>::max();     // beside what the test has
  std::size_t file_size = std::numeric_limits<std::size_t>::max();  // of one file
  std::size_t addresses = std::numeric_limits<std::size_t>::max();  // beside those that it has
};

/// An attempt to execute a task, in a process of its own.
class Attempt {
 public:
  /// Starts the attempt. Returns when it ends, or when its job stops it (jobs.h).
  explicit Attempt(const std::function<void()>& task, AttemptLimits limits = {});
  ~Attempt();  // kills the process
  Attempt(const Attempt&) = delete;
  Attempt& operator=(const Attempt&) = delete;

  /// Lets it go on until it is stopped again, or ends.
  void resume();

  bool has_ended() const { return has_ended_; }

  /// What the task has thrown; empty if it has returned.
  const std::string& error() const { return error_; }

 private:
  void wait();

  pid_t pid_ = -1;
  Descriptor errors_;
  bool has_ended_ = false;
  std::string error_;
};

}  // namespace octet::mapreduce::grader
