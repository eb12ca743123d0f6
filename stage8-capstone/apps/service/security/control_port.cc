#include "stage8-capstone/apps/service/security/control_port.h"

#include <stdexcept>

#include "runtime/http/signature.h"
#include "stage8-capstone/apps/service/web/fields.h"

namespace octet::service::app {

ControlPort::ControlPort(net::Address address, std::string secret)
    : address_(std::move(address)), secret_(std::move(secret)) {
  if (is_loopback(address_) || !secret_.empty()) return;
  throw std::invalid_argument("other machines could control the service at " + to_string(address_) +
                              ": set OCTET_SECRET to a long random string");
}

std::optional<http::Response> ControlPort::refusal(const http::Request& request) const {
  if (request.method != "POST" || is_loopback(address_)) return std::nullopt;

  const auto [name, expected] = authorization(secret_);
  const std::string given = find_header(request.headers, name).value_or("");

  // We compare signatures because comparing the strings directly would allow a timing attack.
  if (http::signature(secret_, given) == http::signature(secret_, expected)) return std::nullopt;

  return http::Response{
      .status = 401,
      .headers = {{"WWW-Authenticate", "Bearer"}},
      .body = "missing or wrong header; send Authorization: Bearer $OCTET_SECRET\n"};
}

std::pair<std::string, std::string> authorization(const std::string& secret) {
  return {"Authorization", "Bearer " + secret};
}

}  // namespace octet::service::app
