#include "stage6-mapreduce/apps/kafka/client.h"

#include <fmt/format.h>

#include <array>
#include <asio/buffer.hpp>
#include <asio/connect.hpp>
#include <asio/read.hpp>
#include <asio/write.hpp>
#include <sstream>
#include <thread>
#include <utility>

#include "runtime/net/address.h"

namespace octet::kafka {
namespace {

constexpr auto retry_backoff = std::chrono::milliseconds(200);

/// A larger size is most likely the beginning of a reply in another protocol.
constexpr std::size_t max_reply_bytes = 100U << 20;

std::string endpoint_of(const Metadata::Broker& broker) {
  return net::to_string({broker.host, static_cast<std::uint16_t>(broker.port)});
}

}  // namespace

Connection::Connection(const std::string& address) {
  const auto [host, port] = net::parse_address(address);
  asio::error_code error;
  asio::ip::tcp::resolver resolver(io_);
  const auto endpoints = resolver.resolve(host, std::to_string(port), error);
  if (error) throw RequestTimeout(fmt::format("cannot resolve host {}", host));

  asio::async_connect(socket_, endpoints,
                      [&](asio::error_code result, const auto&) { error = result; });
  run("connect");
  if (error) throw RequestTimeout(fmt::format("cannot connect to {}:{}", host, port));

  socket_.set_option(asio::ip::tcp::no_delay(true), error);
}

/// Runs the pending operation until it completes or times out.
void Connection::run(const char* what) {
  io_.restart();
  io_.run_for(request_timeout);
  if (io_.stopped()) return;
  socket_.close();
  io_.run();
  throw RequestTimeout(fmt::format("timed out waiting for a broker to {}", what));
}

std::string Connection::exchange(const std::string& request) {
  asio::error_code error;
  const auto on_done = [&](asio::error_code result, std::size_t) { error = result; };
  const std::string size = write(static_cast<std::uint32_t>(request.size()));
  asio::async_write(socket_, std::array{asio::buffer(size), asio::buffer(request)}, on_done);
  run("read");

  std::string head(2 * sizeof(std::uint32_t), '\0');  // size and correlation ID
  if (!error) asio::async_read(socket_, asio::buffer(head), on_done);
  run("answer");
  if (error) throw RequestTimeout("the broker closed the connection");

  const auto body_size = read<std::uint32_t>(head) - sizeof(std::uint32_t);
  if (body_size > max_reply_bytes) throw RequestTimeout("the server is not a Kafka broker");
  std::string reply(body_size, '\0');
  asio::async_read(socket_, asio::buffer(reply), on_done);
  run("answer");
  if (error) throw RequestTimeout("the broker closed the connection");
  return reply;
}

Producer::Producer(std::string servers, std::string topic,
                   std::function<void(const std::string&)> log)
    : servers_(std::move(servers)), topic_(std::move(topic)), log_(std::move(log)) {}

std::size_t Producer::partitions() {
  while (leaders_.empty()) find_leaders();
  return leaders_.size();
}

void Producer::find_leaders() {
  const Metadata::Reply cluster = fetch_metadata();
  const Metadata::Topic& topic = cluster.topics.at(0);
  if (topic.error == Error::invalid_topic) {
    throw std::runtime_error(fmt::format("\"{}\" is not a valid topic name", topic_));
  }

  leaders_.assign(topic.partitions.size(), "");
  for (const Metadata::Partition& partition : topic.partitions) {
    for (const Metadata::Broker& broker : cluster.brokers) {
      if (broker.id != partition.leader) continue;
      leaders_.at(static_cast<std::size_t>(partition.number)) = endpoint_of(broker);
    }
  }

  if (leaders_.empty()) std::this_thread::sleep_for(retry_backoff);
}

/// Tries the bootstrap servers in turn until one responds.
Metadata::Reply Producer::fetch_metadata() {
  Metadata request;
  request.topics.emplace().push_back(topic_);
  request.allow_auto_creation.value = true;

  while (true) {
    std::string problem;
    std::istringstream servers(servers_);
    for (std::string address; std::getline(servers, address, ',');) {
      try {
        return Connection(address).call(request);
      } catch (const RequestTimeout& error) {
        problem = error.what();
      }
    }

    log_(problem + "; trying again");
    std::this_thread::sleep_for(retry_backoff);
  }
}

void Producer::send(std::int32_t partition, const std::string& batch) {
  while (!try_to_send(partition, batch)) {
    std::this_thread::sleep_for(retry_backoff);
    find_leaders();
  }
}

/// Returns false if the caller should retry, which is safe for a batch with a sequence number.
bool Producer::try_to_send(std::int32_t partition, const std::string& batch) {
  partitions();  // waits until we know the leaders
  const std::string leader = leaders_.at(static_cast<std::size_t>(partition));

  Produce request;
  request.timeout_ms = 5'000;
  request.topics.push_back({topic_, {}});
  request.topics.back().partitions.push_back({partition, {batch}});

  try {
    if (leader.empty()) return false;
    Connection& broker = brokers_.try_emplace(leader, leader).first->second;
    const Error error = broker.call(request).topics.at(0).partitions.at(0).error;
    if (error == Error::none) return true;
    if (error == Error::out_of_order_sequence_number || error == Error::corrupt_message) {
      throw std::runtime_error(
          fmt::format("{} rejected a batch with error {}", leader, static_cast<int>(error)));
    }
  } catch (const RequestTimeout& error) {
    log_(fmt::format("{} is unreachable: {}", leader, error.what()));
    brokers_.erase(leader);
  }
  return false;
}

}  // namespace octet::kafka
