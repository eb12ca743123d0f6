#include "tools/chaos/proxy.h"

#include <utility>

namespace octet::chaos {

using asio::ip::tcp;

namespace {

constexpr std::size_t max_connections = 1000;  // further ones are reset at once

void add_bytes(Totals& totals, const Connection& connection) {
  totals.bytes_up += connection.bytes(Direction::up);
  totals.bytes_down += connection.bytes(Direction::down);
}

}  // namespace

Proxy::Proxy(asio::io_context& io, ProxyOptions options)
    : options_(std::move(options)), acceptor_(io, options_.listen), retry_(io) {
  accept();
}

Proxy::~Proxy() {
  while (!connections_.empty()) {
    const auto connection = connections_.begin()->second;  // it removes itself from the map
    connection->abort();
  }
}

Totals Proxy::totals() const {
  Totals totals = totals_;
  for (const auto& [number, connection] : connections_) add_bytes(totals, *connection);
  return totals;
}

void Proxy::accept() {
  acceptor_.async_accept([this](std::error_code error, tcp::socket client) {
    if (error) return accept_later(error);
    serve(std::move(client));
    accept();
  });
}

/// Pauses after an error, because the process may have no descriptor left.
void Proxy::accept_later(std::error_code error) {
  report(0, {.what = "cannot accept: " + error.message(), .is_error = true});
  retry_.expires_after(std::chrono::milliseconds(100));
  retry_.async_wait([this](std::error_code) { accept(); });
}

void Proxy::serve(tcp::socket client) {
  const std::uint64_t number = ++totals_.connections;
  if (connections_.size() >= max_connections) {
    std::error_code ignored;
    client.set_option(asio::socket_base::linger(true, 0), ignored);
    return report(number, {.what = "refused: too many connections", .is_error = true});
  }
  Connection::Setup setup{
      .server = options_.server,
      .faults = options_.faults,
      .plan = Plan(options_.faults, options_.seed, number),
      .on_event = [this, number](const Event& event) { report(number, event); },
      .on_end = [this, number] { add_bytes(totals_, *connections_.extract(number).mapped()); }};
  const auto connection = std::make_shared<Connection>(std::move(client), std::move(setup));
  connections_.emplace(number, connection);
  connection->start();
}

void Proxy::report(std::uint64_t connection, Event event) const {
  event.at = Clock::now() - started_;
  event.connection = connection;
  options_.on_event(event);
}

}  // namespace octet::chaos
