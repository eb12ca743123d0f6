#include "runtime/net/address.h"

#include <algorithm>
#include <asio/ip/address.hpp>
#include <cctype>
#include <cstdio>
#include <cstdlib>
#include <optional>
#include <stdexcept>

#include "runtime/parse.h"

namespace octet::net {
namespace {

std::optional<asio::ip::address> ip_of(std::string_view host) {
  asio::error_code error;
  const auto ip = asio::ip::make_address(std::string(host), error);
  return error ? std::nullopt : std::optional(ip);
}

/// Rejects names consisting of just digits and dots, since the system reads "10.1" as 10.0.0.1.
bool is_name(std::string_view host) {
  constexpr std::size_t max_size = 253;
  const auto is_allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '.' || c == '-' || c == '_';
  };
  return host.size() <= max_size && std::ranges::all_of(host, is_allowed) &&
         host.find_first_not_of("0123456789.") != host.npos;
}

std::optional<std::string_view> parse_host(std::string_view text) {
  const bool has_brackets = text.starts_with('[') && text.ends_with(']');
  const std::string_view host = has_brackets ? text.substr(1, text.size() - 2) : text;
  const auto ip = ip_of(host);
  const bool is_valid = ip ? ip->is_v6() == has_brackets : text == "*" || is_name(text);
  return is_valid ? std::optional(host) : std::nullopt;
}

}  // namespace

Address parse_address(std::string_view text) {
  if (const auto port = to_integer<std::uint16_t>(text)) return loopback(*port);

  const std::size_t colon = text.rfind(':');
  const auto host = parse_host(text.substr(0, colon));
  const auto port = to_integer<std::uint16_t>(text.substr(colon + 1));
  if (host && port) return {std::string(*host), *port};
  throw std::invalid_argument("\"" + std::string(text) +
                              "\" is not a valid address; expected PORT, HOST:PORT or [IPV6]:PORT");
}

std::string to_string(const Address& address) {
  const bool is_v6 = address.host.contains(':');
  return (is_v6 ? "[" + address.host + "]" : address.host) + ":" + std::to_string(address.port);
}

bool is_loopback(const Address& address) {
  const auto ip = ip_of(address.host);
  return ip ? ip->is_loopback() : address.host == "localhost";
}

bool is_wildcard(const Address& address) {
  const auto ip = ip_of(address.host);
  return ip ? ip->is_unspecified() : address.host == "*";
}

void check_open_port(const Address& address, bool is_allowed) {
  if (is_loopback(address)) return;
  const std::string risk =
      "everybody who reaches " + to_string(address) + " can use it without a password";
  if (!is_allowed) throw std::invalid_argument(risk + "; add --open if you want that");
  if (std::getenv("OCTET_HAS_WARNED") != nullptr) return;  // the parent process has warned
  std::fprintf(stderr, "warning: %s\n", risk.c_str());
}

}  // namespace octet::net
