#include "graders/harness/sandbox/handler_watch.h"

#include <algorithm>

#include "graders/harness/kernel/proc.h"
#include "graders/harness/kernel/process_tree.h"

namespace octet::grading {
void HandlerWatch::sample(bool is_quiet) {
  const volatile sim::Progress& progress = report_.progress;
  const pid_t worker = report_.worker;
  const std::chrono::nanoseconds now =
      cpu_time_of(process_) + (worker != 0 ? cpu_time_of(worker) : std::chrono::nanoseconds());
  const std::chrono::nanoseconds used = now - before_;
  before_ = now;

  const bool in_handler = progress.in_handler;
  if (const std::uint64_t begun = progress.handlers; begun != begun_) {
    begun_ = begun;
    began_ = now;
    stalled_ = {};
  }
  stalled_ = std::max(stalled_, now - began_);  // a dead process reports zero
  cpu_time_ = in_handler ? stalled_ : std::chrono::nanoseconds();

  // Check the state as well, since low CPU usage could just mean a busy machine.
  const auto all_sleep = [&] { return is_asleep(process_) && (worker == 0 || is_asleep(worker)); };
  const auto is_same_handler = [&] { return progress.in_handler && progress.handlers == begun_; };
  if (in_handler && is_quiet && used < interval / 2 && all_sleep() && is_same_handler()) {
    asleep_ += interval;
  }
}

}  // namespace octet::grading
