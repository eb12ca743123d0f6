#include "stage6-mapreduce/apps/kafka/batch_writer.h"

#include <lz4frame.h>
#include <zstd.h>

#include <chrono>
#include <stdexcept>

#include "runtime/storage/crc32c.h"
#include "stage6-mapreduce/apps/kafka/record_batch.h"
#include "stage6-mapreduce/apps/kafka/wire.h"

namespace octet::kafka {
namespace {

/// Writes a VARINT with seven bits per byte, least significant first, using zigzag encoding to keep
/// small negative numbers short.
void write_varint(std::string& out, std::int64_t number) {
  auto left = static_cast<std::uint64_t>(number) << 1 ^ static_cast<std::uint64_t>(number >> 63);
  for (; left >= 0x80; left >>= 7) out += static_cast<char>(left | 0x80);
  out += static_cast<char>(left);
}

void write_text(std::string& out, const std::string& text) {
  write_varint(out, static_cast<std::int64_t>(text.size()));
  out += text;
}

std::string compress_zstd(const std::string& records) {
  constexpr int level = 3;  // Kafka's default
  std::string out(ZSTD_compressBound(records.size()), '\0');
  const std::size_t size =
      ZSTD_compress(out.data(), out.size(), records.data(), records.size(), level);
  if (ZSTD_isError(size) != 0) throw std::runtime_error("cannot compress a batch");
  out.resize(size);
  return out;
}

std::string compress_lz4(const std::string& records) {
  std::string out(LZ4F_compressFrameBound(records.size(), nullptr), '\0');
  const std::size_t size =
      LZ4F_compressFrame(out.data(), out.size(), records.data(), records.size(), nullptr);
  if (LZ4F_isError(size) != 0) throw std::runtime_error("cannot compress a batch");
  out.resize(size);
  return out;
}

std::string compress(const std::string& records, Compression compression) {
  if (compression == Compression::none) return records;
  return compression == Compression::zstd ? compress_zstd(records) : compress_lz4(records);
}

}  // namespace

void BatchWriter::add(const std::optional<std::string>& key, const std::string& value) {
  std::string record(1, '\0');     // attributes
  write_varint(record, 0);         // timestamp delta
  write_varint(record, count_++);  // offset delta
  if (key) {
    write_text(record, *key);
  } else {
    write_varint(record, -1);  // the length of a null key
  }
  write_text(record, value);
  write_varint(record, 0);  // number of record headers
  write_text(records_, record);
}

std::string BatchWriter::finish(const ProducerSequence& numbering, Compression compression) const {
  using namespace std::chrono;
  const auto now = duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
  BatchHeader header{.attributes = static_cast<std::int16_t>(compression),
                     .last_offset = count_ - 1,
                     .first_time = now,
                     .last_time = now,
                     .producer = numbering.producer,
                     .sequence = numbering.sequence,
                     .count = count_};
  if (numbering.producer >= 0) header.epoch = 0;

  const std::string body = write(header) + compress(records_, compression);
  const BatchPrefix prefix{
      .size = static_cast<std::int32_t>(prefix_bytes - log_overhead_bytes + body.size()),
      .checksum = crc32c(body)};
  return write(prefix) + body;
}

}  // namespace octet::kafka
