#include "runtime/http/client.h"

#include <fmt/format.h>

#include <array>
#include <asio/buffer.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <iterator>
#include <string_view>
#include <utility>

#include "runtime/http/reader.h"
#include "runtime/net/connect.h"

namespace octet::http {
namespace {

bool is_idempotent(const Request& request) {
  return request.method == "GET" || request.method == "HEAD";
}

/// A non-idempotent request always opens a new connection. We send "Connection: close" with it so
/// that these connections don't accumulate in the pool.
std::string serialize(const Request& request, const net::Address& server) {
  std::string text = fmt::format("{} {} HTTP/1.1\r\nHost: {}\r\n", request.method, request.target,
                                 to_string(server));
  for (const auto& [name, value] : request.headers) {
    fmt::format_to(std::back_inserter(text), "{}: {}\r\n", name, value);
  }
  if (!is_idempotent(request)) text += "Connection: close\r\n";
  if (!request.body.empty() || !is_idempotent(request)) {
    fmt::format_to(std::back_inserter(text), "Content-Length: {}\r\n", request.body.size());
  }
  return text + "\r\n" + request.body;
}

}  // namespace

/// If the server has closed a pooled connection, we retry the request on another connection.
asio::awaitable<std::optional<Response>> Client::ask(const Request& request,
                                                     Clock::duration timeout) {
  const std::string text = serialize(request, server_);
  Timer deadline(io_, timeout);

  // Only an idempotent request can use a pooled connection, since it may have to be repeated.
  while (is_idempotent(request) && !idle_.empty()) {
    const Socket socket = std::exchange(idle_.back(), nullptr);
    idle_.pop_back();
    deadline.async_wait([socket](asio::error_code cancelled) {
      if (!cancelled) socket->close(cancelled);
    });
    if (auto response = co_await ask_on(socket, text, request.method == "HEAD")) co_return response;
    deadline.cancel();
  }

  const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline.expiry() - Clock::now());
  auto connected = co_await net::connect(server_, left, source_);
  if (!connected) co_return std::nullopt;
  const auto socket = std::make_shared<asio::ip::tcp::socket>(std::move(*connected));
  deadline.async_wait([socket](asio::error_code cancelled) {
    if (!cancelled) socket->close(cancelled);
  });
  co_return co_await ask_on(socket, text, request.method == "HEAD");
}

asio::awaitable<std::optional<Response>> Client::ask_on(Socket socket, const std::string& text,
                                                        bool is_head) {
  asio::error_code error;
  co_await asio::async_write(*socket, asio::buffer(text),
                             asio::redirect_error(asio::use_awaitable, error));

  Reader reader(Kind::responses);
  reader.next(is_head);
  Response response;
  std::array<char, 16 << 10> buffer;
  std::string_view bytes;

  while (!error && !reader.is_complete() && !reader.is_broken()) {
    if (bytes.empty()) {
      const std::size_t size = co_await socket->async_read_some(
          asio::buffer(buffer), asio::redirect_error(asio::use_awaitable, error));
      bytes = {buffer.data(), size};
      if (error) reader.end();
    }
    bytes.remove_prefix(reader.feed(bytes, &response.body));

    // Any number of interim responses can precede the final one (RFC 9110, §15.2).
    if (reader.is_complete() && reader.head().status < 200) reader.next(is_head);
  }
  if (!reader.is_complete()) co_return std::nullopt;

  response.status = reader.head().status;
  for (const Header& header : reader.head().headers) {
    response.headers.emplace_back(header.name, header.value);
  }

  // Bytes after the response would be mistaken for the next one.
  if (reader.head().keeps_alive && !error && bytes.empty()) idle_.push_back(std::move(socket));
  co_return response;
}

}  // namespace octet::http
