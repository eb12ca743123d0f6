#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "runtime/type_erasure/any_node.h"
#include "stage7-crdt-bft/apps/bank/messages.h"

namespace octet::bank {

/// What all processes of a bank have in common.
struct Setup {
  pbft::Config common;  // without keys
  std::uint32_t clients = 4;

  /// The configuration of each replica and client. All processes make all keys from the same
  /// number, so nobody has to hand them out. Real replicas would keep their secrets.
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

/// A replica of the solution, which lies when it gets a ReplicaInput. Its view is a ReplicaView.
std::unique_ptr<AnyNode> make_byzantine_replica(NodeId id, const Setup& setup);

/// All clients in one node, with a GatewayInput and a GatewayOutput.
std::unique_ptr<AnyNode> make_gateway(const Setup& setup);

}  // namespace octet::bank
