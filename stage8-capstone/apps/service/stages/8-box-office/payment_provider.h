#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iomanip>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <stdexcept>
#include <string>

#include "runtime/http/message.h"
#include "runtime/parse.h"
#include "stage8-capstone/apps/service/web/fields.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app {

/// Stands in for another company's service.
///
///     POST /charges?order=35845   charges the order if the body is a new idempotency key
///     GET /charges                how often each order has been charged: {"35845": 1}
class PaymentProvider {
 public:
  /// Continues the ledger in `file`, where it survives a crash of the process. If the path is
  /// empty, the ledger exists only in memory.
  explicit PaymentProvider(const std::filesystem::path& file) {
    if (file.empty()) return;

    std::ifstream earlier(file);
    std::string key;
    for (std::uint64_t order = 0; earlier >> order >> std::quoted(key);) add_charge(order, key);

    file_.open(file, std::ios::app);
    if (!file_) throw std::runtime_error("cannot write " + file.string());
  }

  http::Response answer(const http::Request& request) {
    const auto [path, query] = split_target(request.target);
    if (path != "/charges") return error_response("there is no such page", 404);
    if (request.method != "POST") return json_response(charges_);

    const auto order = to_integer<std::uint64_t>(form_value(query, "order"));
    if (!order) return error_response("the order must be a number", 400);
    if (idempotency_keys_.contains(request.body)) return {};

    if (file_.is_open()) {
      file_ << *order << ' ' << std::quoted(request.body) << '\n';
      if (!file_.flush()) return error_response("cannot write the ledger", 503);
    }
    add_charge(*order, request.body);
    return {};
  }

 private:
  void add_charge(std::uint64_t order, const std::string& idempotency_key) {
    idempotency_keys_.insert(idempotency_key);
    ++charges_[std::to_string(order)];
  }

  std::ofstream file_;
  std::set<std::string> idempotency_keys_;
  std::map<std::string, int> charges_;  // by order
};

}  // namespace octet::service::app
