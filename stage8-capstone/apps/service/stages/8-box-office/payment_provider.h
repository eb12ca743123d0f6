#pragma once

#include <cstdint>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <system_error>

#include "runtime/http/message.h"
#include "runtime/parse.h"
#include "stage8-capstone/apps/service/stages/8-box-office/ledger.h"
#include "stage8-capstone/apps/service/web/fields.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app {

/// Stands in for another company's service.
///
///     POST /charges?order=35845   charges the order if the body is a new idempotency key
///     GET /charges                how often each order has been charged: {"35845": 1}
class PaymentProvider {
 public:
  static constexpr std::size_t max_key_bytes = 4096;

  explicit PaymentProvider(const std::filesystem::path& ledger) : ledger_(ledger) {}

  http::Response answer(const http::Request& request) {
    const auto [path, query] = split_target(request.target);
    if (path != "/charges") return error_response("there is no such page", 404);
    if (request.method != "POST") return json_response(ledger_.charges());

    const auto order = to_integer<std::uint64_t>(form_value(query, "order"));
    if (!order) return error_response("the order must be a number", 400);
    if (request.body.size() > max_key_bytes) {
      return error_response(
          "the idempotency key exceeds the limit of " + std::to_string(max_key_bytes) + " bytes",
          413);
    }

    try {
      ledger_.charge({*order, request.body});
    } catch (const std::system_error& error) {
      return error_response("cannot write the ledger: " + error.code().message(), 503);
    }
    return {};
  }

 private:
  Ledger ledger_;
};

}  // namespace octet::service::app
