#include "graders/stage8-capstone/proxy/scripted_upstream.h"

#include <fmt/format.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <system_error>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/machine/machine.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/http/reader.h"

namespace octet::service::grader {
namespace {

void check_call(int result, const char* what) {
  if (result != 0) throw std::system_error(errno, std::generic_category(), what);
}

std::string first_line(std::string_view text) {
  return std::string(text.substr(0, text.find("\r\n")));
}

}  // namespace

std::optional<std::string> ScriptedUpstream::Request::header(std::string_view name) const {
  http::Reader reader(http::Kind::requests);
  reader.feed(head);
  const std::string_view* const value = reader.head().find(name);
  return value == nullptr ? std::nullopt : std::optional<std::string>(*value);
}

void ScriptedUpstream::Request::send(std::string_view bytes) const {
  grading::log_step(fmt::format("{} sends {}", upstream->name_, first_line(bytes)));
  require(send_some(bytes) > 0, "the proxy closed the connection before {} could respond",
          upstream->name_);
}

std::size_t ScriptedUpstream::Request::send_some(std::string_view bytes) const {
  const int socket = upstream->connections_.at(connection).socket.number();
  const ssize_t sent = ::send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL);
  return static_cast<std::size_t>(std::max<ssize_t>(sent, 0));
}

void ScriptedUpstream::Request::reply(std::string_view content) const {
  body().clear();  // otherwise the body would be read as part of the next head
  send(fmt::format("HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n{}", content.size(), content));
}

void ScriptedUpstream::Request::close() const {
  grading::log_step(fmt::format("{} closes a connection", upstream->name_));
  upstream->connections_.at(connection).socket.close();
}

void ScriptedUpstream::Request::reset() const {
  grading::log_step(fmt::format("{} resets a connection", upstream->name_));
  Descriptor& socket = upstream->connections_.at(connection).socket;
  const linger at_once{.l_onoff = 1, .l_linger = 0};
  setsockopt(socket.number(), SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
  socket.close();
}

bool ScriptedUpstream::Request::is_closed() const {
  upstream->poll();
  return upstream->connections_.at(connection).is_closed;
}

ScriptedUpstream::ScriptedUpstream(std::string name, bool is_down)
    : name_(std::move(name)),
      listener_(socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)) {
  grading::depend_on(grading::Need::sockets);
  if (is_down) grading::require_refusals();

  static std::uint32_t created = 0;
  address = {.host = {.id = 4 + 5 * created++}, .endpoint = {asio::ip::address_v4::loopback(), 0}};

  auto size = static_cast<socklen_t>(address.endpoint.size());
  // NOLINTNEXTLINE(clang-analyzer-unix.StdCLibraryFunctions): bind() reports a failed socket()
  check_call(bind(listener_.number(), address.endpoint.data(), size), "bind");
  check_call(getsockname(listener_.number(), address.endpoint.data(), &size), "getsockname");
  if (!is_down) listen();
}

ScriptedUpstream::ScriptedUpstream(std::string name, const Upstream& before)
    : address(before),
      name_(std::move(name)),
      listener_(socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)) {
  address.endpoint.address(asio::ip::make_address("127.0.0.2"));
  check_call(bind(listener_.number(), address.endpoint.data(), sizeof(sockaddr_in)), "bind");
  listen();
}

void ScriptedUpstream::listen(int backlog) {
  check_call(::listen(listener_.number(), backlog), "listen");
}

void ScriptedUpstream::Connection::receive() {
  if (is_closed) return;
  std::array<char, 16 << 10> buffer;
  ssize_t count = 0;
  while ((count = recv(socket.number(), buffer.data(), buffer.size(), 0)) > 0) {
    received.append(buffer.data(), static_cast<std::size_t>(count));
  }
  is_closed = count == 0 || errno != EAGAIN;
}

std::vector<ScriptedUpstream::Request> ScriptedUpstream::poll() {
  for (;;) {
    Descriptor socket(accept4(listener_.number(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC));
    if (!socket.is_open()) break;
    connections_.push_back({.socket = std::move(socket)});
  }

  std::vector<Request> requests;
  for (std::size_t i = 0; i < connections_.size(); ++i) {
    connections_[i].receive();
    constexpr std::string_view head_end = "\r\n\r\n";
    std::string& received = connections_[i].received;
    for (std::size_t end = received.find(head_end); end != std::string::npos;
         end = received.find(head_end)) {
      const std::size_t head_size = end + head_end.size();
      Request request{.upstream = this, .connection = i, .head = received.substr(0, head_size)};
      received.erase(0, head_size);

      grading::log_step(fmt::format("{} receives {}", name_, first_line(request.head)));
      connections_[i].is_health_check = request.head.starts_with("GET /health ");
      if (connections_[i].is_health_check) {
        answer_check(request);
      } else {
        requests.push_back(std::move(request));
      }
    }
  }
  return requests;
}

/// We ignore send errors, because the proxy might have timed out and closed the connection.
void ScriptedUpstream::answer_check(const Request& check) {
  ++checks;
  if (health) {
    check.send_some(fmt::format("HTTP/1.1 {} Checked\r\nContent-Length: 0\r\n\r\n", *health));
  }
}

std::size_t ScriptedUpstream::open() const {
  return static_cast<std::size_t>(std::ranges::count_if(connections_, [](const Connection& one) {
    return one.socket.is_open() && !one.is_closed && !one.is_health_check;
  }));
}

}  // namespace octet::service::grader
