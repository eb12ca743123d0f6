// Decodes a request captured from kcat 1.7.1, as well as corrupted requests.
#include "stage6-mapreduce/apps/kafka/wire.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "stage6-mapreduce/apps/kafka/batch_writer.h"
#include "stage6-mapreduce/apps/kafka/messages.h"
#include "stage6-mapreduce/apps/kafka/record_batch.h"

namespace octet::kafka {
namespace {

std::string bytes_of(std::string_view hex) {
  std::string bytes;
  for (std::size_t i = 0; i + 1 < hex.size(); i += 2) {
    bytes += static_cast<char>(std::stoi(std::string(hex.substr(i, 2)), nullptr, 16));
  }
  return bytes;
}

// The request that `kcat -P -K : -X enable.idempotence=true` sends for the input line "key:one".
const std::string produce_request = bytes_of(
    "0000000700000006000772646b61666b61ffffffff000075300000000100017400000001000000000000004a000000"
    "00000000000000003e000000000246816a71000000000000000001a296ac0f74000001a296ac0f74000016334203a2"
    "f80000000000000000000118000000066b6579066f6e6500");

std::pair<RequestHeader, Produce> parse_produce(const std::string& bytes) {
  Reader reader(bytes, 0);
  RequestHeader header;
  reader.read(header);
  return {header, read<Produce>(reader.remaining(), header.version)};
}

TEST(KafkaWire, Produce) {
  const auto [header, request] = parse_produce(produce_request);
  EXPECT_EQ(header.client, "rdkafka");
  EXPECT_EQ(request.acks, -1);
  EXPECT_EQ(write(header) + write(request, header.version), produce_request);
  const auto batch = batch_of(request.topics.at(0).partitions.at(0).records.bytes);
  ASSERT_TRUE(batch);
  EXPECT_EQ(batch->count, 1);
  EXPECT_EQ(batch->sequence, 0);
  EXPECT_GT(batch->producer, 0);
}

// kafka-python 2.0.2 uses these versions regardless of what ApiVersions offers.
TEST(KafkaWire, OlderVersionsLackFields) {
  const auto all = read<Metadata>(bytes_of("ffffffff"), 1);
  EXPECT_FALSE(all.topics);
  EXPECT_TRUE(all.allow_auto_creation.value);
  const auto none = read<Metadata>(bytes_of("0000000000"), 4);
  EXPECT_EQ(none.topics, std::vector<std::string>());
  EXPECT_FALSE(none.allow_auto_creation.value);

  Metadata::Reply reply;
  reply.brokers.push_back({1, "a", 9092, {}});
  EXPECT_EQ(write(reply, 0), bytes_of("00000001000000010001610000238400000000"));
  EXPECT_EQ(write(reply, 1), bytes_of("000000010000000100016100002384ffffffffffff00000000"));
}

TEST(KafkaWire, ARequestThatEndsTooEarlyIsRefused) {
  for (std::size_t size = 0; size < produce_request.size(); ++size) {
    EXPECT_THROW(parse_produce(produce_request.substr(0, size)), DecodeError) << size;
  }
}

TEST(KafkaWire, WrongSizesAreRefused) {
  EXPECT_THROW(read<std::string>(bytes_of("fff0")), DecodeError);
  EXPECT_THROW(read<Blob>(bytes_of("7fffffff00")), DecodeError);
  EXPECT_THROW(read<std::vector<std::string>>(bytes_of("7fffffff0000")), DecodeError);
}

TEST(KafkaBatch, ADamagedByteIsNoticed) {
  BatchWriter writer;
  writer.add("key", "one");
  writer.add({}, "two");
  for (const auto compression : {Compression::none, Compression::lz4, Compression::zstd}) {
    const std::string bytes = writer.finish({7, 40}, compression);
    ASSERT_TRUE(batch_of(bytes));
    EXPECT_EQ(batch_of(bytes)->count, 2);
    EXPECT_EQ(batch_of(bytes)->sequence, 40);
    for (std::size_t i = 0; i < bytes.size(); ++i) {
      const bool is_checked = (i >= 8 && i < 12) || i >= 16;  // all but the offset and leader epoch
      std::string damaged = bytes;
      damaged[i] = static_cast<char>(damaged[i] ^ 1);
      EXPECT_EQ(batch_of(damaged).has_value(), !is_checked) << i;
    }
  }
}

}  // namespace
}  // namespace octet::kafka
