#include "stage8-capstone/apps/postgres/server_connection.h"

#include <array>
#include <asio/buffer.hpp>
#include <asio/redirect_error.hpp>
#include <asio/write.hpp>

#include "stage8-capstone/apps/postgres/wire.h"

namespace octet::service::app::postgres {
namespace {

using namespace std::string_view_literals;

/// SQLSTATE classes 57 (starting or stopping) and 53 (out of resources) mean that the server is
/// unavailable, rather than that the client is at fault.
[[noreturn]] void throw_startup_error(const std::string& error) {
  const std::string_view code = error_field(error, 'C');
  if (!code.starts_with("57") && !code.starts_with("53")) throw StartupError(error);
  throw std::runtime_error(std::string(error_field(error, 'M')));
}

}  // namespace

StartupError::StartupError(std::string server_error)
    : std::runtime_error(std::string(error_field(server_error, 'M'))),
      error(std::move(server_error)) {}

Task<std::string> ServerConnection::next_message() {
  while (complete_messages(received(), "").bytes.empty()) {
    if (!co_await receive()) throw std::runtime_error("the server has closed the connection");
  }
  const std::string next(first_message(received()));
  consume(next.size());
  co_return next;
}

Task<void> ServerConnection::open(const asio::ip::tcp::endpoint& server) {
  server_ = server;
  co_await socket().async_connect(server, use_task);
  socket().set_option(asio::ip::tcp::no_delay(true));
  socket().non_blocking(true);
  co_await send(startup_);

  // Read until ReadyForQuery (Z). We keep the cancel key (K) to ourselves, and save the other
  // messages for our clients. An authentication message (R) with code 0 means success.
  std::string next;
  while (!next.starts_with('Z')) {
    next = co_await next_message();
    const bool wants_password = next.starts_with('R') && read_uint32(payload_of(next)) != 0;
    if (wants_password) next = error_message("28000", "only users without a password can log in");
    if (next.starts_with('E')) throw_startup_error(next);
    if (next.starts_with('K')) cancel_key_ = payload_of(next);
    if (!next.starts_with('K') && !next.starts_with('Z')) startup_response_ += next;
  }
}

/// Sends an internal request and returns whether it succeeded, discarding the response.
Task<bool> ServerConnection::succeeds(std::string request) {
  co_await send(request);
  ResponseParser answer(complete_messages(request, ""));
  while (!answer.is_complete()) {
    if (!co_await receive()) co_return false;
    answer.feed(received());
    consume(received().size());
  }
  co_return !answer.has_error();
}

/// We need to sync after an error, because the server would otherwise ignore the client's request.
Task<void> ServerConnection::run(std::string_view messages) {
  std::string request = std::string(messages) + message(awaits_sync ? 'H' : 'S', "");
  const bool has_succeeded = co_await succeeds(std::move(request));
  if (!has_succeeded && awaits_sync) co_await sync();
}

Task<void> ServerConnection::sync() {
  awaits_sync = false;
  co_await succeeds(message('S', ""));
}

Task<void> ServerConnection::reset() {
  statements.clear();
  user = 0;
  needs_reset = false;
  const bool has_succeeded = co_await succeeds(message('Q', "discard all\0"sv));
  if (!has_succeeded) close();
}

/// Uses a separate connection, which the server closes after signaling the backend process.
Task<void> ServerConnection::cancel() {
  is_cancelled = true;
  const std::string request = cancel_message(cancel_key_);

  Socket other(socket().get_executor());
  asio::error_code error;
  co_await other.async_connect(server_, asio::redirect_error(use_task, error));
  co_await asio::async_write(other, asio::buffer(request), asio::redirect_error(use_task, error));
  std::array<char, 1> nothing;
  co_await other.async_read_some(asio::buffer(nothing), asio::redirect_error(use_task, error));
}

}  // namespace octet::service::app::postgres
