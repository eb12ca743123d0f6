#include "stage8-capstone/apps/service/stages/8-box-office/ledger.h"

#include "runtime/storage/disk_error.h"

namespace octet::service::app {

Ledger::Ledger(const std::filesystem::path& file) {
  if (file.empty()) return;

  const auto migrate = [file](std::string_view contents) {
    AppendLog::Records records;
    for (const ChargeRecord& charge : parse_unversioned_ledger(contents, file)) {
      records.push_back(encode_charge(charge));
    }
    return records;
  };
  log_.emplace(file, AppendLog::Options{.format = {"ledger", 1}, .migrate = migrate});

  for (const std::string& record : log_->read()) {
    const std::optional<ChargeRecord> charge = decode_charge(record);
    if (!charge) throw DiskError(file.string() + " contains a record that is not a charge");
    count(*charge);
  }
}

void Ledger::charge(const ChargeRecord& charge) {
  if (idempotency_keys_.contains(charge.idempotency_key)) return;

  if (log_) log_->append({encode_charge(charge)});
  count(charge);
}

void Ledger::count(const ChargeRecord& charge) {
  idempotency_keys_.insert(charge.idempotency_key);
  ++charges_[std::to_string(charge.order)];
}

}  // namespace octet::service::app
