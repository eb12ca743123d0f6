#include "stage8-capstone/apps/postgres/client_connection.h"

#include <poll.h>

#include <utility>

namespace octet::service::demo::postgres {
namespace {

constexpr std::size_t max_greeting = 10'000;

}  // namespace

ClientConnection::ClientConnection(Socket client) : Stream(std::move(client)) {
  asio::error_code ignored;  // if the client has left already, receive() notices it
  socket().set_option(asio::ip::tcp::no_delay(true), ignored);
  socket().non_blocking(true, ignored);
}

Task<std::string> ClientConnection::handshake() {
  for (;;) {
    while (received().size() < 8 || received().size() < number_in(received())) {
      const bool is_greeting = received().size() < 4 || number_in(received()) <= max_greeting;
      if (!is_greeting || !co_await receive()) co_return "";
    }
    const std::string greeting(received().substr(0, number_in(received())));
    if (greeting.size() < 8) co_return "";
    take(greeting.size());
    const std::uint32_t code = code_of(greeting);
    if (code == cancel_request || code >> 16 == version_3 >> 16) co_return greeting;
    const bool asks_for_encryption = code == ssl_request || code == gss_request;
    if (!asks_for_encryption || !co_await send("N")) co_return "";
  }
}

bool ClientConnection::has_disconnected() {
  pollfd client{.fd = socket().native_handle(), .events = POLLRDHUP, .revents = 0};
  return poll(&client, 1, 0) > 0;
}

Task<bool> ClientConnection::fail(std::string_view code, std::string_view text) {
  const std::string answer = error_message(code, text) + ready_message();
  co_return co_await send(answer);
}

}  // namespace octet::service::demo::postgres
