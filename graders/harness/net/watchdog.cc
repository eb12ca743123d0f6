#include "graders/harness/net/watchdog.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>

#include "graders/harness/kernel/tcp_table.h"
#include "graders/harness/net/server_process.h"

namespace octet::grading {
namespace {

using namespace std::chrono_literals;

// Time between samples, unless an event on the socket wakes us earlier.
constexpr auto min_pause = 4ms;

// Samples count toward the test's CPU limit, and get more expensive with the number of threads and
// sockets. We pause for this many times a sample's cost, so that waiting can't use up the limit.
constexpr int pause_per_cost = 20;

constexpr auto max_wait = 30s;  // not counting time that we are suspended

// CPU time that the server can use without making progress. No correct response takes this long,
// even with sanitizers, and CPU time doesn't depend on the machine's load.
constexpr auto max_busy_cpu = 3s;

// We count the bytes read only once the server has used this much CPU time, so that most waits
// avoid the costly scan of all sockets.
constexpr auto brief_cpu = 100ms;

std::uint64_t bytes_read_at(std::uint16_t port) {
  std::uint64_t bytes = 0;
  for (const TcpSocketInfo& end : tcp_table()) {
    if (end.local_port == port && end.remote_port != 0) bytes += end.received - end.unread;
  }
  return bytes;
}

}  // namespace

Watchdog::Watchdog(ServerProcess& server, std::chrono::milliseconds window)
    : server_(&server), watch_(server.pid(), server.port(), window), pause_(min_pause) {
  progress();
}

std::optional<Watchdog::Reason> Watchdog::wait(int socket, short events) {
  pollfd interest{.fd = socket, .events = events, .revents = 0};
  poll(&interest, 1, static_cast<int>(pause_.count()));
  if (interest.revents & events) return std::nullopt;
  waited_ += pause_;

  const auto before = cpu_time_of(getpid());
  const std::optional<Reason> reason = sample();
  const auto cost = cpu_time_of(getpid()) - before;
  pause_ = std::max(min_pause, std::chrono::ceil<std::chrono::milliseconds>(pause_per_cost * cost));
  return reason;
}

std::optional<Watchdog::Reason> Watchdog::sample() {
  if (server_->ended()) return Reason::ended;
  if (server_->has_paused_itself()) return Reason::paused;
  if (watch_.sample()) return Reason::idle;
  if (is_busy_without_progress()) return Reason::busy;
  if (waited_ <= max_wait) return std::nullopt;

  // A server that only wakes up to sleep again isn't waiting for a CPU, however busy the machine
  // is.
  return watch_.is_mostly_asleep() ? Reason::idle : Reason::stuck;
}

void Watchdog::wait_or_fail(int socket, short events, const std::string& what) {
  if (reason_) server_->give_up(*reason_, what);
  reason_ = wait(socket, events);
}

void Watchdog::progress() {
  reason_.reset();
  watch_.restart();
  cpu_ = cpu_time_of(server_->pid());
  bytes_read_.reset();
  waited_ = {};
}

/// We treat reading as progress, because a slow processor can take a long time to work through the
/// thousands of requests in the kernel's buffers.
bool Watchdog::is_busy_without_progress() {
  const auto used = cpu_time_of(server_->pid()) - cpu_;
  if (!bytes_read_ && used > brief_cpu) {
    bytes_read_ = bytes_read_at(server_->port());
    cpu_ += used;  // restart the budget, as this sample can be late on a busy machine
    return false;
  }

  if (used <= max_busy_cpu) return false;
  if (bytes_read_at(server_->port()) == bytes_read_) return true;
  progress();
  return false;
}

}  // namespace octet::grading
