#include "runtime/storage/file_disk.h"

#include <algorithm>
#include <string>

namespace octet {

FileDisk::FileDisk(const std::filesystem::path& folder, std::string_view protocol,
                   Survives survives)
    : log_(folder / "records",
           {.format = {.name = "records", .version = 3, .detail = std::string(protocol)},
            .survives = survives}) {}

std::vector<Bytes> FileDisk::read() const {
  return contents(stored());
}

void FileDisk::write(std::span<const AnyEffect> writes) {
  const auto is_persist = [](const AnyEffect& write) {
    return write.kind == AnyEffect::Kind::persist;
  };
  const bool only_appends = std::ranges::all_of(writes, is_persist);

  std::vector<StoredRecord> records;
  if (!only_appends) records = stored();
  for (const AnyEffect& write : writes) apply(write, records);

  AppendLog::Records encoded;
  for (const StoredRecord& record : records) encoded.push_back(encode(record));

  if (only_appends) {
    log_.append(encoded);
  } else {
    log_.replace(encoded);
  }
}

std::vector<StoredRecord> FileDisk::stored() const {
  std::vector<StoredRecord> records;
  for (const std::string& bytes : log_.read()) decode(bytes, records.emplace_back());
  return records;
}

}  // namespace octet
