#pragma once

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include "stage6-mapreduce/apps/kafka/messages.h"

namespace octet::kafka {

/// A broker does not answer, or not in time.
struct RequestTimeout : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// A connection to a broker, which waits for each reply.
class Connection {
 public:
  static constexpr std::chrono::seconds request_timeout{10};

  /// Connects to HOST:PORT. Throws RequestTimeout, as call() does.
  explicit Connection(const std::string& address);

  template <class Request>
  typename Request::Reply call(const Request& request) {
    const RequestHeader header{Request::api.key, Request::api.last, ++requests_, "octet"};
    const std::string reply = exchange(write(header) + write(request, Request::api.last));
    return read<typename Request::Reply>(reply, Request::api.last);
  }

 private:
  std::string exchange(const std::string& request);
  void run(const char* what);

  asio::io_context io_{1};
  asio::ip::tcp::socket socket_{io_};
  std::int32_t requests_ = 0;
};

/// Sends batches to a topic. It finds the leaders, and retries until they have the records.
class Producer {
 public:
  /// `servers` is a list such as "127.0.0.1:9092,127.0.0.1:9093". `log` gets a sentence when
  /// something takes longer than usual.
  Producer(std::string servers, std::string topic, std::function<void(const std::string&)> log);

  /// Returns the number of partitions. Creates the topic if it does not exist.
  std::size_t partitions();

  /// Returns when all in-sync replicas have the batch. Throws std::runtime_error if they never
  /// will.
  void send(std::int32_t partition, const std::string& batch);

 private:
  void find_leaders();
  Metadata::Reply fetch_metadata();
  bool try_to_send(std::int32_t partition, const std::string& batch);

  std::string servers_;
  std::string topic_;
  std::function<void(const std::string&)> log_;
  std::vector<std::string> leaders_;           // by partition: HOST:PORT, or ""
  std::map<std::string, Connection> brokers_;  // by HOST:PORT
};

}  // namespace octet::kafka
