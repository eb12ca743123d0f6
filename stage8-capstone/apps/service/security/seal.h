#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "runtime/http/signature.h"

namespace octet::service::app {

/// Authenticates the messages of one protocol with the service's secret. A seal neither hides a
/// message nor prevents its replay, so the protocol has to tolerate duplicates.
class Seal {
 public:
  Seal(const std::string& secret, const std::string& protocol) : key_(protocol + " " + secret) {}

  /// Puts the message's HMAC in front of it.
  std::string close(std::string_view message) const {
    return http::signature(key_, message).append(message);
  }

  /// Returns the message, or nullopt unless it was sealed with the same secret and protocol.
  std::optional<std::string> open(std::string_view sealed) const {
    if (sealed.size() < hmac_size) return std::nullopt;
    const std::string_view given = sealed.substr(0, hmac_size);
    const std::string_view message = sealed.substr(hmac_size);

    // Comparing the HMACs directly would reveal, by its timing, how much of a forgery is right.
    const std::string expected = http::signature(key_, message);
    if (http::signature(key_, given) != http::signature(key_, expected)) return std::nullopt;
    return std::string(message);
  }

 private:
  static constexpr std::size_t hmac_size = 64;  // hexadecimal digits

  std::string key_;
};

}  // namespace octet::service::app
