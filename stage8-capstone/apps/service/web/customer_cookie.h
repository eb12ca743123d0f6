#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "runtime/http/message.h"
#include "runtime/parse.h"
#include "stage8-capstone/apps/service/web/fields.h"

/// A browser keeps its customer ID in a cookie, so that clicking the same seat after a reload
/// repeats the order. Since cookies ignore ports, the dashboard receives this one too.
///
/// Two tabs that open the shop at once each get a new ID, and the later response overwrites the
/// earlier one's cookie. An order therefore copies its ID to a second cookie, which takes priority.
namespace octet::service::app {

/// Returns nullopt if both cookies are missing or invalid.
inline std::optional<std::uint32_t> customer_in_cookie(const http::Request& request) {
  for (const char* const name : {"buyer", "customer"}) {
    const auto customer = to_integer<std::uint32_t>(cookie_value(request.headers, name));
    if (customer && *customer != 0) return customer;
  }
  return std::nullopt;
}

/// Gives a new visitor her ID, or fixes the ID with which `request` has placed an order.
inline void set_customer_cookie(const http::Request& request, http::Response& response,
                                std::uint32_t customer) {
  const bool is_order = request.method == "POST";
  if (!is_order && customer_in_cookie(request)) return;

  // It lasts for a year, since she needs the same ID to see her seats or to finish a purchase.
  const std::string cookie = (is_order ? "buyer=" : "customer=") + std::to_string(customer);
  response.headers.emplace_back("Set-Cookie",
                                cookie + "; Max-Age=31536000; Path=/; HttpOnly; SameSite=Lax");
}

}  // namespace octet::service::app
