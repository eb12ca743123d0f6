#pragma once

#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "runtime/type_erasure/any_node.h"
#include "runtime/type_erasure/nested_node.h"
#include "stage6-mapreduce/apps/kafka/cluster_map.h"

namespace octet::kafka {

/// Disk records and timers of a replica, tagged with the partition.
struct ReplicaRecord {
  PartitionId partition = 0;
  Bytes record;
};
struct ReplicaTimer {
  PartitionId partition = 0;
  Bytes timer;
};

/// Inputs and outputs of a replica, tagged with the partition.
struct ReplicaRequest {
  PartitionId partition = 0;
  topics::Input what;
};
struct ReplicaResponse {
  PartitionId partition = 0;
  topics::Output what;
};

/// Hosts one replica for each assigned partition, multiplexing them all onto a single node.
class Broker {
 public:
  struct Protocol : ProtocolDefaults {
    using Message = kafka::Message;
    using Timer = std::variant<ReplicaTimer>;
    using Input = std::variant<ReplicaRequest, CreateTopic>;
    using Output = std::variant<ReplicaResponse, ClusterMap>;  // the map is emitted on every change
    using Record = std::variant<ReplicaRecord>;
  };
  using Context = octet::Context<Protocol>;
  using View = std::map<std::string, topics::ReplicaView>;  // by partition: "orders-0"
  using MakeReplica = std::function<std::unique_ptr<AnyNode>()>;

  explicit Broker(MakeReplica make_replica) : make_replica_(std::move(make_replica)) {}

  void start(std::span<const Protocol::Record> recovered, Context& ctx);
  void on(const ClusterMap& map, NodeId from, Context& ctx);
  void on(const ReplicaMessage& message, NodeId from, Context& ctx);
  void on(const ReplicaTimer& timer, Context& ctx);
  void on(const ReplicaRequest& request, Context& ctx);
  void on(const CreateTopic& topic, Context& ctx);
  void on(const BrokerHeartbeat&, NodeId, Context&) {}  // only for the controller
  void on(const CreateTopic&, NodeId, Context&) {}      // only for the controller
  void on(const AlterPartition&, NodeId, Context&) {}   // only for the controller

  View view() const;
  bool operator==(const Broker& other) const {
    return incarnation_ == other.incarnation_ && map_ == other.map_ && replicas_ == other.replicas_;
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(incarnation_, map_, replicas_);
  }

 private:
  using Effects = std::vector<AnyEffect>;

  AnyNode& replica(PartitionId id, Context& ctx);
  void add_replica(PartitionId id, const std::vector<Bytes>& records, Context& ctx);
  void perform(PartitionId id, Effects effects, Context& ctx);
  void handle_output(PartitionId id, std::string_view output, Context& ctx);

  MakeReplica make_replica_;
  IncarnationId incarnation_ = 0;
  NodeId controller_;
  ClusterMap map_;
  std::map<PartitionId, NestedNode> replicas_;
};

/// Returns Kafka's name for a partition, such as "orders-0".
std::string name_of(const std::string& topic, std::size_t partition);

}  // namespace octet::kafka
