#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "graders/harness/net/idle.h"

namespace octet::grading {

class ServerProcess;

/// Waits for a server until waiting is pointless.
///
///     Watchdog watchdog(server);
///     while (!it_happened()) watchdog.wait_or_fail(socket, POLLIN, "it did not happen");
class Watchdog {
 public:
  enum class Reason {
    ended,   // the process has ended
    idle,    // it waits for something that will not come
    busy,    // it has used much CPU time without any progress, and has read nothing
    paused,  // it has stopped itself, as with SIGSTOP
    stuck,   // it neither ran nor slept for a very long time
  };

  explicit Watchdog(ServerProcess& server,
                    std::chrono::milliseconds window = IdleWatch::default_window());

  /// Waits a moment, or until `events` (of poll(2)) occur on the socket, which may be -1. Returns
  /// the reason if it is time to give up. The event may have happened just before, so look once
  /// more.
  std::optional<Reason> wait(int socket, short events);

  /// Waits in the same way. If the last call has found a reason to give up, fails the test instead,
  /// and says `what` has happened. So the caller has looked once more.
  void wait_or_fail(int socket, short events, const std::string& what);

  /// True if the server was asleep at nearly every look of about the last second.
  bool server_is_mostly_asleep() const { return watch_.is_mostly_asleep(); }

  /// Notes that something happened, so the work and the sleep of the server until now do not count.
  void progress();

 private:
  bool is_busy_without_progress();

  ServerProcess* server_;
  IdleWatch watch_;
  std::chrono::nanoseconds cpu_;
  std::optional<std::uint64_t> bytes_read_;  // by the server, soon after the last progress
  int polls_ = 0;                            // since the last progress
  std::optional<Reason> reason_;             // what the last wait_or_fail() has found
};

}  // namespace octet::grading
