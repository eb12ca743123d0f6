#pragma once

#include <asio/io_context.hpp>
#include <functional>
#include <memory>
#include <string_view>
#include <vector>

#include "graders/harness/kernel/proc.h"
#include "graders/harness/net/loop.h"
#include "runtime/clock.h"

namespace octet::grading {

/// Runs a solution's client in virtual time: the test sets Clock. The client lives in the test
/// process, or in sealed grading in a process of its own.
///
/// The test plays the client's peers with sockets of the test process. "Nothing is left to do"
/// means that no handler is ready, that all other threads of the client's process sleep, and that
/// no bytes are in flight between the two (tcp_table.h). Real time does not matter.
class EventLoop {
 public:
  EventLoop();  // stops Clock at one hour, until the object dies

  asio::io_context& io() { return loop_->io(); }

  /// Runs handlers that are ready, at most this many. Returns false if there were none.
  bool run_ready(int max) { return loop_->run(max) > 0; }

  /// Whether a timer, a socket or a handler is left that may run later.
  bool has_work() { return loop_->has_work(); }

  /// Runs handlers until `done` returns true. Fails the test with "waited for <what>" if nothing is
  /// left to do before that. `done` may have effects, such as reading from a peer's socket.
  void run_until(std::string_view what, const std::function<bool()>& done);

  /// Runs handlers until nothing is left to do at the current time.
  void settle();

  /// Moves the clock in one step, for every event loop of this process, and then calls settle().
  void advance(Clock::duration by);

 private:
  bool other_threads_ran();

  std::unique_ptr<Loop> loop_;
  std::vector<ThreadState> other_threads_;  // all threads but that of the loop, at the last look
};

}  // namespace octet::grading
