#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/worker/channel.h"
#include "runtime/descriptor.h"

namespace octet::sealed {

/// Judge-side handle for the process that runs the student's code. All data from a worker is
/// untrusted.
class WorkerProcess {
 public:
  virtual ~WorkerProcess() = default;
  WorkerProcess(const WorkerProcess&) = delete;
  WorkerProcess& operator=(const WorkerProcess&) = delete;

  /// Returns this process's worker, starting it on first use. Forks of the judge will each start
  /// their own.
  static WorkerProcess& current();

  /// Stops this process's worker, if any, and returns the worker's lost_descriptors().
  static std::string stop_current();

  /// Sends a request and returns the reply, which remains valid until the next call.
  ///
  /// If the worker dies before replying, this process exits with the same signal or status, so that
  /// the supervisor will reach the same verdict as without sealing.
  std::string_view call(std::string_view request);

  /// Returns the process that runs the solution, which in a jail is the innermost of several.
  pid_t process() const { return solution_pid_; }

  /// Returns the worker's counters for use by AllocationWatch.
  grading::Allocations& allocations() { return worker_report_->allocations; }

  /// Scope guard that makes current() return the given worker.
  class Override {
   public:
    explicit Override(WorkerProcess& worker);
    ~Override();
    Override(const Override&) = delete;
    Override& operator=(const Override&) = delete;

   private:
    WorkerProcess* before_;
  };

  /// Objects for the worker to destroy. We normally send these ids with the next request. Set
  /// `releases_eagerly` to send them immediately if the destructors have side effects.
  std::vector<std::uint32_t> released;
  bool releases_eagerly = false;

  /// If set, handles the next request instead of the worker.
  std::function<std::string_view(std::string_view request)> interceptor;

 protected:
  /// Starts an additional worker for a server, passing it `more_descriptors`.
  WorkerProcess(const std::vector<std::string>& command, const std::vector<int>& more_descriptors);

  /// Waits for the worker's first frame, which shows that the jail is fully set up.
  void wait_until_ready();
  virtual void exchange_or_exit(std::string_view frame);
  void send(std::string_view frame) { channel_.send(frame); }
  bool receive(std::chrono::milliseconds within) { return channel_.receive(answer_, within); }

  PrintBuffer& prints() { return worker_report_->prints; }
  pid_t child_pid() const { return pid_; }
  /// Copies the worker's crash details into our report and returns the wait status that we would
  /// have seen without a jail.
  int import_exit_status(int status);

 private:
  explicit WorkerProcess(const std::vector<std::string>& command);

  void stop();
  void import_disturbance() const;
  bool has_ended();
  void find_process();
  void share_a_cpu();
  void wait_or_exit();
  [[noreturn]] void propagate_exit();
  void propagate_stop();

  Descriptor memory_;
  Channel channel_;
  int report_descriptor_ = -1;
  grading::Report* worker_report_;  // writable by the worker at any time
  bool is_wrapped_;                 // started via another program, such as a jail
  bool is_watched_ = false;         // whether our supervisor monitors this worker
  bool is_ready_ = false;
  pid_t pid_ = -1;
  pid_t solution_pid_ = -1;
  std::uint32_t exchanges_ = 0;
  std::optional<int> status_;  // from waitpid(), once the worker has exited
  std::string answer_;
};

/// Starts a worker using `command`, whose last word is the program. Besides stdio, the worker
/// inherits just `descriptors`, renumbered as below.
pid_t start_worker(const std::vector<std::string>& command, std::vector<int> descriptors);
inline constexpr int channel_descriptor = 3;
inline constexpr int report_descriptor = 4;
inline constexpr int control_descriptor = 5;       // servers only: the command socket
inline constexpr int server_state_descriptor = 6;  // servers only: HostedState (net/hosted.h)

}  // namespace octet::sealed
