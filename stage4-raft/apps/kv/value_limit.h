#pragma once

#include <asio/awaitable.hpp>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <unordered_map>

#include "stage4-raft/api/kv.h"

namespace octet::kv::demo {

/// Submits an operation to the client node and returns the outcome.
using CallStore = std::function<asio::awaitable<ClientOutput>(const Operation&)>;

/// Keeps appends from growing a value until it no longer fits into the reply to a Get.
///
/// The store doesn't report a value's size, so we read the value whenever our appends have added
/// check_interval bytes to it. Other gateways can therefore take a value somewhat past the limit,
/// which is only an eighth of the largest message.
class ValueLimit {
 public:
  static constexpr std::size_t max_value_bytes = 8 << 20;
  static constexpr std::size_t check_interval = 256 << 10;

  explicit ValueLimit(CallStore call) : call_(std::move(call)) {}

  /// Executes the append unless the value would become too large, and returns the Redis reply.
  asio::awaitable<std::string> append(Append operation);

 private:
  /// What we know about one value, in bytes.
  struct Growth {
    std::size_t estimate = 0;   // its size at our last read, plus our appends since
    std::size_t unchecked = 0;  // our appends since that read
    std::size_t begun = 0;      // all our appends
    std::size_t ended = 0;      // those that are no longer in flight
  };

  std::shared_ptr<Growth> growth_of(const std::string& key);

  CallStore call_;
  std::unordered_map<std::size_t, std::shared_ptr<Growth>> growth_;  // by the key's hash
};

}  // namespace octet::kv::demo
