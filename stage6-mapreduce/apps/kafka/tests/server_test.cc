#include "stage6-mapreduce/apps/kafka/server.h"

#include <gtest/gtest.h>

#include <asio/read.hpp>
#include <asio/write.hpp>
#include <string>
#include <vector>

namespace octet::kafka {
namespace {

/// Accepts writes to partition 0 only.
asio::awaitable<Produce::Reply> lead_partition_0(Produce request) {
  const std::int32_t number = request.topics.at(0).partitions.at(0).number;
  Produce::Reply reply;
  reply.topics.push_back({"words", {}});
  reply.topics.back().partitions.push_back(
      {.number = number, .error = number == 0 ? Error::none : Error::leader_not_available});
  co_return reply;
}

std::string unacknowledged_write(std::int32_t partition) {
  Produce request;
  request.acks = 0;
  request.topics.push_back({"words", {}});
  request.topics.back().partitions.push_back({partition, {}});

  RequestHeader header;
  header.key = Produce::api.key;
  header.version = 0;
  const std::string bytes = write(header) + write(request);
  return write(static_cast<std::uint32_t>(bytes.size())) + bytes;
}

/// Sends the bytes, and returns the reasons that the server gives for closing the connection.
std::vector<std::string> refusals_of(const std::string& bytes) {
  asio::io_context io(1);
  const asio::ip::tcp::endpoint address =
      asio::ip::tcp::acceptor(io, {asio::ip::address_v4::loopback(), 0}).local_endpoint();
  std::vector<std::string> refusals;
  Server server(io, address, [&](const std::string& why) { refusals.push_back(why); });
  server.add<Produce>(lead_partition_0);

  asio::ip::tcp::socket client(io);
  client.connect(address);
  asio::write(client, asio::buffer(bytes));
  client.shutdown(asio::ip::tcp::socket::shutdown_send);

  std::string reply;
  asio::async_read(client, asio::dynamic_buffer(reply),
                   [&](asio::error_code, std::size_t) { io.stop(); });
  io.run();
  EXPECT_EQ(reply, "");
  return refusals;
}

TEST(KafkaServer, DisconnectsAProducerWhoseUnacknowledgedWriteFails) {
  EXPECT_EQ(
      refusals_of(unacknowledged_write(0) + unacknowledged_write(1) + unacknowledged_write(2)),
      std::vector<std::string>{"disconnected a Kafka client: its write to partition 1 with "
                               "acks=0 failed with error code 5"});
}

TEST(KafkaServer, NamesTheLimitOfARequest) {
  EXPECT_EQ(refusals_of(write(std::uint32_t{20'000'000})),
            std::vector<std::string>{"refused a Kafka client: a request of 20000000 bytes exceeds "
                                     "the limit of 16777216 bytes"});
}

}  // namespace
}  // namespace octet::kafka
