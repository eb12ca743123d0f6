#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace octet::net {

/// Where a server listens, or where others find it.
struct Address {
  std::string host = "127.0.0.1";  // a name, or an IPv4 or IPv6 address without brackets
  std::uint16_t port = 0;

  bool operator==(const Address&) const = default;
};

inline Address loopback(std::uint16_t port) {
  return {.port = port};
}

/// Reads "alice.local:7700", "10.0.0.1:7700", "[fd00::1]:7700", or "7700" for the loopback. The
/// host "*" means every address of this machine. Throws std::invalid_argument for anything else.
Address parse_address(std::string_view text);

/// The form that parse_address() reads.
std::string to_string(const Address& address);

/// Whether only this machine can reach it. No name but "localhost" counts, because others can
/// change.
bool is_loopback(const Address& address);

/// Whether the host is "*", "0.0.0.0" or "::". A server can listen there, but nobody can connect.
bool is_wildcard(const Address& address);

/// Guards a port that serves clients without authentication. Beyond the loopback it prints a
/// warning if the port `is_allowed`, and otherwise throws std::invalid_argument, which names
/// --open.
void check_open_port(const Address& address, bool is_allowed);

}  // namespace octet::net
