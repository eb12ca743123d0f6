#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "runtime/storage/append_log.h"
#include "stage8-capstone/apps/service/stages/8-box-office/charge_record.h"

namespace octet::service::app {

/// The payment provider's durable list of charges.
class Ledger {
 public:
  /// Continues the ledger in `file`, and throws like the constructor of AppendLog. If the path is
  /// empty, the ledger exists only in memory.
  explicit Ledger(const std::filesystem::path& file);

  /// Records a charge, unless its idempotency key is known. If the write fails, this throws
  /// std::system_error, and the caller may try again.
  void charge(const ChargeRecord& charge);

  /// How often each order has been charged.
  const std::map<std::string, int>& charges() const { return charges_; }

 private:
  void count(const ChargeRecord& charge);

  std::optional<AppendLog> log_;
  std::set<std::string> idempotency_keys_;
  std::map<std::string, int> charges_;
};

}  // namespace octet::service::app
