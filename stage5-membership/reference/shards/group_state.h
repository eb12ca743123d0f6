#pragma once

#include <map>
#include <optional>

#include "messages.h"
#include "shard_state.h"

namespace octet::shards {

/// The state machine of a group: its shards, and their moves.
///
/// A shard is like a baton. Only the group that has it serves it, and only that group decides where
/// it goes next: to its owner in the latest map that the group knows. So each shard moves on its
/// own, and a group may skip maps. Chunks and their acknowledgements go through the logs, so a new
/// leader on either side continues a move where it was.
class GroupState {
 public:
  GroupState(const Config& config, Group self);

  Envelopes apply(const Message& message);
  std::optional<Message> read(const Request& get) const;
  Envelopes retransmissions() const;
  Message trimmed(Message message) const;
  const Map& map() const { return map_; }
  std::map<Shard, View::Held> held() const;

  bool operator==(const GroupState&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(map_, served_, leaving_, arriving_, arrived_);
  }

 private:
  struct Leaving {
    Map map;                         // names the new owner
    std::uint64_t keys = 0;          // for View::Held
    std::string content;             // an encoded ShardState, and the messages that it got since
    std::uint64_t state_size = 0;    // where these messages begin
    std::uint64_t acknowledged = 0;  // bytes of the content
    bool operator==(const Leaving&) const = default;
  };
  struct Arriving {
    Group from;
    std::string content;
    bool operator==(const Arriving&) const = default;
  };

  void on(const Request& request, Envelopes& out);
  void on(const CommitMessage& message, Envelopes& out);
  void on(const NewMap& update, Envelopes& out);
  void on(const Handover& handover, Envelopes& out);
  void on(const ChunkAck& ack, Envelopes& out);
  void on(const HandoverAck& received, Envelopes& out);
  void on(const Reply&, Envelopes&) {}     // for clients
  void on(const QueryMap&, Envelopes&) {}  // needs no log

  void route(const Outbox& outbox, Envelopes& out);
  void hand_over(Shard shard, Envelopes& out);
  bool is_copying(Shard shard) const { return served_.contains(shard) && leaving_.contains(shard); }
  void record(Shard shard, const Message& message);
  void maybe_stop_serving(Shard shard);
  Envelope next_chunk(Shard shard) const;
  bool collect(const Handover& handover, Envelopes& out);
  void forward(Shard shard, const Message& message, Envelopes& out) const;
  bool has_chunk(const Handover& handover) const;
  const std::vector<NodeId>& servers_of(const Map& map, Shard shard) const;

  Config config_;
  Group self_;
  Map map_;
  std::map<Shard, ShardState> served_;
  std::map<Shard, Leaving> leaving_;    // until the new owner has confirmed them
  std::map<Shard, Arriving> arriving_;  // the chunks so far
  std::map<Shard, Epoch> arrived_;      // the latest complete handover of each shard to this group
};

}  // namespace octet::shards
