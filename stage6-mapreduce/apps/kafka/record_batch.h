#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "stage6-mapreduce/api/topics.h"

/// Kafka's record batches. A producer encodes and compresses them, and a consumer decodes them. So
/// a broker stores them as they are, and needs only their first 61 bytes.
namespace octet::kafka {

/// Begins a batch. The checksum covers all bytes behind it.
struct BatchPrefix {
  std::int64_t offset = 0;
  std::int32_t size = 0;  // of what follows this field
  std::int32_t leader_epoch = -1;
  std::int8_t format = 2;
  std::uint32_t checksum = 0;
};
constexpr std::size_t prefix_bytes = 21;
constexpr std::size_t log_overhead_bytes = 12;  // offset and size

/// Follows the prefix. Then come the records, which may be compressed.
struct BatchHeader {
  std::int16_t attributes = 0;
  std::int32_t last_offset = 0;  // relative to the first one
  std::int64_t first_time = 0;   // in ms since 1970
  std::int64_t last_time = 0;
  std::int64_t producer = -1;
  std::int16_t epoch = -1;
  std::int32_t sequence = -1;
  std::int32_t count = 0;
};
constexpr std::int16_t transaction_bits = 0x30;  // of the attributes

/// Checks a batch of a producer: its size, its checksum and its count of records. Returns nothing
/// if something is wrong, or if the batch belongs to a transaction.
std::optional<topics::Batch> batch_of(std::string records);

/// The bytes for a consumer, with the offset of the first record.
std::string with_base_offset(topics::Batch batch);

}  // namespace octet::kafka
