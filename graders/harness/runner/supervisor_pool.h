#pragma once

#include <signal.h>
#include <sys/types.h>

#include <chrono>
#include <functional>
#include <list>
#include <string>

#include "graders/harness/results/outcome.h"
#include "runtime/descriptor.h"

namespace octet::grading {

/// Runs tests in the background, each under a supervisor process (supervisor.h). While a pool
/// exists, SIGINT, SIGTERM and SIGHUP are blocked and reported by wait() instead.
class SupervisorPool {
 public:
  using OnOutcome = std::function<void(Outcome)>;

  static constexpr std::chrono::duration<int, std::milli> poll_interval{100};

  SupervisorPool();
  ~SupervisorPool();  // stops the tests that are still running
  SupervisorPool(const SupervisorPool&) = delete;
  SupervisorPool& operator=(const SupervisorPool&) = delete;

  /// If the machine can't start a process, calls `on_outcome` at once with no result.
  void start(const TestInvocation& invocation, const Limits& limits, const OnOutcome& on_outcome);

  /// Waits for up to `poll_interval`, and passes on the outcomes that have arrived. Returns false
  /// on a termination signal or a polling error.
  bool wait();

  std::size_t running() const { return jobs_.size(); }

 private:
  struct Job {
    pid_t supervisor = -1;
    Descriptor outcome;
    OnOutcome on_outcome;
    std::string received = {};

    /// Returns false once the supervisor has closed the pipe.
    bool receive();
  };

  sigset_t blocked_before_{};
  Descriptor signals_;
  std::list<Job> jobs_;
};

}  // namespace octet::grading
