#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "runtime/http/message.h"
#include "runtime/parse.h"
#include "stage8-capstone/apps/service/web/fields.h"

/// A browser keeps its customer ID in a cookie, so that clicking the same seat after a reload
/// repeats the order. Since cookies ignore ports, the dashboard receives this one too.
namespace octet::service::app {

/// Returns nullopt if the cookie is missing or invalid.
inline std::optional<std::uint32_t> customer_in_cookie(const http::Request& request) {
  const auto customer = to_integer<std::uint32_t>(cookie_value(request.headers, "customer"));
  return customer == 0 ? std::nullopt : customer;
}

inline void set_customer_cookie(http::Response& response, std::uint32_t customer) {
  // It lasts for a year, since she needs the same ID to see her seats or to finish a purchase.
  const std::string cookie = "customer=" + std::to_string(customer) + "; Max-Age=31536000";
  response.headers.emplace_back("Set-Cookie", cookie + "; Path=/; HttpOnly; SameSite=Lax");
}

}  // namespace octet::service::app
