#pragma once

#include <map>

#include "messages.h"
#include "shard_state.h"

namespace octet::shards {

/// The state machine of a group: its shards, and their moves.
///
/// A shard is like a baton. Only the group that has it serves it, and only that group decides where
/// it goes next: to its owner in the latest map that the group knows. So each shard moves on its
/// own, and a group may skip maps.
class GroupState {
 public:
  GroupState(const Config& config, Group self);

  Envelopes apply(const Message& message);
  Envelopes retransmissions() const;
  const Map& map() const { return map_; }
  std::map<Shard, View::Held> held() const;

  bool operator==(const GroupState&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(map_, served_, leaving_, arrived_);
  }

 private:
  void on(const Request& request, Envelopes& out);
  void on(const CommitMessage& message, Envelopes& out);
  void on(const NewMap& update, Envelopes& out);
  void on(const Handover& handover, Envelopes& out);
  void on(const HandoverAck& received, Envelopes& out);
  void on(const Reply&, Envelopes&) {}     // for clients
  void on(const QueryMap&, Envelopes&) {}  // needs no log

  void route(const Outbox& outbox, Envelopes& out);
  void hand_over(Shard shard, Envelopes& out);
  const std::vector<NodeId>& servers_of(const Map& map, Shard shard) const;

  Config config_;
  Group self_;
  Map map_;
  std::map<Shard, ShardState> served_;
  std::map<Shard, Handover> leaving_;  // until the new owner has confirmed them
  std::map<Shard, Epoch> arrived_;     // the latest handover of each shard to this group
};

}  // namespace octet::shards
