#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>

#include "runtime/tcp/runner.h"
#include "stage6-mapreduce/apps/kafka/broker.h"
#include "stage6-mapreduce/apps/kafka/messages.h"
#include "stage6-mapreduce/apps/kafka/signal.h"

namespace octet::kafka {

template <class T>
using Result = std::variant<T, Error>;

/// Gives request handlers a coroutine interface to the local broker's partitions.
class Partitions {
 public:
  /// Installs an output handler on `runner`, whose node must be a Broker.
  Partitions(asio::io_context& io, tcp::Runner& runner);
  Partitions(const Partitions&) = delete;
  Partitions& operator=(const Partitions&) = delete;

  const ClusterMap& map() const { return map_; }

  /// Requests a new topic without waiting for it to appear in map().
  void create(const CreateTopic& topic);

  /// Finds a partition that this broker leads. A new leader reports `not_leader` until it is ready,
  /// because Java's consumer retries after that error but throws on `leader_not_available`.
  Result<PartitionId> find(const std::string& topic, std::int32_t number) const;
  topics::ReplicaView view(const std::string& topic, std::int32_t number) const;

  /// Appends a batch and returns the offset of the first record.
  asio::awaitable<Result<topics::Offset>> append(PartitionId id, topics::Batch batch,
                                                 topics::Acks acks, Duration timeout);
  asio::awaitable<Result<topics::Records>> read(PartitionId id, topics::Offset offset,
                                                std::size_t max_bytes);

  /// Notified when the map has changed, and when consumers can read new records.
  Signal& changes() { return changes_; }

 private:
  struct PendingCall {
    PartitionId partition;
    asio::steady_timer timer;  // expires on timeout, and is canceled by the response
    std::optional<topics::Output> answer = {};
  };

  asio::awaitable<Result<topics::Output>> call_replica(PartitionId id, std::uint64_t call,
                                                       topics::Input what, Duration timeout);
  bool is_leader(PartitionId id) const;
  void handle(ClusterMap map);
  void handle(ReplicaResponse response);

  asio::io_context& io_;
  tcp::Runner& runner_;
  ClusterMap map_;
  Signal changes_;
  std::uint64_t calls_ = 0;
  std::map<std::uint64_t, PendingCall> pending_;
  /// For each partition that we recently took over, the log end at that time. Clients might already
  /// have seen those records, so we don't serve the partition until our high watermark reaches this
  /// offset.
  std::map<PartitionId, topics::Offset> epoch_start_offsets_;
};

}  // namespace octet::kafka
