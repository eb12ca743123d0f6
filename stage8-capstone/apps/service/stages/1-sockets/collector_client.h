#pragma once

#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>
#include <optional>
#include <string>
#include <vector>

#include "runtime/net/address.h"
#include "stage8-capstone/apps/service/stages/1-sockets/collector_protocol.h"

namespace octet::service::app {

/// A connection to one log collector, which is reopened as needed. Make one call at a time.
class CollectorClient {
 public:
  CollectorClient(net::Address collector, const std::string& secret)
      : collector_(std::move(collector)), seal_(collector_seal(secret)) {}

  /// Returns true once the collector has acknowledged all lines. Otherwise, it may have stored any
  /// number of them.
  asio::awaitable<bool> append(const std::vector<std::string>& lines);

  /// Returns the latest lines that fit into `max_bytes`, or nullopt if there is no valid reply.
  asio::awaitable<std::optional<std::string>> read(std::size_t max_bytes);

 private:
  using Messages = std::vector<std::string>;

  asio::awaitable<std::optional<Messages>> exchange(Messages requests);
  asio::awaitable<std::optional<Messages>> try_exchange(Messages requests);
  asio::awaitable<std::optional<std::string>> read_reply();

  net::Address collector_;
  Seal seal_;
  std::optional<asio::ip::tcp::socket> socket_;
};

}  // namespace octet::service::app
