#include "graders/harness/kernel/tcp_table.h"

#include <arpa/inet.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <linux/sock_diag.h>
#include <linux/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <functional>
#include <system_error>

namespace octet::grading {
namespace {

// Copied from the kernel, because <netinet/tcp.h> conflicts with <linux/tcp.h>.
enum State { syn_sent = 2, syn_received = 3, time_wait = 6, listening = 10, only_bound = 13 };

struct Request {
  nlmsghdr header = {};
  inet_diag_req_v2 body = {};
};

/// Builds a sock_diag(7) query for TCP sockets, as used by ss(8).
Request diag_request(std::uint16_t flags) {
  Request request;
  request.header.nlmsg_len = sizeof request;
  request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  request.header.nlmsg_flags = static_cast<std::uint16_t>(NLM_F_REQUEST | flags);

  request.body.sdiag_family = AF_INET;
  request.body.sdiag_protocol = IPPROTO_TCP;
  request.body.idiag_ext = 1 << (INET_DIAG_INFO - 1);
  request.body.idiag_states = ~(1U << time_wait | 1U << only_bound);
  return request;
}

std::uint64_t bytes_received(const nlmsghdr& message, const inet_diag_msg& found) {
  auto* attribute = reinterpret_cast<const rtattr*>(&found + 1);
  auto left = static_cast<int>(message.nlmsg_len - NLMSG_LENGTH(sizeof found));
  for (; RTA_OK(attribute, left); attribute = RTA_NEXT(attribute, left)) {
    if (attribute->rta_type != INET_DIAG_INFO) continue;

    constexpr std::size_t offset = offsetof(tcp_info, tcpi_bytes_received);
    std::uint64_t bytes = 0;
    if (RTA_PAYLOAD(attribute) < offset + sizeof bytes) return 0;  // an older kernel
    std::memcpy(&bytes, static_cast<const char*>(RTA_DATA(attribute)) + offset, sizeof bytes);
    return bytes;
  }
  return 0;
}

/// Sockets on other addresses can have the same port numbers as ours, so we must not list them.
bool is_on_loopback(const nlmsghdr& message) {
  const inet_diag_sockid& id = static_cast<const inet_diag_msg*>(NLMSG_DATA(&message))->id;
  const auto covers_loopback = [](std::uint32_t address) {
    return address == htonl(INADDR_LOOPBACK) || address == htonl(INADDR_ANY);
  };
  return covers_loopback(id.idiag_src[0]) && covers_loopback(id.idiag_dst[0]);
}

TcpSocketInfo parse(const nlmsghdr& message) {
  const auto& found = *static_cast<const inet_diag_msg*>(NLMSG_DATA(&message));
  return {.local_port = ntohs(found.id.idiag_sport),
          .remote_port = ntohs(found.id.idiag_dport),
          .state = found.idiag_state,
          .unread = found.idiag_rqueue,
          .unacknowledged = found.idiag_wqueue,
          .received = bytes_received(message, found),
          .inode = found.idiag_inode};
}

/// Returns our netlink socket, opening a new one after a fork so that processes won't read each
/// other's replies.
int netlink_socket() {
  static pid_t owner = 0;
  static int descriptor = -1;
  if (owner != getpid()) {
    owner = getpid();
    descriptor = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
  }

  if (descriptor >= 0) return descriptor;
  throw std::system_error(errno, std::generic_category(),
                          "the kernel does not list its sockets (sock_diag)");
}

/// Calls `use` for each socket in the kernel's reply, or returns false on an error such as no
/// match.
bool query_kernel(const Request& request, const std::function<void(const TcpSocketInfo&)>& use) {
  if (send(netlink_socket(), &request, sizeof request, 0) < 0) {
    throw std::system_error(errno, std::generic_category(), "sock_diag: send");
  }

  const bool is_dump = (request.header.nlmsg_flags & NLM_F_DUMP) != 0;
  alignas(nlmsghdr) static std::array<char, 64 << 10> buffer;
  for (;;) {
    const ssize_t size = recv(netlink_socket(), buffer.data(), buffer.size(), 0);
    if (size < 0) throw std::system_error(errno, std::generic_category(), "sock_diag: recv");

    auto left = static_cast<unsigned>(size);
    for (auto* message = reinterpret_cast<const nlmsghdr*>(buffer.data()); NLMSG_OK(message, left);
         message = NLMSG_NEXT(message, left)) {
      if (message->nlmsg_type == NLMSG_DONE) return true;
      if (message->nlmsg_type == NLMSG_ERROR) return false;
      if (is_on_loopback(*message)) use(parse(*message));
      if (!is_dump) return true;
    }
  }
}

/// Looks up a connection on 127.0.0.1. If there is none, the kernel returns the local port's
/// listener instead.
std::optional<TcpSocketInfo> find(std::uint16_t local_port, std::uint16_t remote_port) {
  Request request = diag_request(0);
  inet_diag_sockid& id = request.body.id;
  id.idiag_sport = htons(local_port);
  id.idiag_dport = htons(remote_port);
  id.idiag_src[0] = id.idiag_dst[0] = htonl(INADDR_LOOPBACK);
  id.idiag_cookie[0] = id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;

  std::optional<TcpSocketInfo> found;
  query_kernel(request, [&](const TcpSocketInfo& end) { found = end; });
  return found;
}

/// Whether a handshake is waiting for the program to call accept() rather than for the kernel.
bool waits_for_accept(std::uint16_t port) {
  const auto at = find(port, 0);
  return at && at->state == listening && at->unread > 0;
}

bool is_in_transit(const TcpSocketInfo& from, const TcpSocketInfo& to) {
  return from.unacknowledged > 0 && to.unread == 0;
}

/// The port from getsockname or getpeername; 0 if there is none.
std::uint16_t port_of(int socket, int (*name)(int, sockaddr*, socklen_t*)) {
  sockaddr_in address = {};
  socklen_t size = sizeof address;
  if (name(socket, reinterpret_cast<sockaddr*>(&address), &size) != 0) return 0;
  return address.sin_family == AF_INET ? ntohs(address.sin_port) : std::uint16_t{0};
}

int state_of(int socket) {
  tcp_info info = {};
  socklen_t size = sizeof info;
  getsockopt(socket, IPPROTO_TCP, TCP_INFO, &info, &size);
  return info.tcpi_state;
}

}  // namespace

std::vector<TcpSocketInfo> tcp_table() {
  std::vector<TcpSocketInfo> ends;
  query_kernel(diag_request(NLM_F_DUMP), [&](const TcpSocketInfo& end) { ends.push_back(end); });
  return ends;
}

std::optional<TcpSocketInfo> find_tcp_socket(std::uint16_t local_port, std::uint16_t remote_port) {
  const auto found = find(local_port, remote_port);
  return found && found->state != listening ? found : std::nullopt;
}

std::optional<TcpSocketInfo> tcp_socket_of(int socket) {
  const std::uint16_t local_port = port_of(socket, &getsockname);
  if (local_port == 0) return std::nullopt;

  const std::uint16_t remote_port = port_of(socket, &getpeername);
  if (remote_port != 0) return find_tcp_socket(local_port, remote_port);

  // getpeername() does not work while the socket is connecting.
  if (state_of(socket) != syn_sent) return std::nullopt;
  const std::vector<TcpSocketInfo> table = tcp_table();
  const auto found = std::find_if(table.begin(), table.end(), [&](const TcpSocketInfo& end) {
    return end.state == syn_sent && end.local_port == local_port;
  });
  return found == table.end() ? std::nullopt : std::optional(*found);
}

bool has_bytes_in_flight(const TcpSocketInfo& end) {
  if (end.state == listening) return false;
  if (end.state == syn_sent) return !waits_for_accept(end.remote_port);
  if (end.state == syn_received) return !waits_for_accept(end.local_port);
  const auto other = find_tcp_socket(end.remote_port, end.local_port);
  // The other end has disappeared without closing, so a reset is in flight.
  return !other || is_in_transit(end, *other) || is_in_transit(*other, end);
}

}  // namespace octet::grading
