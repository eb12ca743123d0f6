#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "pending.h"
#include "rebalancing/slot_store.h"
#include "repair/hints.h"
#include "stage3-partitioning/api/store.h"
#include "store_protocol.h"
#include "versions.h"

namespace octet::store {

/// One node of the store, which holds the keys in its slots and coordinates requests for any key.
class StoreNode {
 public:
  using Protocol = store::Protocol;
  using View = store::View;

  explicit StoreNode(const Config& config)
      : config_(config), slots_(config.initial_map, config.retry_interval) {}

  void start(std::span<const Protocol::Record> recovered, Context& ctx);

  // Requests (coordinator.cc, coordinator_answers.cc).
  void on(const Get& get, Context& ctx);
  void on(const Put& put, Context& ctx);
  void on(const Delete& del, Context& ctx);
  void on(const RetryTimeout& timer, Context& ctx);
  void on(const ReadReplicaReply& reply, NodeId node, Context& ctx);
  void on(const WriteReplicaReply& reply, NodeId node, Context& ctx);
  void on(const RequestTimedOut& timer, Context& ctx);

  // Local replicas (copies.cc).
  void on(const ReadReplica& ask, NodeId coordinator, Context& ctx);
  void on(const WriteReplica& ask, NodeId coordinator, Context& ctx);

  // Map changes and slot migration (store_node.cc).
  void on(const NewMap& update, Context& ctx);
  void on(const NotServed& rejection, NodeId node, Context& ctx);
  void on(const slots::SlotStoreProtocol::Message& message, NodeId node, Context& ctx);
  void on(const slots::SlotStoreProtocol::Timer& timer, Context& ctx);

  View view() const;
  bool operator==(const StoreNode&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(slots_, hints_, incarnation_, pending_, actors_);
  }

 private:
  /// Identity under which this node writes one key, and what it remembers of its earlier writes.
  /// Losing this state is safe because we will continue as a new actor.
  struct ActorState {
    Actor actor = 0;
    Siblings own = {};
    bool operator==(const ActorState&) const = default;
  };

  /// Recipient of a ReadReplica or WriteReplica: the slot's owner or a fallback.
  struct Target {
    NodeId node;
    Slot slot{};
    bool fallback = false;
  };

  // coordinator.cc
  void begin_write(std::uint64_t number, const std::string& key, std::optional<std::string> value,
                   const std::string& encoded_context, Context& ctx);
  ActorState& actor_for(const std::string& key, Context& ctx);
  void begin(std::uint64_t number, Pending request, Context& ctx);
  void ask_replicas(std::uint64_t number, Context& ctx);

  // coordinator_answers.cc
  Pending* find(const RequestId& id);
  void finish(std::uint64_t number, const Output& response, Context& ctx);

  // targets.cc
  std::vector<Target> targets(const Pending& request) const;
  std::vector<NodeId> fallbacks(const Pending& request) const;
  std::vector<Slot> slots_of(const std::string& key) const;

  // copies.cc
  Siblings copy_of(Slot slot, const std::string& key) const;
  void merge_copy(Slot slot, const std::string& key, const Siblings& copy, Context& ctx);

  Config config_;
  slots::SlotStore slots_;  // data of this node's slots
  Hints hints_;
  std::uint64_t incarnation_ = 0;             // random, and different after every restart
  std::map<std::uint64_t, Pending> pending_;  // by request number
  std::map<std::string, ActorState> actors_;  // by key
};

}  // namespace octet::store
