#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "runtime/resp/batches.h"
#include "runtime/resp/request_reader.h"
#include "stage4-raft/api/kv.h"
#include "stage4-raft/apps/kv/value_limit.h"

namespace octet::kv::demo {

/// Executes Redis commands against the store, using a client node that handles leader discovery and
/// retries. This hides failover from Redis clients at the cost of an extra hop per call.
class Gateway {
 public:
  Gateway(asio::io_context& io, CallStore call);

  /// Executes one of the commands listed in commands.h and returns the reply.
  asio::awaitable<std::string> answer_to(const resp::Request& request);

 private:
  using Numbers = std::vector<std::int64_t>;

  asio::awaitable<std::vector<std::string>> add(std::string key, Numbers numbers);

  CallStore call_;
  ValueLimit value_limit_;
  resp::Batches<std::int64_t> additions_;
};

}  // namespace octet::kv::demo
