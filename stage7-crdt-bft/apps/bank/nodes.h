#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "runtime/type_erasure/any_node.h"
#include "stage7-crdt-bft/apps/bank/messages.h"

namespace octet::bank {

/// Settings shared by all of the bank's processes.
struct Setup {
  pbft::Config common;  // without keys
  std::uint32_t clients = 4;

  /// Returns the configuration of each replica and client. To avoid having to distribute keys,
  /// every process derives all of the keys from the same seed, whereas a real deployment would keep
  /// the private keys secret.
  std::map<NodeId, pbft::Config> configs() const {
    std::vector<NodeId> all = common.replicas;
    for (std::uint32_t i = 0; i < clients; ++i) all.emplace_back(first_client + i);

    std::map<NodeId, pbft::Config> own;
    for (const auto& [id, keys] : make_keys(all, Signing::ed25519, 1)) {
      own.emplace(id, common).first->second.keys = keys;
    }
    return own;
  }
};

/// Wraps the solution's replica so that a ReplicaInput can make it misbehave. The node's view is
/// still a ReplicaView.
std::unique_ptr<AnyNode> make_byzantine_replica(NodeId id, const Setup& setup);

/// Creates the node that hosts all clients, which takes GatewayInput and emits GatewayOutput.
std::unique_ptr<AnyNode> make_gateway(const Setup& setup);

}  // namespace octet::bank
