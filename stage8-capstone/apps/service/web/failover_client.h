#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <deque>
#include <optional>
#include <vector>

#include "runtime/http/client.h"

namespace octet::service::app {

/// An HTTP client for a redundant pair of balancers, which have either an address each or one that
/// they share. Use it only for idempotent requests, since it resends those that get no response.
class FailoverClient {
 public:
  /// Uses the first of `servers` until it fails. Connections come from `source`, if there is one.
  FailoverClient(asio::io_context& io, const std::vector<net::Address>& servers,
                 const std::optional<asio::ip::address>& source = std::nullopt);

  /// Returns nullopt if no server has responded within `timeout`.
  asio::awaitable<std::optional<http::Response>> ask(const http::Request& request,
                                                     Clock::duration timeout);

 private:
  std::deque<http::Client> clients_;
  std::size_t current_ = 0;
};

}  // namespace octet::service::app
