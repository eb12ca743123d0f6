#pragma once

#include <sys/types.h>

#include <asio/io_context.hpp>
#include <functional>
#include <memory>

#include "runtime/clock.h"

namespace octet::grading {

/// The event loop in which a solution's clients live, and its clock, which stands at one hour at
/// first. While there are several, only the newest is used.
class Loop {
 public:
  virtual ~Loop() = default;

  /// For the objects of the solution.
  virtual asio::io_context& io() = 0;

  /// Runs handlers that are ready, at most this many. Returns their number.
  virtual int run(int max) = 0;

  /// Whether anything is left that may run later.
  virtual bool has_work() = 0;

  /// Moves the clock for every event loop of its process. timers_checked() is true when the
  /// handlers of its due timers have run.
  virtual void move_clock(Clock::duration by) = 0;
  virtual bool timers_checked() = 0;

  /// The process of the solution. Its first thread runs this loop.
  virtual pid_t process() = 0;
};

/// Makes a loop in this process.
std::unique_ptr<Loop> make_loop();

/// Makes every event loop of this process check its timers after Clock has moved. Otherwise Asio
/// would sleep until it believes that a timer is due. Calls `on_checked` on the loop `io` after the
/// handlers of its due timers. Other loops may still run theirs.
///
/// The threads of the other loops have to be asleep when the clock moves. A thread that is about to
/// sleep could miss this call.
void check_timers(asio::io_context& io, std::function<void()> on_checked);

}  // namespace octet::grading
