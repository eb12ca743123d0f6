#include "runtime/storage/file_disk.h"

#include <algorithm>
#include <string>
#include <utility>

namespace octet {
namespace {

/// The owners of a node's records consist of variant indexes, which are never this high.
const std::string owner_of_head = "\xff";

}  // namespace

FileDisk::FileDisk(const std::filesystem::path& folder, std::string_view protocol,
                   Survives survives, WithoutMark without_mark)
    : log_(folder / "records",
           {.format = {.name = "records", .version = 4, .detail = std::string(protocol)},
            .unmarked_version = 3,
            .survives = survives,
            .without_mark = without_mark}) {
  const AppendLog::Records records = log_.read();
  if (records.empty()) return;

  StoredRecord first;
  decode(records.front(), first);
  if (first.owner == owner_of_head) decode(first.bytes, head_);
}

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

  if (!only_appends) {
    replace(records, {.generation = head_.generation + 1, .label = head_.label});
    return;
  }

  AppendLog::Records encoded;
  for (const StoredRecord& record : records) encoded.push_back(encode(record));
  log_.append(encoded);
}

void FileDisk::relabel(Bytes label, std::uint64_t min_generation) {
  const std::uint64_t generation = std::max(head_.generation + 1, min_generation);
  replace(stored(), {.generation = generation, .label = std::move(label)});
}

std::vector<StoredRecord> FileDisk::stored() const {
  std::vector<StoredRecord> records;
  for (const std::string& bytes : log_.read()) {
    decode(bytes, records.emplace_back());
    if (records.back().owner == owner_of_head) records.pop_back();
  }
  return records;
}

void FileDisk::replace(const std::vector<StoredRecord>& records, Head head) {
  AppendLog::Records encoded = {encode(StoredRecord{owner_of_head, encode(head)})};
  for (const StoredRecord& record : records) encoded.push_back(encode(record));

  log_.replace(encoded);
  head_ = std::move(head);
}

}  // namespace octet
