#pragma once

#include <librdkafka/rdkafkacpp.h>

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

/// The topic in your replicated log (part 6d), as other programs use it: librdkafka finds the
/// leaders, and retries when one of them has crashed.
namespace octet::live {

constexpr char topic_name[] = "lines";
constexpr std::uint32_t partition_count = 4;

class TopicWriter : private RdKafka::DeliveryReportCb {
 public:
  /// `servers` is a list such as "127.0.0.1:9092,127.0.0.1:9093".
  explicit TopicWriter(const std::string& servers);

  /// Sends a record soon. It will be in the partition once, behind all earlier ones.
  void send(std::uint32_t partition, const std::string& key, const std::string& text);

  /// Looks at the answers of the leaders. Throws std::runtime_error if they refuse a record.
  void receive();

  /// The numbers of a partition's records.
  std::uint64_t sent(std::uint32_t partition) const { return sent_.at(partition); }
  std::uint64_t acknowledged(std::uint32_t partition) const { return acknowledged_.at(partition); }

  /// The number of all records that are not acknowledged.
  std::size_t waiting() const { return static_cast<std::size_t>(producer_->outq_len()); }

 private:
  /// Takes the answer of a leader.
  void dr_cb(RdKafka::Message& record) override;

  std::array<std::uint64_t, partition_count> sent_{};
  std::array<std::uint64_t, partition_count> acknowledged_{};
  std::string delivery_error_;
  std::unique_ptr<RdKafka::Producer> producer_;
};

class TopicReader {
 public:
  struct Record {
    std::uint64_t offset = 0;
    std::string text;
  };

  /// Reads these partitions from these offsets on.
  TopicReader(const std::string& servers, const std::map<std::uint32_t, std::uint64_t>& begin);
  ~TopicReader();

  /// Returns the next record of a partition, or nothing if it has not arrived yet. Throws
  /// std::runtime_error if the log has lost it.
  std::optional<Record> next(std::uint32_t partition);

 private:
  std::map<std::uint32_t, std::uint64_t> begin_;
  std::unique_ptr<RdKafka::Consumer> consumer_;
  std::unique_ptr<RdKafka::Topic> topic_;
};

}  // namespace octet::live
