#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "graders/dsl/net/idle.h"

namespace octet::grading {

class ServerProcess;

/// Waits for a server until waiting is pointless.
///
///     Patience patience(server);
///     while (!it_happened()) patience.wait_or_give_up(socket, POLLIN, "it did not happen");
class Patience {
 public:
  enum class Over {
    ended,   // the process has ended
    idle,    // it waits for something that will not come
    busy,    // it has used much processor time without any progress
    paused,  // it has stopped itself, as with SIGSTOP
    stuck,   // it neither ran nor slept for a very long time
  };

  explicit Patience(ServerProcess& server,
                    std::chrono::milliseconds window = IdleWatch::usual_window());

  /// Waits a moment, or until `events` (of poll(2)) occur on the socket, which may be -1. Returns
  /// the reason if it is time to give up. The event may have happened just before, so look once
  /// more.
  std::optional<Over> wait(int socket, short events);

  /// Waits in the same way. If the last call has found a reason to give up, fails the test instead,
  /// and says `what` has happened. So the caller has looked once more.
  void wait_or_give_up(int socket, short events, const std::string& what);

  /// True if the server was asleep at nearly every look of about the last second.
  bool server_is_ticking() const { return watch_.is_ticking(); }

  /// Notes that something happened, so the work and the sleep of the server until now do not count.
  void progress();

 private:
  ServerProcess* server_;
  IdleWatch watch_;
  std::chrono::nanoseconds cpu_;
  int looks_ = 0;             // since the last progress
  std::optional<Over> over_;  // what the last wait_or_give_up() has found
};

}  // namespace octet::grading
