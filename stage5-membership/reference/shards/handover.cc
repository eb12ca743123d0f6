#include "group_state.h"
#include "runtime/codec/bytes.h"

/// How a shard moves: first the old owner's side, then that of the new owner.
///
/// The old owner copies a large shard while it still serves it (pre-copy). It records the messages
/// that the shard gets meanwhile, and the new owner replays them. So calls wait only for the last
/// chunks.
namespace octet::shards {
namespace {

/// The old owner has already sent whatever follows from the messages.
ShardState replay(std::string_view content, const Map& map) {
  codec::Reader read(content);
  ShardState state;
  read(state);
  while (read.left() > 0) {
    Message message;
    read(message);
    if (const auto* request = std::get_if<Request>(&message)) state.apply(*request, map);
    if (const auto* step = std::get_if<CommitMessage>(&message)) state.apply(*step);
  }
  return state;
}

}  // namespace

/// From here on the shard goes to the new owner, whatever later maps say: it may have arrived.
void GroupState::hand_over(Shard shard, Envelopes& out) {
  if (is_copying(shard)) return;
  const ShardState& state = served_.at(shard);
  Leaving& leaving = leaving_[shard] = {map_, state.keys(), encode(state)};
  leaving.state_size = leaving.content.size();
  maybe_stop_serving(shard);
  out.push_back(next_chunk(shard));
}

void GroupState::record(Shard shard, const Message& message) {
  leaving_.at(shard).content += encode(message);
}

/// The recorded messages need a limit, because the new owner may be slow or down.
void GroupState::maybe_stop_serving(Shard shard) {
  if (!is_copying(shard)) return;
  const Leaving& leaving = leaving_.at(shard);
  const bool is_far_from_done = leaving.acknowledged + config_.raft.max_bytes < leaving.state_size;
  if (is_far_from_done && leaving.content.size() < leaving.state_size * 3 / 2) return;
  served_.erase(shard);
}

Envelope GroupState::next_chunk(Shard shard) const {
  const Leaving& leaving = leaving_.at(shard);
  return {servers_of(leaving.map, shard),
          Handover{.shard = shard,
                   .from = self_,
                   .map = leaving.map,
                   .size = is_copying(shard) ? std::nullopt : std::optional(leaving.content.size()),
                   .offset = leaving.acknowledged,
                   .chunk = leaving.content.substr(leaving.acknowledged, config_.raft.max_bytes)}};
}

void GroupState::on(const ChunkAck& ack, Envelopes& out) {
  if (!leaving_.contains(ack.shard)) return;
  Leaving& leaving = leaving_.at(ack.shard);
  if (ack.epoch != leaving.map.epoch || ack.received <= leaving.acknowledged) return;
  leaving.acknowledged = ack.received;
  maybe_stop_serving(ack.shard);
  out.push_back(next_chunk(ack.shard));
}

void GroupState::on(const HandoverAck& received, Envelopes&) {
  const auto old = leaving_.find(received.shard);
  if (old != leaving_.end() && old->second.map.epoch == received.epoch) leaving_.erase(old);
}

/// Confirms a repeated handover, too: the first confirmation may have been lost.
void GroupState::on(const Handover& handover, Envelopes& out) {
  const Epoch epoch = handover.map.epoch;
  if (epoch > arrived_[handover.shard] && !collect(handover, out)) return;
  out.push_back({config_.groups.at(handover.from), HandoverAck{handover.shard, epoch}});
  if (epoch <= arrived_[handover.shard]) return;
  arrived_[handover.shard] = epoch;
  served_[handover.shard] = replay(arriving_.at(handover.shard).content, map_);
  arriving_.erase(handover.shard);
  leaving_.erase(handover.shard);  // if it comes back, it has arrived where this group sent it
  // With an older map, this group would send the shard back. With a later one, it may send it on.
  on(NewMap{handover.map}, out);
}

/// Adds the chunk, and asks for the next one unless the shard is complete. A shard moves on only
/// when it is complete, so all chunks that get here belong to the same handover.
bool GroupState::collect(const Handover& handover, Envelopes& out) {
  auto& [from, content] = arriving_[handover.shard];
  from = handover.from;
  if (handover.offset == content.size()) content += handover.chunk;
  if (content.size() == handover.size) return true;
  out.push_back(
      {config_.groups.at(from), ChunkAck{handover.shard, handover.map.epoch, content.size()}});
  return false;
}

/// Senders with the new map come here while the old owner still serves the shard.
void GroupState::forward(Shard shard, const Message& message, Envelopes& out) const {
  out.push_back({config_.groups.at(arriving_.at(shard).from), message});
}

/// A repeated chunk needs another answer, but its bytes need not be written again.
Message GroupState::trimmed(Message message) const {
  auto* handover = std::get_if<Handover>(&message);
  if (handover != nullptr && has_chunk(*handover)) handover->chunk.clear();
  return message;
}

bool GroupState::has_chunk(const Handover& handover) const {
  const Shard shard = handover.shard;
  if (arrived_.contains(shard) && handover.map.epoch <= arrived_.at(shard)) return true;
  return arriving_.contains(shard) && handover.offset < arriving_.at(shard).content.size();
}

}  // namespace octet::shards
