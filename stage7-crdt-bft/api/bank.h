#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "runtime/operators.h"

namespace octet::pbft {

using operators::operator==, operators::operator<<;

/// Transfers money between two accounts, or deposits new money if `from` is empty.
struct Payment {
  std::string from = {};
  std::string to = {};
  std::uint64_t amount = 0;
  bool operator==(const Payment&) const = default;
};

/// Deterministic state machine run by every replica: the same payments in the same order produce
/// the same balances.
struct Bank {
  std::map<std::string, std::uint64_t> accounts = {};
  bool operator==(const Bank&) const = default;

  /// Returns the new balance of `to`, or nullopt without moving any money if `from` has
  /// insufficient funds.
  std::optional<std::uint64_t> pay(const Payment& payment) {
    if (!payment.from.empty()) {
      std::uint64_t& source = accounts[payment.from];
      if (source < payment.amount) return std::nullopt;
      source -= payment.amount;
    }
    return accounts[payment.to] += payment.amount;
  }
};

}  // namespace octet::pbft
