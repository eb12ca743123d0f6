#include "runtime/http/server.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <cstdlib>
#include <exception>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "runtime/http/fields.h"
#include "runtime/http/reader.h"
#include "runtime/tcp/accept.h"
#include "runtime/tcp/lingering_close.h"

namespace octet::http {
namespace {

using asio::ip::tcp;

constexpr std::size_t max_body = 1 << 20;

Request request_of(const Head& head, std::string body) {
  Request request{.method = std::string(head.method), .target = std::string(head.target)};
  for (const Header& header : head.headers) request.headers.emplace_back(header.name, header.value);
  request.body = std::move(body);
  return request;
}

std::string_view listed_hosts() {
  const char* const list = std::getenv(allowed_hosts_variable);
  return list == nullptr ? "" : list;
}

/// Detects CSRF, since any web page can submit a form to any address, including localhost. Browsers
/// identify the page in Sec-Fetch-Site or, on insecure connections, just in Origin.
bool is_cross_site_change(const Head& request) {
  if (request.method == "GET" || request.method == "HEAD") return false;
  if (const std::string_view* const site = request.find("Sec-Fetch-Site"))
    return *site == "cross-site";

  const std::string_view* const origin = request.find("Origin");
  const std::string_view* const host = request.find("Host");
  if (origin == nullptr || host == nullptr) return false;
  return !is_same(without_port(origin->substr(origin->rfind('/') + 1)), without_port(*host));
}

Response plain_response(unsigned status, const std::string& line) {
  return {.status = status,
          .headers = {{"Content-Type", "text/plain; charset=utf-8"}},
          .body = line + "\n"};
}

/// Returns the response with which to reject a possibly incomplete request, or nullopt if it is
/// acceptable so far.
std::optional<Response> refusal_of(const Reader& request, std::size_t body_size,
                                   const AllowedHosts& hosts) {
  if (request.is_head_too_long()) {
    return plain_response(431, fmt::format("the request's head exceeds the limit of {} bytes",
                                           Reader::default_max_head));
  }
  if (request.is_broken()) return plain_response(400, "malformed HTTP/1.1 request");
  if (!request.has_head()) return std::nullopt;

  const Head& head = request.head();
  const std::string_view* const host = head.find("Host");  // which browsers always send
  if (host != nullptr && !hosts.contains(*host)) {
    return plain_response(403, fmt::format("unknown host name; use localhost or an IP address, or "
                                           "start the server with the name in {}",
                                           allowed_hosts_variable));
  }
  if (is_cross_site_change(head)) return plain_response(403, "the request comes from another site");

  const std::string_view* const coding = head.find("Transfer-Encoding");
  if (coding != nullptr && !is_same(*coding, "chunked")) {
    return plain_response(501, "the only supported transfer coding is chunked");
  }

  if (std::max(head.content_length, std::uint64_t{body_size}) <= max_body) return std::nullopt;
  return plain_response(413,
                        fmt::format("the request's body exceeds the limit of {} bytes", max_body));
}

/// Whether the client waits for "100 Continue" before sending the body (RFC 9110, §10.1.1).
bool expects_continue(const Head& request) {
  const std::string_view* const expected = request.find("Expect");
  return expected != nullptr && is_same(*expected, "100-continue") && !request.is_http_1_0;
}

std::string serialize(const Response& response, const Head& request, bool closes) {
  std::string text;
  const auto out = std::back_inserter(text);
  fmt::format_to(out, "HTTP/1.1 {} {}\r\nDate: {}\r\n", response.status,
                 reason_phrase(response.status), date());

  const bool has_content = response.status != 204 && response.status != 304;
  if (has_content) fmt::format_to(out, "Content-Length: {}\r\n", response.body.size());
  for (const auto& [name, value] : response.headers) fmt::format_to(out, "{}: {}\r\n", name, value);
  text.append(connection_line(request, closes)).append("\r\n");

  if (has_content && request.method != "HEAD") text += response.body;
  return text;
}

asio::awaitable<asio::error_code> send(tcp::socket& socket, std::string_view text) {
  asio::error_code error;
  co_await asio::async_write(socket, asio::buffer(text),
                             asio::redirect_error(asio::use_awaitable, error));
  co_return error;
}

/// Converts an exception from the handler into a 500 response, leaving other clients unaffected.
asio::awaitable<Response> handle(const Server::Handler& handler, const Request& request) {
  std::string problem;
  try {
    co_return co_await handler(request);
  } catch (const std::exception& error) {
    problem = error.what();
  }
  co_return plain_response(500, problem);
}

}  // namespace

Server::Server(asio::ip::tcp::acceptor acceptor, Handler handler)
    : acceptor_(std::move(acceptor)), handler_(std::move(handler)), hosts_(listed_hosts()) {
  if (!acceptor_.local_endpoint().address().is_loopback()) open_to_network();

  const auto executor = acceptor_.get_executor();
  const auto begin = [this, executor](tcp::socket socket) {
    asio::co_spawn(executor, serve(std::move(socket)), asio::detached);
  };
  asio::co_spawn(executor, octet::tcp::accept_each(acceptor_, begin), asio::detached);
}

asio::awaitable<void> Server::serve(tcp::socket socket) {
  asio::error_code error;
  const std::string client_address = socket.remote_endpoint(error).address().to_string();
  socket.set_option(tcp::no_delay(true), error);
  octet::tcp::Connections::Entry entry(connections_, socket);

  Reader reader(Kind::requests);
  std::string body;
  std::array<char, 16 << 10> buffer;
  std::string_view bytes;
  while (!error) {
    if (bytes.empty()) {
      const std::size_t size = co_await socket.async_read_some(
          asio::buffer(buffer), asio::redirect_error(asio::use_awaitable, error));
      if (error) co_return;
      bytes = {buffer.data(), size};
    }

    const bool had_head = reader.has_head();
    bytes.remove_prefix(reader.feed(bytes, &body));
    const std::optional<Response> refusal = refusal_of(reader, body.size(), hosts_);
    if (!refusal && !reader.is_complete()) {
      const bool sends_continue = !had_head && reader.has_head() && expects_continue(reader.head());
      if (sends_continue) error = co_await send(socket, "HTTP/1.1 100 Continue\r\n\r\n");
      continue;
    }

    ++requests_in_progress_;
    Response response;
    if (!refusal) {
      Request request = request_of(reader.head(), std::exchange(body, {}));
      request.client_address = client_address;
      entry.set_busy();
      response = co_await handle(handler_, request);
      entry.set_idle();
    } else {
      response = *refusal;
    }

    const bool closes = refusal || !reader.head().keeps_alive || !acceptor_.is_open();
    const std::string text = serialize(response, reader.head(), closes);
    error = co_await send(socket, text);
    --requests_in_progress_;
    if (closes) {
      co_await octet::tcp::lingering_close(socket);
      co_return;
    }
    reader.next();
  }
}

}  // namespace octet::http
