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

/// Counts a request as waiting for the guard's lifetime. This keeps the count correct if the wait
/// throws, as it can when a hedged attempt is canceled.
class WaitingGuard {
 public:
  explicit WaitingGuard(std::size_t& waiting) : waiting_(waiting) { ++waiting_; }
  WaitingGuard(const WaitingGuard&) = delete;
  WaitingGuard& operator=(const WaitingGuard&) = delete;
  ~WaitingGuard() { --waiting_; }

 private:
  std::size_t& waiting_;
};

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
  auto before = std::exchange(host_pools_, {});
  for (const Upstream& upstream : upstreams) {
    const auto known = before.find(upstream.host.id);
    if (known != before.end() && known->second->endpoint == upstream.endpoint) {
      host_pools_.insert(before.extract(known));
    } else {
      host_pools_.emplace(upstream.host.id, std::make_shared<HostPool>(io_, upstream.endpoint));
    }
  }

  std::erase_if(draining_, [](const auto& pool) { return pool.expired(); });
  for (const auto& [host, pool] : before) {
    pool->drain();
    draining_.emplace_back(pool);
  }
}

void Pool::HostPool::drop_oldest() {
  if (idle.empty()) return;
  const std::shared_ptr<Connection> oldest = idle.front()->connection;
  idle.erase(idle.begin());
  open.erase(oldest);
  oldest->abort();
}

std::unique_ptr<UpstreamConnection> Pool::HostPool::take_idle() {
  while (!idle.empty()) {
    std::unique_ptr<UpstreamConnection> latest = std::move(idle.back());
    idle.pop_back();
    if (latest->is_quiet()) return latest;
    open.erase(latest->connection);
    latest->connection->abort();
  }
  return nullptr;
}

void Pool::HostPool::drain() {
  is_gone = true;
  while (!idle.empty()) drop_oldest();
  freed.cancel();
}

/// By Little's law, one connection becomes free every lease_time / max_connections.
bool Pool::is_overloaded(NodeId host, Clock::time_point deadline) const {
  const HostPool& pool = *host_pools_.at(host);
  if (pool.leased < max_connections_ || pool.waiting == 0) return false;
  const Clock::duration wait = pool.lease_time * static_cast<Clock::rep>(pool.waiting) /
                               static_cast<Clock::rep>(max_connections_);
  // Since the wait is only an estimate, we want time for twice that, and for the request itself.
  return 2 * wait > deadline - Clock::now() - pool.lease_time;
}

asio::awaitable<Pool::Lease> Pool::acquire(NodeId host, const Connection& client, bool is_new,
                                           Clock::time_point deadline) {
  const std::shared_ptr<HostPool> pool = host_pools_.at(host);
  if (pool->leased >= max_connections_) co_await wait_for_capacity(pool, client, deadline);

  Lease lease(pool);
  if (pool->leased > max_connections_) co_return lease;  // we gave up waiting for capacity
  if (pool->is_gone || Clock::now() >= deadline) co_return lease;

  if (!is_new) lease.leased_ = pool->take_idle();
  if (lease) co_return lease;

  if (pool->idle.size() + pool->leased > max_connections_) pool->drop_oldest();
  const auto socket = std::make_shared<tcp::socket>(io_);
  if (!co_await connect(socket, *pool, deadline)) co_return lease;

  const int descriptor = socket->native_handle();
  const auto connection = std::make_shared<Connection>(std::move(*socket));
  pool->open.insert(connection);
  lease.leased_ = std::make_unique<UpstreamConnection>(io_, connection, descriptor);
  co_return lease;
}

/// Because waiters share one timer, any request's deadline wakes them all, and requests with time
/// left resume waiting. We also wake up every second to check whether the client has disconnected.
asio::awaitable<void> Pool::wait_for_capacity(std::shared_ptr<HostPool> pool,
                                              const Connection& client,
                                              Clock::time_point deadline) {
  Timer late(io_, deadline);
  late.async_wait([pool](asio::error_code cancelled) {
    if (!cancelled) pool->freed.cancel();
  });

  asio::error_code error;
  while (!pool->is_gone && pool->leased >= max_connections_ && Clock::now() < deadline) {
    if (is_gone(client)) co_return;
    if (pool->freed.expiry() <= Clock::now()) pool->freed.expires_after(std::chrono::seconds(1));
    const WaitingGuard guard(pool->waiting);
    co_await pool->freed.async_wait(asio::redirect_error(asio::use_awaitable, error));
  }
}

/// Gives up after connect_timeout, at time `latest`, or when close() is called.
asio::awaitable<bool> Pool::connect(std::shared_ptr<tcp::socket> socket, HostPool& pool,
                                    Clock::time_point latest) {
  connecting_.insert(socket);
  Timer deadline(io_, std::min(latest, Clock::now() + connect_timeout));
  deadline.async_wait([socket](asio::error_code cancelled) {
    asio::error_code ignored;
    if (!cancelled) socket->close(ignored);
  });

  asio::error_code error;
  co_await socket->async_connect(pool.endpoint, asio::redirect_error(asio::use_awaitable, error));
  connecting_.erase(socket);
  co_return !error && socket->is_open();
}

void Pool::close() {
  set_upstreams({});

  asio::error_code ignored;
  for (const auto& socket : connecting_) socket->close(ignored);

  for (const auto& gone : draining_) {
    const auto pool = gone.lock();
    if (!pool) continue;
    for (const auto& connection : pool->open) connection->abort();
  }
}

Pool::Lease::~Lease() {
  if (!host_pool_) return;
  --host_pool_->leased;
  host_pool_->freed.cancel_one();

  if (!leased_) return;
  constexpr int smoothing = 16;  // of the exponential moving average
  host_pool_->lease_time += (Clock::now() - begin_ - host_pool_->lease_time) / smoothing;
  leased_->watchdog->end();

  const bool can_continue = leased_->responses.can_continue() && leased_->is_request_sent &&
                            leased_->connection->queued_bytes() == 0;
  if (!host_pool_->is_gone && can_continue) {
    leased_->is_reused = true;
    host_pool_->idle.push_back(std::move(leased_));
  } else {
    leased_->connection->abort();
    host_pool_->open.erase(leased_->connection);
  }
}

}  // namespace octet::service
