#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>

#include "runtime/http/message.h"
#include "stage8-capstone/apps/service/web/fields.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app {

/// Stands in for another company's service. Its ledger lasts as long as its process.
///
///     POST /charges?order=35845   charges the order if the body is a new idempotency key
///     GET /charges                how often each order has been charged: {"35845": 1}
class PaymentProvider {
 public:
  http::Response answer(const http::Request& request) {
    const auto [path, query] = split_target(request.target);
    if (path != "/charges") return error_response("there is no such page", 404);
    if (request.method != "POST") return json_response(charges_);
    if (idempotency_keys_.insert(request.body).second) ++charges_[form_value(query, "order")];
    return {};
  }

 private:
  std::set<std::string> idempotency_keys_;
  std::map<std::string, int> charges_;  // by order
};

}  // namespace octet::service::app
