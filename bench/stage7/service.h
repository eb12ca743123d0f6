#pragma once

#include <asio/io_context.hpp>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <memory>
#include <vector>

#include "runtime/node.h"

namespace octet::bench {

/// Nodes 1, 2, 3 and so on.
inline std::vector<NodeId> first_ids(std::size_t count) {
  std::vector<NodeId> ids;
  for (std::uint32_t id = 1; id <= count; ++id) ids.emplace_back(id);
  return ids;
}

/// A replicated service with some clients. Each has at most one request at a time.
class Service {
 public:
  virtual ~Service() = default;

  /// Sends the client's next request.
  virtual void send(std::size_t client) = 0;

  /// Throws if one of its nodes has ended.
  virtual void check() = 0;
};

struct ServiceOptions {
  std::size_t max_faulty = 1;
  std::size_t clients = 1;
  std::filesystem::path folder;  // for records
  asio::io_context& io;          // where done() is called
  /// This client has its result.
  std::function<void(std::size_t client)> done;
};

/// 3f + 1 replicas of the solution's PBFT. A client is done when f + 1 of them have sent the same
/// result.
std::unique_ptr<Service> start_pbft(const ServiceOptions& options);

/// 3f + 1 replicas of the solution's HotStuff. A client is done when f + 1 of them have committed
/// its command.
std::unique_ptr<Service> start_hotstuff(const ServiceOptions& options);

/// 2f + 1 servers of the solution's store, which is built on Raft.
std::unique_ptr<Service> start_raft(const ServiceOptions& options);

}  // namespace octet::bench
