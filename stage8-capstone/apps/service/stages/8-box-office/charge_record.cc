#include "stage8-capstone/apps/service/stages/8-box-office/charge_record.h"

#include <iomanip>
#include <sstream>

#include "runtime/parse.h"
#include "runtime/storage/disk_error.h"

namespace octet::service::app {

std::string encode_charge(const ChargeRecord& charge) {
  return std::to_string(charge.order) + ' ' + charge.idempotency_key;
}

std::optional<ChargeRecord> decode_charge(std::string_view record) {
  const std::size_t space = record.find(' ');
  const auto order = to_integer<std::uint64_t>(record.substr(0, space));
  if (!order || space == record.npos) return std::nullopt;
  return ChargeRecord{*order, std::string(record.substr(space + 1))};
}

std::vector<ChargeRecord> parse_unversioned_ledger(std::string_view contents,
                                                   const std::string& file) {
  std::vector<ChargeRecord> charges;
  std::istringstream in{std::string(contents)};
  for (;;) {
    ChargeRecord charge;
    in >> charge.order >> std::quoted(charge.idempotency_key);
    const bool is_complete = in && in.get() == '\n';
    if (in.eof()) return charges;

    if (!is_complete) {
      throw DiskError(
          "charge " + std::to_string(charges.size() + 1) + " in " + file +
          " is malformed; nothing was changed, so correct that line or delete the file");
    }
    charges.push_back(std::move(charge));
  }
}

}  // namespace octet::service::app
