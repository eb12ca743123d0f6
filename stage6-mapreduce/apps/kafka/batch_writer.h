#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace octet::kafka {

enum class Compression : std::int16_t { none = 0, lz4 = 3, zstd = 4 };

/// The producer of a batch, and its number for the first record. -1: the records have no numbers.
struct ProducerSequence {
  std::int64_t producer = -1;
  std::int32_t sequence = -1;
};

/// Makes a batch of records as a producer sends it.
class BatchWriter {
 public:
  void add(const std::optional<std::string>& key, const std::string& value);

  std::int32_t count() const { return count_; }

  /// The batch, with the wall clock's time.
  std::string finish(const ProducerSequence& numbering, Compression compression) const;

 private:
  std::string records_;
  std::int32_t count_ = 0;
};

}  // namespace octet::kafka
