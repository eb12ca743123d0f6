#include "graders/harness/net/wire.h"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <system_error>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/machine/disturbance.h"

namespace octet::grading {
namespace {

sockaddr_in loopback(std::uint16_t port) {
  sockaddr_in address = {};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return address;
}

void set_option(int socket, int level, int option, int value) {
  if (setsockopt(socket, level, option, &value, sizeof value) != 0) {
    throw std::system_error(errno, std::generic_category(), "setsockopt");
  }
}

std::uint16_t local_port(int socket) {
  sockaddr_in address = {};
  socklen_t size = sizeof address;
  getsockname(socket, reinterpret_cast<sockaddr*>(&address), &size);
  return ntohs(address.sin_port);
}

}  // namespace

Wire::Wire(ServerProcess& server, Options options)
    : server_(&server), name_(std::move(options.name)) {
  socket_ = Descriptor(::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!socket_.is_open()) throw std::system_error(errno, std::generic_category(), "socket");

  set_option(socket_.number(), IPPROTO_TCP, TCP_NODELAY, 1);
  if (options.receive_buffer > 0) {
    set_option(socket_.number(), SOL_SOCKET, SO_RCVBUF, options.receive_buffer);
    // Use Ethernet-sized segments, since loopback's large ones would give the server a buffer of
    // megabytes.
    constexpr int ethernet_segment_size = 1460;
    set_option(socket_.number(), IPPROTO_TCP, TCP_MAXSEG, ethernet_segment_size);
  }

  connect();
  port_ = local_port(socket_.number());
  log_step(fmt::format("{} connects to {}", name_, server.name()));
}

void Wire::connect() {
  const sockaddr_in address = loopback(server_->port());
  Watchdog watchdog(*server_);
  // Repeating connect() reports the outcome of the pending attempt.
  const auto* const target = reinterpret_cast<const sockaddr*>(&address);
  while (::connect(socket_.number(), target, sizeof address) != 0) {
    if (errno == EISCONN) return;

    const std::string what = fmt::format("{} cannot connect to {}", name_, server_->name());
    if (errno != EINPROGRESS && errno != EALREADY) {
      note_system_error(errno);
      const std::string refused = fmt::format("{}: {}", what, std::strerror(errno));
      if (server_->ended()) server_->give_up(Watchdog::Reason::ended, refused);
      fail(refused);
    }
    watchdog.wait_or_fail(socket_.number(), POLLOUT, what);
  }
}

void Wire::shut_down_sending() {
  log_step(fmt::format("{} shuts down its sending side", name_));
  ::shutdown(socket_.number(), SHUT_WR);
  ++sent_;
}

void Wire::reset() {
  log_step(fmt::format("{} resets the connection", name_));
  const linger at_once{.l_onoff = 1, .l_linger = 0};
  setsockopt(socket_.number(), SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
  socket_.close();
}

void Wire::close() {
  log_step(fmt::format("{} closes the connection", name_));
  socket_.close();
}

void Wire::fail_disconnected(ReadResult how, const std::string& what) {
  // A dying process can lose connections first, so wait to see whether the server exits.
  Watchdog watchdog(*server_);
  std::optional<Watchdog::Reason> reason;
  while (!reason) reason = watchdog.wait(-1, 0);
  if (reason == Watchdog::Reason::ended) server_->give_up(*reason, what);
  fail(fmt::format("{}; {} {} the connection", what, server_->name(),
                   how == ReadResult::reset ? "reset" : "closed"));
}

}  // namespace octet::grading
