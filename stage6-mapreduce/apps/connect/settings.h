#pragma once

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>

#include "stage6-mapreduce/apps/kafka/batch_writer.h"

namespace octet::connect {

/// What a properties file says about a source. The names are Kafka Connect's, as far as it has
/// them.
struct Settings {
  std::string name;                                        // name
  std::filesystem::path file;                              // file
  std::string topic;                                       // topic
  std::string servers = "127.0.0.1:9092";                  // bootstrap.servers
  std::filesystem::path offsets;                           // offset.storage.file.filename
  std::optional<std::size_t> key_column;                   // key.column, from 1
  std::size_t batch_records = 10'000;                      // batch.records
  kafka::Compression compression = {};                     // compression.type
  std::optional<std::chrono::milliseconds> poll_interval;  // poll.interval.ms; default: events
};

/// Throws std::runtime_error with the file and the line if something is wrong.
Settings read_settings(const std::filesystem::path& file);

}  // namespace octet::connect
