#include "stage8-capstone/apps/service/web/failover_client.h"

#include <algorithm>
#include <chrono>

namespace octet::service::app {
namespace {

/// A working balancer responds within three seconds, if only with an error.
constexpr Clock::duration attempt_timeout = std::chrono::seconds(4);

}  // namespace

FailoverClient::FailoverClient(asio::io_context& io, const std::vector<net::Address>& servers,
                               const std::optional<asio::ip::address>& source) {
  for (const net::Address& server : servers) clients_.emplace_back(io, server, source);
}

asio::awaitable<std::optional<http::Response>> FailoverClient::ask(const http::Request& request,
                                                                   Clock::duration timeout) {
  // Even a single address deserves a second attempt, because another process may share the port.
  const std::size_t max_attempts = std::max<std::size_t>(clients_.size(), 2);
  const Clock::time_point deadline = Clock::now() + timeout;

  for (std::size_t attempt = 0; attempt < max_attempts && Clock::now() < deadline; ++attempt) {
    const std::size_t server = current_;
    const Clock::duration limit = std::min(deadline - Clock::now(), attempt_timeout);
    std::optional<http::Response> response = co_await clients_[server].ask(request, limit);
    if (response) co_return response;

    // A concurrent request may have failed over already.
    if (current_ == server) current_ = (server + 1) % clients_.size();
  }
  co_return std::nullopt;
}

}  // namespace octet::service::app
