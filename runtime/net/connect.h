#pragma once

#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>
#include <chrono>
#include <optional>

#include "runtime/net/address.h"

namespace octet::net {

/// Resolves the address and tries all of its endpoints concurrently. Returns the first socket to
/// connect, with TCP_NODELAY set, or nullopt on failure or timeout. By default, the kernel chooses
/// the local address; `source` overrides that.
asio::awaitable<std::optional<asio::ip::tcp::socket>> connect(
    Address address, std::chrono::milliseconds timeout = std::chrono::seconds(5),
    std::optional<asio::ip::address> source = std::nullopt);

/// Makes the connection fail, even when idle, if the peer sends no acknowledgment within `limit`.
/// By default, TCP would retry for about 15 minutes, backing off to intervals of two minutes.
void limit_silence(asio::ip::tcp::socket& socket, std::chrono::milliseconds limit);

}  // namespace octet::net
