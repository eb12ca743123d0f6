#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "graders/harness/net/idle.h"

namespace octet::grading {

class ServerProcess;

/// Replaces a timeout by detecting when a server will never respond.
///
///     Watchdog watchdog(server);
///     while (!it_happened()) watchdog.wait_or_fail(socket, POLLIN, "it did not happen");
class Watchdog {
 public:
  enum class Reason {
    ended,   // the process has exited
    idle,    // asleep, with no pending wakeup
    busy,    // used seconds of CPU time without reading or making progress
    paused,  // stopped itself, for example with SIGSTOP
    stuck,   // none of the above for about 30 s
  };

  explicit Watchdog(ServerProcess& server,
                    std::chrono::milliseconds window = IdleWatch::default_window());

  /// Briefly polls `socket` (or -1) for the poll(2) `events`, and returns a reason if the caller
  /// should give up. Check the condition once more first, since it could have just become true.
  std::optional<Reason> wait(int socket, short events);

  /// Like wait(), but fails with `what` if the previous call found a reason to give up, which
  /// ensures that the caller has rechecked the condition.
  void wait_or_fail(int socket, short events, const std::string& what);

  /// Whether the server was asleep in nearly all samples from about the last second.
  bool server_is_mostly_asleep() const { return watch_.is_mostly_asleep(); }

  /// Resets the CPU and idle measurements after the server has made progress.
  void progress();

 private:
  std::optional<Reason> sample();
  bool is_busy_without_progress();

  ServerProcess* server_;
  IdleWatch watch_;
  std::chrono::nanoseconds cpu_;
  /// Total bytes that the server had read, sampled soon after progress().
  std::optional<std::uint64_t> bytes_read_;
  std::chrono::milliseconds pause_;        // before the next sample
  std::chrono::milliseconds waited_ = {};  // sum of the pauses since the last progress()
  std::optional<Reason> reason_;           // found by the last wait_or_fail()
};

}  // namespace octet::grading
