#include "stage8-capstone/apps/postgres/client_connection.h"

#include <poll.h>

#include <stdexcept>
#include <utility>

namespace octet::service::app::postgres {

ClientConnection::ClientConnection(Socket client) : Stream(std::move(client)) {
  asio::error_code ignored;  // receive() will detect a client that has already left
  socket().set_option(asio::ip::tcp::no_delay(true), ignored);
  socket().non_blocking(true, ignored);
}

Task<std::string> ClientConnection::handshake() {
  constexpr std::size_t max_startup_bytes = 10'000;
  constexpr std::size_t length_bytes = 4;
  constexpr std::size_t header_bytes = 8;  // the length and the code

  for (;;) {
    while (received().size() < header_bytes || received().size() < read_uint32(received())) {
      if (received().size() >= length_bytes && read_uint32(received()) > max_startup_bytes) {
        const std::string text = "the startup message exceeds the limit of " +
                                 std::to_string(max_startup_bytes) + " bytes";
        co_await hang_up("54000", text);
        co_return "";
      }
      if (!co_await receive()) co_return "";
    }

    const std::string startup(received().substr(0, read_uint32(received())));
    if (startup.size() < header_bytes) co_return "";
    consume(startup.size());

    const std::uint32_t code = startup_code(startup);
    const bool is_version_3 = code >> 16 == version_3 >> 16;  // with any minor version
    if (code == cancel_request || is_version_3) co_return startup;

    // We decline encryption with "N", after which the client sends another startup message.
    const bool asks_for_encryption = code == ssl_request || code == gss_request;
    if (!asks_for_encryption || !co_await send("N")) co_return "";
  }
}

std::optional<Batch> ClientConnection::next_request() {
  for (;;) {
    // A request ends with a Query, Sync, FunctionCall, Terminate (X) or Flush (H). After an error,
    // we discard everything before the next Sync or Terminate, as PostgreSQL does.
    const std::string_view ends = is_discarding_ ? "SX" : "QSFXH";
    const Batch request = complete_messages(received(), ends);
    if (!ends.contains(request.last)) {
      check_size(request);
      return std::nullopt;
    }

    is_flushed_ = request.last == 'H';
    if (std::exchange(is_discarding_, false)) {
      consume(request.bytes.size() - message(request.last, "").size());
    } else if (is_flushed_ && request.steps == 0) {
      consume(request.bytes.size());  // skip a lone Flush, which has no replies to flush
    } else {
      return request;
    }
  }
}

/// Refuses a request as soon as its next message announces that it won't fit into our buffer.
void ClientConnection::check_size(const Batch& so_far) {
  constexpr std::size_t head_bytes = 5;  // the type and the length

  const std::string_view next = received().substr(so_far.bytes.size());
  const std::size_t next_bytes =
      next.size() < head_bytes ? head_bytes : std::size_t{1} + read_uint32(next.substr(1));
  if (so_far.bytes.size() + next_bytes <= max_received_bytes) return;

  throw std::length_error("the request exceeds the limit of " + std::to_string(max_received_bytes) +
                          " bytes");
}

bool ClientConnection::has_disconnected() {
  pollfd client{.fd = socket().native_handle(), .events = POLLRDHUP, .revents = 0};
  return poll(&client, 1, 0) > 0;
}

Task<bool> ClientConnection::fail(std::string_view code, std::string_view text) {
  on_error();
  const std::string answer = error_message(code, text) + (is_flushed_ ? "" : ready_message());
  co_return co_await send(answer);
}

Task<void> ClientConnection::hang_up(std::string_view code, std::string_view text) {
  const std::string answer = error_message(code, text, "FATAL");
  co_await send(answer);
  close();
}

}  // namespace octet::service::app::postgres
