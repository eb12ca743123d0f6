#include "graders/harness/sandbox/blocked_watch.h"

#include <algorithm>
#include <utility>

#include "graders/harness/kernel/proc.h"
#include "graders/harness/kernel/process_tree.h"
#include "graders/harness/sandbox/handler_watch.h"
#include "graders/harness/sandbox/machine/machine.h"

namespace octet::grading {
namespace {

bool is_tree_asleep(pid_t process) {
  const auto sleeps = [](const ThreadState& thread) { return thread.state == 'S'; };
  return std::ranges::all_of(threads_of(process), sleeps) &&
         std::ranges::all_of(living_children(process), is_tree_asleep);
}

}  // namespace

void BlockedWatch::sample(bool is_quiet) {
  const pid_t worker = report_.worker;
  const std::chrono::nanoseconds now =
      cpu_time_of(process_) + (worker != 0 ? cpu_time_of(worker) : std::chrono::nanoseconds());
  const bool has_worked = now - std::exchange(cpu_time_, now) >= HandlerWatch::interval / 10;

  // A test with sockets may wait for the network, so there we time only a sealed call that doesn't
  // return. Handlers are left to HandlerWatch, which can name the guilty one.
  const volatile sim::Progress& progress = report_.progress;
  if (uses_sockets() && !report_.is_worker_running) {
    asleep_ = {};
  } else if (!has_worked && !progress.in_handler && is_quiet && is_tree_asleep(process_)) {
    asleep_ += HandlerWatch::interval;
  }
}

bool BlockedWatch::is_blocked(const Limits& limits) const {
  // TCP's own timers can keep a correct call waiting for a few seconds.
  constexpr int socket_factor = 6;
  return asleep_ >= limits.sleep * (uses_sockets() ? socket_factor : 1);
}

bool BlockedWatch::uses_sockets() const {
  return (report_.needs & static_cast<unsigned>(Need::sockets)) != 0;
}

}  // namespace octet::grading
