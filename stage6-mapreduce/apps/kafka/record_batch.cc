#include "stage6-mapreduce/apps/kafka/record_batch.h"

#include <limits>
#include <string_view>
#include <utility>

#include "runtime/storage/crc32c.h"
#include "stage6-mapreduce/apps/kafka/wire.h"

namespace octet::kafka {
namespace {

bool is_valid(const BatchPrefix& prefix, std::string_view batch) {
  return prefix.format == 2 && batch.size() <= std::numeric_limits<std::int32_t>::max() &&
         prefix.size == static_cast<std::int32_t>(batch.size() - log_overhead_bytes) &&
         prefix.checksum == crc32c(batch.substr(prefix_bytes));
}

/// Combines a Kafka producer's ID and epoch into the nonzero ID that replicas use. We need the
/// epoch because sequence numbers restart from 0 whenever it changes.
std::uint64_t producer_number(std::int64_t producer, std::int16_t epoch) {
  return (static_cast<std::uint64_t>(producer) << 16 | static_cast<std::uint16_t>(epoch)) + 1;
}

}  // namespace

std::optional<topics::Batch> batch_of(std::string records) try {
  Reader reader(records, /*version=*/0);
  BatchPrefix prefix;
  reader.read(prefix);
  BatchHeader header;
  reader.read(header);

  const bool is_non_transactional = (header.attributes & transaction_bits) == 0;
  const bool has_valid_count = header.count > 0 && header.last_offset == header.count - 1;
  const bool is_idempotent = header.producer >= 0;
  if (!is_valid(prefix, records) || !is_non_transactional || !has_valid_count) return std::nullopt;
  if (is_idempotent && (header.epoch < 0 || header.sequence < 0)) return std::nullopt;

  topics::Batch batch;
  batch.count = static_cast<std::uint32_t>(header.count);
  if (is_idempotent) {
    batch.producer = producer_number(header.producer, header.epoch);
    batch.sequence = static_cast<std::uint64_t>(header.sequence);
  }
  batch.records = std::move(records);
  return batch;
} catch (const DecodeError&) {
  return std::nullopt;
}

std::string with_base_offset(topics::Batch batch) {
  const std::string offset = write(static_cast<std::int64_t>(batch.offset));
  batch.records.replace(0, offset.size(), offset);
  return std::move(batch.records);
}

}  // namespace octet::kafka
