#pragma once

#include <optional>
#include <string>
#include <utility>

#include "runtime/http/message.h"
#include "runtime/net/address.h"

namespace octet::service::app {

/// Authorizes the POST requests that reconfigure or kill servers. We require the service's secret
/// unless the port is on the loopback, where http::Server keeps other websites out.
class ControlPort {
 public:
  /// Throws std::invalid_argument if `secret` is empty and `address` is not on the loopback.
  ControlPort(net::Address address, std::string secret);

  const net::Address& address() const { return address_; }

  /// Returns an error response if the request is unauthorized, and otherwise nullopt.
  std::optional<http::Response> refusal(const http::Request& request) const;

 private:
  net::Address address_;
  std::string secret_;
};

/// The header that carries the secret.
std::pair<std::string, std::string> authorization(const std::string& secret);

}  // namespace octet::service::app
