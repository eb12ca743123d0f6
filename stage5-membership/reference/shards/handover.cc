#include "group_state.h"
#include "runtime/codec/bytes.h"

/// Shard handover, with the old owner's side first and the new owner's side below.
///
/// The old owner continues serving a large shard while copying it (pre-copy), and records the
/// messages that arrive in the meantime for the new owner to replay. As a result, the shard is
/// unavailable only during the last chunks.
namespace octet::shards {
namespace {

/// Decodes a shard and replays the recorded messages, whose outputs the old owner has already sent.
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

/// Starts a handover, which later maps can't cancel because the shard might already have arrived.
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

/// Stops serving the shard once only one chunk of its state is left to copy, or once the recorded
/// messages reach half the state's size. The second condition keeps the recording from growing
/// forever if the new owner is slow or down.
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

/// We also acknowledge duplicates of a completed handover, in case the first HandoverAck was lost.
void GroupState::on(const Handover& handover, Envelopes& out) {
  const Epoch epoch = handover.map.epoch;
  if (epoch > arrived_[handover.shard] && !collect(handover, out)) return;

  out.push_back({config_.groups.at(handover.from), HandoverAck{handover.shard, epoch}});
  if (epoch <= arrived_[handover.shard]) return;

  arrived_[handover.shard] = epoch;
  served_[handover.shard] = replay(arriving_.at(handover.shard).content, map_);
  arriving_.erase(handover.shard);
  leaving_.erase(handover.shard);  // a returning shard proves that our own handover completed

  // Adopt the sender's map, since an older one would make us send the shard back. If our map is
  // newer, this might pass the shard on to yet another group.
  on(NewMap{handover.map}, out);
}

/// Appends the chunk and returns true if the shard is complete, or else requests the next chunk.
/// Chunks from different handovers can't mix, because a shard has to arrive fully before moving on.
bool GroupState::collect(const Handover& handover, Envelopes& out) {
  auto& [from, content] = arriving_[handover.shard];
  from = handover.from;
  if (handover.offset == content.size()) content += handover.chunk;
  if (content.size() == handover.size) return true;
  out.push_back(
      {config_.groups.at(from), ChunkAck{handover.shard, handover.map.epoch, content.size()}});
  return false;
}

/// Relays a message to the old owner, which can still be serving the shard while copying it to us.
/// Such messages come from senders that already know the new map.
void GroupState::forward(Shard shard, const Message& message, Envelopes& out) const {
  out.push_back({config_.groups.at(arriving_.at(shard).from), message});
}

/// Strips the payload from a duplicate chunk, which we need to acknowledge but not store twice.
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
