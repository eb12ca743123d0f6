#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/node.h"
#include "stage6-mapreduce/api/topics.h"

/// What the controller and the brokers tell each other.
namespace octet::kafka {

/// Numbers the partitions of all topics.
using PartitionId = std::uint32_t;

/// A broker chooses a new one each time it starts.
using IncarnationId = std::uint64_t;

/// All decisions of the controller. It repeats them many times per second, so a lost message does
/// no harm.
struct ClusterMap {
  std::uint64_t version = 0;                // each content has a new one
  std::map<NodeId, IncarnationId> brokers;  // those that are up
  std::map<std::string, std::vector<PartitionId>> topics;
  std::map<PartitionId, topics::LeaderAndIsr> partitions;
  bool operator==(const ClusterMap& other) const { return version == other.version; }
};

/// The answer of a broker.
struct BrokerHeartbeat {
  IncarnationId incarnation = 0;
  std::map<PartitionId, topics::Offset> ends;  // of its logs
  bool operator==(const BrokerHeartbeat&) const = default;
};

/// A broker asks for a new topic. Nothing happens if there is one with this name.
struct CreateTopic {
  std::string name;
  std::uint32_t partitions = 1;
};

/// A leader asks for another in-sync set.
struct AlterPartition {
  PartitionId partition = 0;
  topics::AlterIsr change;
};

/// A message between two replicas of a partition.
struct ReplicaMessage {
  PartitionId partition = 0;
  Bytes message;
};

using Message =
    std::variant<ClusterMap, BrokerHeartbeat, CreateTopic, AlterPartition, ReplicaMessage>;

}  // namespace octet::kafka
