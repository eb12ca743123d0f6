#include "graders/harness/net/event_loop.h"

#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/kernel/proc.h"
#include "graders/harness/kernel/tcp_table.h"
#include "graders/harness/net/sealing.h"
#include "graders/harness/sandbox/machine/machine.h"

namespace octet::grading {
namespace {

using namespace std::chrono_literals;

// After this many handlers in one wait, we assume an infinite loop.
constexpr int max_handlers = 300'000;

// Require several consecutive idle samples, because we can't observe the brief delay between bytes
// arriving and the kernel waking the reader.
constexpr int idle_polls = 3;
constexpr int idle_poll_ms = 1;

constexpr auto max_busy_time = 30s;

/// Whether bytes are in flight for the test or the solution, ignoring unrelated processes on the
/// same network.
bool kernel_is_busy_for(pid_t solution) {
  if (sealing != nullptr) {
    return std::ranges::any_of(tcp_table(), [&](const TcpSocketInfo& end) {
      return has_bytes_in_flight(end) &&
             (end.inode == 0 || has_socket(getpid(), end.inode) || has_socket(solution, end.inode));
    });
  }

  return std::ranges::any_of(descriptors_of(getpid()), [](int descriptor) {
    const auto end = tcp_socket_of(descriptor);
    return end && has_bytes_in_flight(*end);
  });
}

class IdleDetector {
 public:
  explicit IdleDetector(pid_t solution) : solution_(solution) {}
  bool is_idle(bool other_threads_ran) {
    const bool busy = other_threads_ran || kernel_is_busy_for(solution_);
    if (busy && std::chrono::steady_clock::now() - start_ < max_busy_time) {
      idle_samples_ = 0;
    } else if (++idle_samples_ == idle_polls) {
      return true;
    }

    poll(nullptr, 0, idle_poll_ms);
    return false;
  }
  void reset() { idle_samples_ = 0; }

 private:
  pid_t solution_;
  int idle_samples_ = 0;
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
};

}  // namespace

EventLoop::EventLoop() : loop_(sealing != nullptr ? sealing->make_loop() : make_loop()) {
  depend_on(Need::sockets);
}

/// Whether any background thread of the solution is awake or has run since the last call.
bool EventLoop::other_threads_ran() {
  const pid_t first = loop_->process();
  const std::vector<ThreadState> before = std::exchange(other_threads_, threads_of(first));
  std::erase_if(other_threads_, [&](const ThreadState& thread) { return thread.id == first; });
  const auto is_awake = [](const ThreadState& thread) { return thread.state != 'S'; };
  return other_threads_ != before || std::ranges::any_of(other_threads_, is_awake);
}

void EventLoop::run_until(std::string_view what, const std::function<bool()>& done) {
  IdleDetector detector(loop_->process());
  int handlers = 0;
  while (!done()) {
    if (run_ready(1)) {
      detector.reset();
      if (++handlers < max_handlers) continue;
      fail(fmt::format("waited for {}; handlers run in an endless loop", what));
    }

    if (detector.is_idle(other_threads_ran()) && !done()) {
      fail_as(
          FailureKind::progress,
          fmt::format("waited for {}, but nothing is left to do: no handler is ready, and no byte "
                      "is in flight",
                      what));
    }
  }
}

void EventLoop::settle() {
  IdleDetector detector(loop_->process());
  for (int handlers = 0; handlers < max_handlers;) {
    if (const int ran = loop_->run(max_handlers - handlers); ran > 0) {
      detector.reset();
      handlers += ran;
    } else if (detector.is_idle(other_threads_ran())) {
      return;
    }
  }
  fail("handlers run in an endless loop: one of them starts the next without waiting");
}

void EventLoop::advance(Clock::duration by) {
  log_step(fmt::format("the clock moves by {} ms",
                       std::chrono::duration<double, std::milli>(by).count()));

  if (other_threads_ran()) settle();
  loop_->move_clock(by);
  run_until("the timers", [&] { return loop_->timers_checked(); });
  settle();
}

}  // namespace octet::grading
