// Checks that an old ledger is either refused or migrated to records that mean the same.
#include "stage8-capstone/apps/service/stages/8-box-office/charge_record.h"

#include "runtime/storage/disk_error.h"
#include "runtime/support/fuzz.h"

extern "C" int LLVMFuzzerTestOneInput(const char* data, std::size_t size) try {
  using namespace octet::service::app;
  decode_charge({data, size});
  for (const ChargeRecord& charge : parse_unversioned_ledger({data, size}, "the input")) {
    octet::fuzz::require(decode_charge(encode_charge(charge)) == charge, "a charge has changed");
  }
  return 0;
} catch (const octet::DiskError&) {
  return 0;
}
