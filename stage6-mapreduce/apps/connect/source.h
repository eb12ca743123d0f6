#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "stage6-mapreduce/apps/connect/csv_file.h"
#include "stage6-mapreduce/apps/connect/settings.h"
#include "stage6-mapreduce/apps/kafka/client.h"

namespace octet::connect {

/// Write-ahead record of the file range that a source is about to send, along with the sequence
/// numbers that it will use.
struct Intent {
  std::int64_t producer = 0;
  std::vector<std::int32_t> sequences;  // next sequence number for each partition
  Position begin;
  Position end;
  std::optional<std::size_t> key_column;
};

/// Reads an offsets file. Returns nullopt if it doesn't exist, and throws std::runtime_error if it
/// is malformed or newer.
std::optional<Intent> load_intent(const std::filesystem::path& file);

/// Writes each record of a CSV file to a topic exactly once, even if this process is killed.
///
/// We persist an Intent before sending, so that after a crash we can resend the same records with
/// the same sequence numbers, which allows the leaders to discard duplicates.
class Source {
 public:
  using Logger = std::function<void(const std::string&)>;

  Source(const Settings& settings, Logger log);

  /// Sends all remaining records, including an unterminated last line if `is_final` is set.
  void send_all(bool is_final);

  /// Returns the number of the last line written to the topic, or 0.
  std::uint64_t last_line() const { return intent_.begin.line - 1; }

 private:
  Intent initial_intent();
  bool send_next(bool is_final);
  void send(const Chunk& chunk);

  Settings settings_;
  Logger log_;
  kafka::Producer producer_;
  Intent intent_;             // begin == end once all records are acknowledged
  std::string last_warning_;  // used to avoid repeating a warning
};

}  // namespace octet::connect
