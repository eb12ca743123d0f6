#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace octet::service::app {

/// One entry of the payment provider's ledger.
struct ChargeRecord {
  std::uint64_t order = 0;
  std::string idempotency_key;

  bool operator==(const ChargeRecord&) const = default;
};

/// Returns the order and the key, separated by a space.
std::string encode_charge(const ChargeRecord& charge);

/// The inverse of encode_charge(). Returns nullopt for any other text.
std::optional<ChargeRecord> decode_charge(std::string_view record);

/// Reads the ledger of Octet 5.3, which has no header and one line per charge: `35845
/// "order/35845"`. An unfinished last line was never acknowledged, and is dropped. Throws a
/// DiskError that names `file` if any other line is malformed.
std::vector<ChargeRecord> parse_unversioned_ledger(std::string_view contents,
                                                   const std::string& file);

}  // namespace octet::service::app
