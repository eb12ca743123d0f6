#include "tools/shared/process/time_limit.h"

#include <fmt/format.h>

#include <condition_variable>
#include <csignal>
#include <fstream>
#include <mutex>
#include <optional>
#include <vector>

namespace octet::lab {
namespace {

using LimitClock = std::chrono::steady_clock;

thread_local std::optional<LimitClock::time_point> expiry;

/// Returns false if a stop is requested first.
bool sleep_until(LimitClock::time_point time, const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any().wait_until(lock, stop, time, [] { return false; });
  return !stop.stop_requested();
}

std::vector<pid_t> with_descendants(pid_t root) {
  std::vector<pid_t> all = {root};
  for (std::size_t i = 0; i < all.size(); ++i) {
    std::ifstream children(fmt::format("/proc/{0}/task/{0}/children", all[i]));
    for (pid_t child = 0; children >> child;) all.push_back(child);
  }
  return all;
}

}  // namespace

TimeLimit::TimeLimit(Duration limit) {
  expiry = LimitClock::now() + limit;
}

TimeLimit::~TimeLimit() {
  expiry.reset();
}

void TimeLimit::check() {
  if (expiry && LimitClock::now() >= *expiry) throw OutOfTime();
}

std::jthread TimeLimit::watch(pid_t child) {
  if (!expiry) return {};

  return std::jthread([child, time = *expiry](const std::stop_token& stop) {
    if (!sleep_until(time, stop)) return;

    // Descendants such as ssh would otherwise keep the child's pipe open. We ask politely first, so
    // that git can remove its locks and the grader its temporary files.
    const std::vector<pid_t> processes = with_descendants(child);
    for (const pid_t process : processes) kill(process, SIGTERM);

    constexpr std::chrono::seconds time_to_clean_up(5);
    if (!sleep_until(LimitClock::now() + time_to_clean_up, stop)) return;
    for (const pid_t process : processes) kill(process, SIGKILL);
  });
}

}  // namespace octet::lab
