#pragma once

#include <chrono>
#include <functional>
#include <mutex>

#include "tools/shared/process/time_limit.h"
#include "tools/student/plan/course.h"

namespace octet::classroom {

/// Bounds the wall-clock time that one run spends on each student, whatever her server or her code
/// does. Running out of time never yields a score, so the machine's speed can't affect one. All
/// methods are thread-safe.
class Budgets {
 public:
  using Duration = lab::TimeLimit::Duration;

  explicit Budgets(Duration each) : each_(each) {}

  /// The most that a step may take while the whole class waits for it, as for the first fetch.
  Duration glance() const { return each_ / 30; }

  /// The most that a student may take before she goes to the back of the queue.
  Duration turn() const { return each_ / 3; }

  Duration whole() const { return each_; }

  /// Runs `step`, which serves all of `students`, and charges each of them. Stops it and returns
  /// false after `limit`, or once none of them has any time left.
  [[nodiscard]] bool spend(const plan::Names& students, Duration limit,
                           const std::function<void()>& step);

  /// Tells the staff why a student has no score, and what they can do.
  std::string advice() const;

 private:
  const Duration each_;
  std::mutex mutex_;
  plan::ByStudent<Duration> spent_;
};

}  // namespace octet::classroom
