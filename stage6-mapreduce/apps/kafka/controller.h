#pragma once

#include <map>
#include <set>
#include <span>
#include <variant>
#include <vector>

#include "stage6-mapreduce/apps/kafka/cluster_map.h"

namespace octet::kafka {

struct ReconcileTimeout {};

/// Chooses the leader of each partition. Unlike Kafka, which replicates the controller using Raft,
/// we run a single process. While it is down, the brokers continue with the last decisions, but
/// crashed leaders won't be replaced.
class Controller {
 public:
  struct Protocol : ProtocolDefaults {
    using Message = kafka::Message;
    using Timer = std::variant<ReconcileTimeout>;
    using Record = std::variant<ClusterMap>;  // only the latest map is kept on disk
  };
  using Context = octet::Context<Protocol>;
  using View = ClusterMap;

  static constexpr Duration reconcile_interval = std::chrono::milliseconds(200);
  static constexpr Duration broker_timeout = std::chrono::seconds(2);
  static constexpr Duration return_timeout = std::chrono::seconds(10);
  static constexpr std::size_t max_partitions = 1'000;

  explicit Controller(const std::vector<NodeId>& brokers) : brokers_(brokers) {}

  void start(std::span<const Protocol::Record> recovered, Context& ctx);
  void on(const ReconcileTimeout&, Context& ctx);
  void on(const BrokerHeartbeat& heartbeat, NodeId from, Context& ctx);
  void on(const CreateTopic& topic, NodeId from, Context& ctx);
  void on(const AlterPartition& proposal, NodeId from, Context& ctx);
  void on(const ClusterMap&, NodeId, Context&) {}      // only for brokers
  void on(const ReplicaMessage&, NodeId, Context&) {}  // only for brokers

  View view() const { return map_; }
  bool operator==(const Controller&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(map_, sessions_, started_at_);
  }

 private:
  struct BrokerSession {
    Time at{};
    BrokerHeartbeat heartbeat;
    bool operator==(const BrokerSession&) const = default;
  };

  std::map<NodeId, IncarnationId> live_brokers(Time now) const;
  bool reconcile(const std::map<NodeId, IncarnationId>& found, Time now);
  topics::LeaderAndIsr elect_leader(PartitionId id, const std::set<NodeId>& survivors,
                                    Time now) const;
  bool may_return(NodeId broker, Time now) const;
  std::set<NodeId> with_longest_log(PartitionId id, const std::set<NodeId>& among) const;
  topics::LeaderAndIsr initial_assignment(PartitionId id, std::size_t replicas) const;
  std::set<NodeId> live_subset(const std::set<NodeId>& brokers) const;
  void publish(Context& ctx);

  std::vector<NodeId> brokers_;
  ClusterMap map_;
  std::map<NodeId, BrokerSession> sessions_;  // latest heartbeat from each broker
  Time started_at_{};
};

}  // namespace octet::kafka
