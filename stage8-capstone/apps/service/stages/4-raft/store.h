#pragma once

#include <asio/awaitable.hpp>
#include <memory>
#include <vector>

#include "runtime/net/address.h"
#include "stage4-raft/api/kv.h"

namespace octet::service::app {

/// The database behind an application server's kv::Call.
class Store {
 public:
  virtual ~Store() = default;

  /// Executes the operation at most once. Throws std::runtime_error if the outcome is unknown.
  virtual asio::awaitable<kv::Result> execute(kv::Operation operation) = 0;
};

/// Accesses the store of stage 4 or part 5h through the Redis port of any of its clients.
std::unique_ptr<Store> make_raft_store(const std::vector<net::Address>& clients);

}  // namespace octet::service::app
