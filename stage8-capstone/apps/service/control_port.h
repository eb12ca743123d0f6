#pragma once

#include <optional>
#include <string>
#include <utility>

#include "runtime/http/message.h"
#include "runtime/net/address.h"

namespace octet::service::demo {

/// A port at which a POST changes or kills servers. Beyond the loopback, a POST needs the secret of
/// the service.
class ControlPort {
 public:
  /// Throws std::invalid_argument if the port needs a secret and has none.
  ControlPort(net::Address address, std::string secret);

  const net::Address& address() const { return address_; }

  /// The response to a request that must not be executed. Nothing for other requests.
  std::optional<http::Response> refusal(const http::Request& request) const;

 private:
  net::Address address_;
  std::string secret_;
};

/// The header that carries the secret.
std::pair<std::string, std::string> authorization(const std::string& secret);

}  // namespace octet::service::demo
