#pragma once

#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>
#include <chrono>
#include <optional>

#include "runtime/net/address.h"

namespace octet::net {

/// Resolves the address anew, and connects to the first of its endpoints that answers. Returns
/// nothing if none does in time. The socket sends small writes without delay.
asio::awaitable<std::optional<asio::ip::tcp::socket>> connect(
    Address address, std::chrono::milliseconds timeout = std::chrono::seconds(5));

/// Lets the connection fail when the other machine acknowledges nothing for this long, even while
/// it is idle. Otherwise TCP retries for a quarter of an hour, with pauses of up to two minutes.
void limit_silence(asio::ip::tcp::socket& socket, std::chrono::milliseconds limit);

}  // namespace octet::net
