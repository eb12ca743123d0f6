#include "stage8-capstone/apps/postgres/relay.h"

#include <asio/experimental/awaitable_operators.hpp>
#include <string>
#include <string_view>

namespace octet::service::app::postgres {
namespace {

using namespace std::string_view_literals;

/// How much of a replica's response we hold back in case an error follows its notices or rows.
constexpr std::size_t max_held_bytes = 1 << 20;

struct Exchange {
  ClientConnection& client;
  Batch& request;
  ServerConnection& server;
  bool may_refuse;
  ResponseParser response = ResponseParser(request);
  bool has_begun = false;  // part of the response has been sent to the client
};

/// Relays the rows that follow "copy ... from stdin", returning false if the client disconnects.
Task<bool> relay_copy_data(Exchange& exchange) {
  // The rows end with CopyDone (c) or CopyFail (f), or with another Sync if the request had one.
  const std::string_view ends = exchange.request.last == 'S' ? "S"sv : "cf"sv;
  exchange.client.consume(exchange.request.bytes.size());
  exchange.request.bytes = {};
  for (;;) {
    const Batch rows = complete_messages(exchange.client.received(), ends);
    co_await exchange.server.send(rows.bytes);
    exchange.client.consume(rows.bytes.size());
    if (ends.contains(rows.last)) break;
    if (!co_await exchange.client.receive()) co_return false;
  }

  // The server ignores a Flush that precedes the rows, so we have to send another one afterward.
  const std::string flush = message('H', "");
  if (exchange.request.last == 'H') co_await exchange.server.send(flush);
  co_return true;
}

/// Relays the response unless it is withheld, returning false if the client disconnects.
Task<bool> relay_response(Exchange& exchange) {
  std::string held;
  while (!exchange.response.is_complete()) {
    if (!co_await exchange.server.receive()) break;
    std::string_view bytes = exchange.server.received();
    exchange.response.feed(bytes);

    const bool may_refuse =
        exchange.may_refuse && !exchange.server.is_cancelled && !exchange.has_begun;
    const bool is_refused = may_refuse && exchange.response.has_error();
    if (may_refuse && !exchange.response.is_complete() && held.size() < max_held_bytes) {
      held += bytes;
    } else if (!is_refused) {
      if (!exchange.has_begun && !held.empty()) bytes = held.append(bytes);
      exchange.has_begun = true;
      bool is_connected = exchange.client.try_send(bytes) || co_await exchange.client.send(bytes);
      if (is_connected && exchange.response.is_copy_in())
        is_connected = co_await relay_copy_data(exchange);
      if (!is_connected) co_return false;
    }

    exchange.server.consume(exchange.server.received().size());
  }
  co_return true;
}

/// Sends and receives concurrently to avoid deadlock, since the server starts responding to a long
/// request before reading the rest.
Task<bool> relay_duplex(Exchange& exchange, std::string_view rest) {
  using asio::experimental::awaitable_operators::operator&&;
  const auto ended = co_await (exchange.server.send(rest) && relay_response(exchange));
  co_return std::get<1>(ended);
}

}  // namespace

Task<RelayStatus> relay(ClientConnection& client, Batch& request, ServerConnection& server,
                        bool may_refuse) {
  Exchange exchange{
      .client = client, .request = request, .server = server, .may_refuse = may_refuse};
  std::string_view rest = request.bytes;
  bool is_client_connected = false;
  if (server.try_send(rest)) {
    is_client_connected = co_await relay_response(exchange);
  } else {
    is_client_connected = co_await relay_duplex(exchange, rest);
  }

  const ResponseParser& response = exchange.response;
  server.awaits_sync = request.last == 'H';
  if (response.has_error()) {
    server.statements.clear();  // a Parse might have failed, so this list is unreliable
    client.on_error();
  }
  if (!response.is_complete()) server.close();

  if (!is_client_connected || !client.is_open()) co_return RelayStatus::client_lost;
  if (may_refuse && !exchange.has_begun) {
    co_return response.is_complete() ? RelayStatus::refused : RelayStatus::server_lost;
  }

  if (response.is_complete()) {
    co_return response.is_in_transaction() ? RelayStatus::in_transaction : RelayStatus::complete;
  }

  co_return response.is_between_messages() ? RelayStatus::interrupted : RelayStatus::client_lost;
}

}  // namespace octet::service::app::postgres
