#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/node.h"
#include "stage6-mapreduce/api/topics.h"

/// Messages exchanged between the controller and the brokers.
namespace octet::kafka {

/// Identifies a partition uniquely across all topics.
using PartitionId = std::uint32_t;

/// Chosen at random on every start of a broker, which allows the controller to detect restarts.
using IncarnationId = std::uint64_t;

/// Complete cluster metadata, which the controller rebroadcasts several times per second to
/// tolerate message loss.
struct ClusterMap {
  std::uint64_t version = 0;                // incremented on every change
  std::map<NodeId, IncarnationId> brokers;  // live brokers
  std::map<std::string, std::vector<PartitionId>> topics;
  std::map<PartitionId, topics::LeaderAndIsr> partitions;
  bool operator==(const ClusterMap& other) const { return version == other.version; }
};

/// Sent by a broker in response to each ClusterMap.
struct BrokerHeartbeat {
  IncarnationId incarnation = 0;
  std::map<PartitionId, topics::Offset> ends;  // log end offset of each replica
  bool operator==(const BrokerHeartbeat&) const = default;
};

/// Requests a new topic, and has no effect if the name is already taken.
struct CreateTopic {
  std::string name;
  std::uint32_t partitions = 1;
  std::uint32_t replicas = 3;  // of each partition, if there are that many brokers
};

/// Sent by a leader to request a different in-sync set.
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
