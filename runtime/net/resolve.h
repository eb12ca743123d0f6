#pragma once

#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>
#include <chrono>
#include <vector>

#include "runtime/net/address.h"

namespace octet::net {

inline Address address_of(const asio::ip::tcp::endpoint& endpoint) {
  return {endpoint.address().to_string(), endpoint.port()};
}

/// Resolves an address once, and blocks meanwhile. It prefers IPv4. Throws std::runtime_error if
/// the name is unknown.
asio::ip::tcp::endpoint endpoint_of(const Address& address);

/// Resolves an address anew, without blocking. The result is empty if the name is unknown. While
/// the name server is slow or unreachable, the result is its last good answer.
asio::awaitable<std::vector<asio::ip::tcp::endpoint>> resolve(
    Address address, std::chrono::milliseconds timeout = std::chrono::seconds(5));

}  // namespace octet::net
