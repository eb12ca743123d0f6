#pragma once

#include <asio/ip/address.hpp>
#include <cstdint>
#include <optional>

#include "runtime/net/address.h"

namespace octet::service::app {

/// A proxy tells visitors apart by their addresses, of which Linux's loopback has millions. Returns
/// nullopt if the entrance is on another host.
inline std::optional<asio::ip::address> address_of_visitor(std::uint32_t number,
                                                           const net::Address& entrance) {
  if (entrance.host != net::Address().host) return std::nullopt;

  const auto first = asio::ip::make_address_v4("127.1.0.1");
  return asio::ip::address_v4(first.to_uint() + number);
}

}  // namespace octet::service::app
