#include "graders/harness/net/idle.h"

#include <unistd.h>

#include <algorithm>

#include "graders/harness/kernel/tcp_table.h"

namespace octet::grading {

namespace {

// Batch size for is_mostly_asleep(), and how many of the samples can find the server awake.
constexpr int batch = 250;
constexpr int max_awake_samples = batch / 10;

}  // namespace

IdleWatch::IdleWatch(pid_t pid, std::uint16_t port, std::chrono::milliseconds window)
    : pid_(pid), port_(port), window_(window), asleep_since_(std::chrono::steady_clock::now()) {}

bool IdleWatch::sample() {
  if (!is_still_asleep()) return false;
  if (std::chrono::steady_clock::now() - asleep_since_ < window_) return false;

  // Looking for a wakeup is expensive, so we do it at most once per window.
  if (has_pending_wakeup()) {
    restart();
    return false;
  }
  return is_still_asleep();  // bytes that have just arrived will have woken a thread
}

bool IdleWatch::is_still_asleep() {
  std::vector<ThreadState> threads = threads_of(pid_);
  const bool asleep = std::all_of(threads.begin(), threads.end(),
                                  [](const ThreadState& thread) { return thread.state == 'S'; });
  const bool same = threads == threads_;
  threads_ = std::move(threads);
  count(asleep);
  if (!asleep || !same) asleep_since_ = std::chrono::steady_clock::now();
  return asleep && same;
}

void IdleWatch::count(bool asleep) {
  asleep_ += asleep ? 1 : 0;
  if (++samples_ < batch) return;
  is_mostly_asleep_ = asleep_ >= batch - max_awake_samples;
  samples_ = asleep_ = 0;
}

bool IdleWatch::has_pending_wakeup() const {
  if (timer_due(pid_, timer_horizon)) return true;
  if (port_ == 0) return false;
  return std::ranges::any_of(tcp_table(), [&](const TcpSocketInfo& end) {
    // Another program can have a dead connection to an earlier owner of the port.
    const bool is_client = end.remote_port == port_;
    return (end.local_port == port_ || is_client) && has_bytes_in_flight(end) &&
           (!is_client || has_socket(getpid(), end.inode));
  });
}

}  // namespace octet::grading
