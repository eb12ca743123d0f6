#include "graders/harness/sandbox/machine/silent_port.h"

#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <cerrno>
#include <system_error>

#include "runtime/descriptor.h"

namespace octet::grading {
namespace {

/// The kernel normally refuses within connect(). This leaves time for one retransmitted SYN.
constexpr std::chrono::milliseconds refusal_timeout{1200};

void check_call(bool works, const char* what) {
  if (!works) throw std::system_error(errno, std::generic_category(), what);
}

sockaddr_in loopback(std::uint16_t port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  address.sin_port = htons(port);
  return address;
}

Descriptor open_socket(int flags) {
  const int number = socket(AF_INET, SOCK_STREAM | flags, 0);
  if (number < 0) throw std::system_error(errno, std::generic_category(), "socket");
  return Descriptor(number);
}

}  // namespace

bool is_silent(std::uint16_t port, std::chrono::milliseconds timeout) {
  const Descriptor client = open_socket(SOCK_NONBLOCK);
  const sockaddr_in address = loopback(port);
  const int result =
      connect(client.number(), reinterpret_cast<const sockaddr*>(&address), sizeof address);
  if (result == 0 || errno == ECONNREFUSED) return false;
  check_call(errno == EINPROGRESS, "connect");

  pollfd attempt{.fd = client.number(), .events = POLLOUT, .revents = 0};
  const int finished = poll(&attempt, 1, static_cast<int>(timeout.count()));
  check_call(finished >= 0, "poll");
  return finished == 0;
}

bool is_closed_port_silent() {
  // Like the tests, we keep the port bound so that no other program can listen on it.
  const Descriptor reserved = open_socket(0);
  sockaddr_in address = loopback(0);
  socklen_t size = sizeof address;
  auto* const name = reinterpret_cast<sockaddr*>(&address);
  check_call(bind(reserved.number(), name, size) == 0, "bind");
  check_call(getsockname(reserved.number(), name, &size) == 0, "getsockname");

  return is_silent(ntohs(address.sin_port), refusal_timeout);
}

}  // namespace octet::grading
