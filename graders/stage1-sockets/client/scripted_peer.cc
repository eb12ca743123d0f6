#include "graders/stage1-sockets/client/scripted_peer.h"

#include <arpa/inet.h>
#include <endian.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <system_error>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/kernel/tcp_table.h"
#include "graders/harness/net/bytes.h"
#include "graders/harness/sandbox/machine/machine.h"
#include "graders/stage1-sockets/frames.h"

namespace octet::sockets::grader {
namespace {

using grading::fail;
using grading::log_step;

constexpr int state_syn_sent = 2;  // value of TcpSocketInfo::state
constexpr std::size_t header_bytes = 4;
constexpr std::size_t number_bytes = 8;
constexpr int receive_buffer = 128 << 10;

[[noreturn]] void throw_errno(const char* what) {
  throw std::system_error(errno, std::generic_category(), what);
}

Descriptor new_socket() {
  Descriptor socket(::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!socket.is_open()) throw_errno("socket");
  return socket;
}

/// Binds a loopback socket to `port`, or to an ephemeral port if that is 0.
Descriptor bound_socket(std::uint16_t port) {
  Descriptor socket = new_socket();
  const int on = 1;
  setsockopt(socket.number(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  const Endpoint at(asio::ip::address_v4::loopback(), port);
  if (bind(socket.number(), at.data(), sizeof(sockaddr_in)) != 0) throw_errno("bind");
  return socket;
}

std::uint16_t local_port(int socket) {
  Endpoint at;
  socklen_t size = sizeof(sockaddr_in);
  if (getsockname(socket, at.data(), &size) != 0) throw_errno("getsockname");
  return at.port();
}

/// Extracts the request number that follows the frame header.
std::uint64_t parse_request_number(std::string_view bytes) {
  std::uint64_t number = 0;
  std::memcpy(&number, bytes.data() + header_bytes, number_bytes);
  return be64toh(number);
}

bool is_either_a_prefix(std::string_view one, std::string_view other) {
  return one.starts_with(other) || other.starts_with(one);
}

std::string shown(const std::string& body) {
  return body.size() <= 40 ? '"' + body + '"' : "a body of " + std::to_string(body.size());
}

}  // namespace

std::uint32_t oversized_body_bytes() {
  // We need only the last of the kernel's three sizes, and keep the default if we can't read it.
  std::uint32_t smallest = 0;
  std::uint32_t usual = 0;
  std::uint32_t largest_send_buffer = 4 << 20;
  std::ifstream("/proc/sys/net/ipv4/tcp_wmem") >> smallest >> usual >> largest_send_buffer;

  constexpr std::uint32_t max_send_buffer = 16 << 20;
  const std::uint32_t held =
      3 * std::min(largest_send_buffer, max_send_buffer) + 8 * receive_buffer;
  // Round up to a length that header() supports.
  const std::uint32_t payload = held < 16 << 20 ? 16 << 20 : 50 << 20;
  return payload - std::uint32_t{number_bytes};
}

ScriptedPeer::ScriptedPeer(int backlog)
    : reserved_(bound_socket(0)), port_(local_port(reserved_.number())) {
  listen(backlog);
}

void ScriptedPeer::listen(int backlog) {
  listener_ = bound_socket(port_);
  setsockopt(listener_.number(), SOL_SOCKET, SO_RCVBUF, &receive_buffer, sizeof receive_buffer);
  if (::listen(listener_.number(), backlog) != 0) throw_errno("listen");
}

void ScriptedPeer::stop_listening() {
  grading::require_refusals();
  log_step("the server refuses connections");
  listener_.close();
}

void ScriptedPeer::resume_listening() {
  log_step("the server accepts connections again");
  listen(/*backlog=*/16);
}

void ScriptedPeer::fill_accept_queue() {
  log_step("the server's queue is full: attempts to connect get no answer");
  accept_queue_full_ = true;
  while (attempts_in_flight() == 0) {
    const int filler = fillers_.emplace_back(new_socket()).number();
    if (connect(filler, endpoint().data(), sizeof(sockaddr_in)) != 0 && errno != EINPROGRESS) {
      throw_errno("connect");
    }

    pollfd established = {.fd = filler, .events = POLLOUT, .revents = 0};
    constexpr int connect_timeout_ms = 50;
    poll(&established, 1, connect_timeout_ms);
  }
  fillers_.pop_back();  // the last one didn't fit, and would count as an attempt of the client
}

std::size_t ScriptedPeer::attempts_in_flight() const {
  const auto waits = [this](const grading::TcpSocketInfo& end) {
    return end.remote_port == port_ && end.state == state_syn_sent;
  };
  return static_cast<std::size_t>(std::ranges::count_if(grading::tcp_table(), waits));
}

void ScriptedPeer::stop_reading() {
  log_step("the server stops reading");
  is_reading_ = false;
}

void ScriptedPeer::resume_reading() {
  log_step("the server reads again");
  is_reading_ = true;
}

void ScriptedPeer::expect(std::string body) {
  const auto payload = static_cast<std::uint32_t>(number_bytes + body.size());
  expected_.push_back({header(payload), std::move(body)});
}

bool ScriptedPeer::pump() {
  bool progressed = !accept_queue_full_ && listener_.is_open() && accept_all();
  for (std::size_t i = 0; i < connections_.size(); ++i) {
    if (!is_open(i)) continue;
    progressed |= write_all(connections_[i]);
    if (is_reading_) progressed |= read_all(i);
  }
  return progressed;
}

bool ScriptedPeer::accept_all() {
  bool progressed = false;
  for (;;) {
    const int socket = accept4(listener_.number(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (socket < 0) return progressed;
    connections_.push_back({.socket = Descriptor(socket)});
    log_step("the server accepts connection " + std::to_string(newest()));
    progressed = true;
  }
}

bool ScriptedPeer::read_all(std::size_t index) {
  bool progressed = false;
  static char buffer[64 << 10];
  for (;;) {
    const ssize_t count = recv(socket_of(index), buffer, sizeof buffer, 0);
    if (count < 0 && errno == EAGAIN) break;
    progressed = true;
    if (count > 0) {
      connections_[index].received.append(buffer, static_cast<std::size_t>(count));
      continue;
    }

    log_step("the client ends connection " + std::to_string(index));
    parse_requests(index);
    connections_[index].socket.close();
    return true;
  }
  parse_requests(index);
  return progressed;
}

/// Moves all complete requests from the connection's buffer to requests_.
void ScriptedPeer::parse_requests(std::size_t index) {
  std::string& bytes = connections_[index].received;
  for (Expected* next = match_request(bytes); next != nullptr; next = match_request(bytes)) {
    const std::uint64_t number = parse_request_number(bytes);
    log_step("the server receives request " + std::to_string(number) + " on connection " +
             std::to_string(index) + ": " + shown(next->body));

    if (std::exchange(next->is_received, true)) {
      fail("the client must not send a request twice; the server has received " +
           shown(next->body) + " a second time" + cite("1d.6"));
    }
    if (!numbers_.emplace(index, number).second) {
      fail(fmt::format("expected a new number for each request; the client has used {} again",
                       number));
    }

    requests_.push_back({.connection = index, .number = number, .body = next->body});
    bytes.erase(0, header_bytes + number_bytes + next->body.size());
  }
}

/// Returns the expected request at the start of `bytes`, or nullptr if it is still incomplete.
ScriptedPeer::Expected* ScriptedPeer::match_request(std::string_view bytes) {
  constexpr std::size_t body_at = header_bytes + number_bytes;
  constexpr std::size_t prefix_bytes = 100;  // enough to tell requests apart
  if (bytes.empty()) return nullptr;

  const std::string_view body = bytes.substr(std::min(body_at, bytes.size()));
  const auto matches_prefix = [&](const Expected& request) {
    return is_either_a_prefix(bytes.substr(0, header_bytes), request.header) &&
           is_either_a_prefix(body.substr(0, prefix_bytes), request.body);
  };
  const auto request = std::ranges::find_if(expected_, matches_prefix);
  if (request == expected_.end()) {
    fail("expected a frame with a number and the body of a request; the client sends " +
         grading::show(bytes));
  }

  if (bytes.size() < body_at + request->body.size()) return nullptr;
  if (body.starts_with(request->body)) return &*request;
  fail("the body of a request must arrive unchanged: " +
       grading::difference(body.substr(0, request->body.size()), request->body));
}

bool ScriptedPeer::write_all(Connection& connection) {
  bool progressed = false;
  while (!connection.unsent.empty()) {
    const ssize_t count = ::send(connection.socket.number(), connection.unsent.data(),
                                 connection.unsent.size(), MSG_NOSIGNAL);
    if (count <= 0) return progressed;
    connection.unsent.erase(0, static_cast<std::size_t>(count));
    progressed = true;
  }
  return progressed;
}

void ScriptedPeer::expect_one_connection() const {
  if (!is_reading_) return;  // we can't see disconnects without reading
  const auto open = std::ranges::count_if(connections_, &Descriptor::is_open, &Connection::socket);
  if (open > 1)
    fail(fmt::format("expected at most one connection; the client has {}", open) + cite("1d.5"));
}

std::uint64_t ScriptedPeer::next_number(std::size_t connection) const {
  char bytes[header_bytes + number_bytes];
  const ssize_t count = recv(socket_of(connection), bytes, sizeof bytes, MSG_PEEK);
  if (count != ssize_t{sizeof bytes}) fail("expected the client to send a request");
  return parse_request_number({bytes, sizeof bytes});
}

void ScriptedPeer::reply(std::size_t connection, std::uint64_t number, std::string_view body) {
  log_step("the server replies to request " + std::to_string(number) + " on connection " +
           std::to_string(connection) + ": " + shown(std::string(body)));
  const std::uint64_t first = htobe64(number);
  const std::string_view bytes(reinterpret_cast<const char*>(&first), number_bytes);
  send(connection, frame(std::string(bytes) + std::string(body)));
}

void ScriptedPeer::send(std::size_t connection, std::string bytes) {
  if (!is_open(connection)) {
    log_step("... which the client has ended already");
    return;
  }
  connections_[connection].unsent += bytes;
  write_all(connections_[connection]);
}

void ScriptedPeer::close(std::size_t connection) {
  if (!is_open(connection)) return;
  log_step("the server closes connection " + std::to_string(connection));
  connections_[connection].socket.close();
}

void ScriptedPeer::shut_down_sending(std::size_t connection) {
  if (!is_open(connection)) return;
  log_step("the server half-closes connection " + std::to_string(connection));
  shutdown(socket_of(connection), SHUT_WR);
}

void ScriptedPeer::reset(std::size_t connection) {
  if (!is_open(connection)) return;
  log_step("the server resets connection " + std::to_string(connection));
  const linger abort = {.l_onoff = 1, .l_linger = 0};
  setsockopt(socket_of(connection), SOL_SOCKET, SO_LINGER, &abort, sizeof abort);
  connections_[connection].socket.close();
}

}  // namespace octet::sockets::grader
