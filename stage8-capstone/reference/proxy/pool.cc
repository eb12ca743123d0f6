#include "pool.h"

#include <sys/socket.h>

#include <algorithm>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <cerrno>
#include <utility>

namespace octet::service {

using asio::ip::tcp;

namespace {

constexpr Clock::duration connect_timeout = std::chrono::seconds(2);

}  // namespace

bool UpstreamConnection::is_quiet() const {
  char next = 0;
  return recv(descriptor, &next, 1, MSG_PEEK | MSG_DONTWAIT) < 0 && errno == EAGAIN;
}

Pool::Pool(asio::io_context& io, const ProxyConfig& config)
    : io_(io), max_connections_(config.max_connections) {
  set_upstreams(config.upstreams);
}

void Pool::set_upstreams(const std::vector<Upstream>& upstreams) {
  auto before = std::exchange(places_, {});
  for (const Upstream& upstream : upstreams) {
    const auto known = before.find(upstream.host.id);
    if (known != before.end() && known->second->endpoint == upstream.endpoint) {
      places_.insert(before.extract(known));
    } else {
      places_.emplace(upstream.host.id, std::make_shared<Place>(io_, upstream.endpoint));
    }
  }
  std::erase_if(gone_, [](const auto& place) { return place.expired(); });
  for (const auto& [host, place] : before) {
    place->leave();
    gone_.emplace_back(place);
  }
}

void Pool::Place::drop_oldest() {
  if (idle.empty()) return;
  const std::shared_ptr<Connection> oldest = idle.front()->connection;
  idle.erase(idle.begin());
  open.erase(oldest);
  oldest->abort();
}

std::unique_ptr<UpstreamConnection> Pool::Place::take_idle() {
  while (!idle.empty()) {
    std::unique_ptr<UpstreamConnection> latest = std::move(idle.back());
    idle.pop_back();
    if (latest->is_quiet()) return latest;
    open.erase(latest->connection);
    latest->connection->abort();
  }
  return nullptr;
}

void Pool::Place::leave() {
  is_gone = true;
  while (!idle.empty()) drop_oldest();
  freed.cancel();
}

asio::awaitable<Pool::Loan> Pool::borrow(NodeId host, const Connection& client, bool is_new,
                                         Clock::time_point deadline) {
  const std::shared_ptr<Place> place = places_.at(host);
  if (place->lent >= max_connections_) co_await wait_for_turn(place, client, deadline);
  Loan loan(place);
  if (place->lent > max_connections_) co_return loan;  // it has given up before its turn
  if (place->is_gone || Clock::now() >= deadline) co_return loan;
  if (!is_new) loan.lent_ = place->take_idle();
  if (loan) co_return loan;
  if (place->idle.size() + place->lent > max_connections_) place->drop_oldest();
  const auto socket = std::make_shared<tcp::socket>(io_);
  if (!co_await connect(socket, *place, deadline)) co_return loan;
  const int descriptor = socket->native_handle();
  const auto connection = std::make_shared<Connection>(std::move(*socket));
  place->open.insert(connection);
  loan.lent_ = std::make_unique<UpstreamConnection>(io_, connection, descriptor);
  co_return loan;
}

/// The deadline wakes all requests that wait, and those that have time left wait again. They also
/// wake every second, to see whether their clients have left.
asio::awaitable<void> Pool::wait_for_turn(std::shared_ptr<Place> place, const Connection& client,
                                          Clock::time_point deadline) {
  Timer late(io_, deadline);
  late.async_wait([place](asio::error_code cancelled) {
    if (!cancelled) place->freed.cancel();
  });
  asio::error_code error;
  while (!place->is_gone && place->lent >= max_connections_ && Clock::now() < deadline) {
    if (is_gone(client)) co_return;
    if (place->freed.expiry() <= Clock::now()) place->freed.expires_after(std::chrono::seconds(1));
    co_await place->freed.async_wait(asio::redirect_error(asio::use_awaitable, error));
  }
}

/// Gives up after connect_timeout, at the `latest` time, or when close() closes the socket.
asio::awaitable<bool> Pool::connect(std::shared_ptr<tcp::socket> socket, Place& place,
                                    Clock::time_point latest) {
  connecting_.insert(socket);
  Timer deadline(io_, std::min(latest, Clock::now() + connect_timeout));
  deadline.async_wait([socket](asio::error_code cancelled) {
    asio::error_code ignored;
    if (!cancelled) socket->close(ignored);
  });
  asio::error_code error;
  co_await socket->async_connect(place.endpoint, asio::redirect_error(asio::use_awaitable, error));
  connecting_.erase(socket);
  co_return !error && socket->is_open();
}

void Pool::close() {
  set_upstreams({});
  asio::error_code ignored;
  for (const auto& socket : connecting_) socket->close(ignored);
  for (const auto& gone : gone_) {
    const auto place = gone.lock();
    if (!place) continue;
    for (const auto& connection : place->open) connection->abort();
  }
}

Pool::Loan::~Loan() {
  if (!place_) return;
  --place_->lent;
  place_->freed.cancel_one();
  if (!lent_) return;
  lent_->watch->end();
  const bool can_continue = lent_->responses.can_continue() && lent_->has_whole_request &&
                            lent_->connection->queued_bytes() == 0;
  if (!place_->is_gone && can_continue) {
    lent_->is_used = true;
    place_->idle.push_back(std::move(lent_));
  } else {
    lent_->connection->abort();
    place_->open.erase(lent_->connection);
  }
}

}  // namespace octet::service
