#include "graders/dsl/net/patience.h"

#include <poll.h>

#include "graders/dsl/net/server_process.h"

namespace octet::grading {
namespace {

using namespace std::chrono_literals;

// The time between two looks at the process. An event on the socket ends the wait at once.
constexpr int look_every_ms = 4;
constexpr int most_looks = 7'500;  // 30 s, if nobody stops this process meanwhile

// More than any correct answer takes, even with sanitizers. This is the server's own processor
// time, so a busy machine makes no difference.
constexpr auto enough_cpu = 3s;

}  // namespace

Patience::Patience(ServerProcess& server, std::chrono::milliseconds window)
    : server_(&server), watch_(server.pid(), server.port(), window) {
  progress();
}

std::optional<Patience::Over> Patience::wait(int socket, short events) {
  pollfd interest{.fd = socket, .events = events, .revents = 0};
  poll(&interest, 1, look_every_ms);
  if (interest.revents & events) return std::nullopt;
  if (server_->ended()) return Over::ended;
  if (server_->has_paused_itself()) return Over::paused;
  if (watch_.sample()) return Over::idle;
  if (cpu_time_of(server_->pid()) - cpu_ > enough_cpu) return Over::busy;
  if (++looks_ > most_looks) return Over::stuck;
  return std::nullopt;
}

void Patience::wait_or_give_up(int socket, short events, const std::string& what) {
  if (over_) server_->give_up(*over_, what);
  over_ = wait(socket, events);
}

void Patience::progress() {
  over_.reset();
  watch_.restart();
  cpu_ = cpu_time_of(server_->pid());
  looks_ = 0;
}

}  // namespace octet::grading
