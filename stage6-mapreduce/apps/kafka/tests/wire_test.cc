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
    bytes += static_cast<char>(std::stoi(std::string(hex.substr(i, 2)), nullptr, /*base=*/16));
  }
  return bytes;
}

// The request that `kcat -P -K : -X enable.idempotence=true` sends for the input line "key:one".
const std::string produce_request = bytes_of(
    // Request header
    "0000"                // API key: Produce
    "0007"                // version
    "00000006"            // correlation ID
    "000772646b61666b61"  // client: "rdkafka"

    // Request
    "ffff"      // no transaction
    "ffff"      // acks: all
    "00007530"  // timeout: 30 s
    "00000001"  // one topic
    "000174"    // name: "t"
    "00000001"  // one partition
    "00000000"  // partition number
    "0000004a"  // size of the batch

    // Batch header
    "0000000000000000"  // base offset
    "0000003e"          // size of the rest
    "00000000"          // leader epoch
    "02"                // format
    "46816a71"          // checksum
    "0000"              // attributes
    "00000000"          // last offset delta
    "000001a296ac0f74"  // first timestamp
    "000001a296ac0f74"  // last timestamp
    "000016334203a2f8"  // producer ID
    "0000"              // producer epoch
    "00000000"          // sequence number
    "00000001"          // one record

    // Record
    "18"        // size
    "000000"    // attributes, timestamp delta and offset delta
    "066b6579"  // key: "key"
    "066f6e65"  // value: "one"
    "00"        // no headers
);

std::pair<RequestHeader, Produce> parse_produce(const std::string& bytes) {
  Reader reader(bytes, /*version=*/0);
  RequestHeader header;
  reader.read(header);
  return {header, read<Produce>(reader.remaining(), header.version)};
}

TEST(KafkaWire, Produce) {
  const auto [header, request] = parse_produce(produce_request);
  EXPECT_EQ(header.client, "rdkafka");
  EXPECT_EQ(request.acks, -1);  // all in-sync replicas
  EXPECT_EQ(write(header) + write(request, header.version), produce_request);

  const auto batch = batch_of(request.topics.at(0).partitions.at(0).records.bytes);
  ASSERT_TRUE(batch);
  EXPECT_EQ(batch->count, 1);
  EXPECT_EQ(batch->sequence, 0);
  EXPECT_GT(batch->producer, 0);
}

// kafka-python 2.0.2 uses these versions regardless of what ApiVersions offers.
TEST(KafkaWire, OlderVersionsLackFields) {
  const std::string null_array = bytes_of("ffffffff");
  const auto all = read<Metadata>(null_array, /*version=*/1);
  EXPECT_FALSE(all.topics);
  EXPECT_TRUE(all.allow_auto_creation.value);

  const std::string empty_array = bytes_of("00000000");
  const std::string no_auto_creation = bytes_of("00");
  const auto none = read<Metadata>(empty_array + no_auto_creation, /*version=*/4);
  EXPECT_EQ(none.topics, std::vector<std::string>());
  EXPECT_FALSE(none.allow_auto_creation.value);
}

TEST(KafkaWire, OlderRepliesLackFields) {
  Metadata::Reply reply;
  reply.brokers.push_back({.id = 1, .host = "a", .port = 9092, .rack = {}});

  const std::string brokers = bytes_of(
      "00000001"  // one broker
      "00000001"  // ID
      "000161"    // host
      "00002384"  // port
  );
  const std::string no_rack = bytes_of("ffff");
  const std::string no_controller = bytes_of("ffffffff");
  const std::string no_topics = bytes_of("00000000");

  EXPECT_EQ(write(reply, /*version=*/0), brokers + no_topics);
  EXPECT_EQ(write(reply, /*version=*/1), brokers + no_rack + no_controller + no_topics);
}

TEST(KafkaWire, ARequestThatEndsTooEarlyIsRefused) {
  for (std::size_t size = 0; size < produce_request.size(); ++size) {
    EXPECT_THROW(parse_produce(produce_request.substr(0, size)), DecodeError) << size;
  }
}

TEST(KafkaWire, WrongSizesAreRefused) {
  const std::string negative_size = bytes_of("fff0");
  EXPECT_THROW(read<std::string>(negative_size), DecodeError);

  const std::string huge_size = bytes_of("7fffffff");
  EXPECT_THROW(read<Blob>(huge_size + bytes_of("00")), DecodeError);
  EXPECT_THROW(read<std::vector<std::string>>(huge_size + bytes_of("0000")), DecodeError);
}

/// Whether this byte of a batch belongs to a field that the broker fills in, and that no check can
/// therefore cover.
bool is_set_by_broker(std::size_t position) {
  constexpr std::size_t offset_end = 8;
  constexpr std::size_t leader_epoch_begin = 12;
  constexpr std::size_t leader_epoch_end = 16;
  return position < offset_end || (position >= leader_epoch_begin && position < leader_epoch_end);
}

TEST(KafkaBatch, ADamagedByteIsNoticed) {
  BatchWriter writer;
  writer.add("key", "one");
  writer.add(/*key=*/{}, "two");

  for (const auto compression : {Compression::none, Compression::lz4, Compression::zstd}) {
    const std::string bytes = writer.finish({.producer = 7, .sequence = 40}, compression);
    ASSERT_TRUE(batch_of(bytes));
    EXPECT_EQ(batch_of(bytes)->count, 2);
    EXPECT_EQ(batch_of(bytes)->sequence, 40);

    for (std::size_t i = 0; i < bytes.size(); ++i) {
      std::string damaged = bytes;
      damaged[i] = static_cast<char>(damaged[i] ^ 1);
      EXPECT_EQ(batch_of(damaged).has_value(), is_set_by_broker(i)) << i;
    }
  }
}

}  // namespace
}  // namespace octet::kafka
