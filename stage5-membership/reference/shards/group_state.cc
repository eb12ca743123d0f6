#include "group_state.h"

#include "runtime/codec/bytes.h"

namespace octet::shards {

GroupState::GroupState(const Config& config, Group self)
    : config_(config), self_(self), map_(config.initial_map) {
  for (std::uint32_t number = 0; number < map_.owners.size(); ++number) {
    if (map_.owners[number] == self_) served_.emplace(Shard{number}, Shard{number});
  }
}

Envelopes GroupState::apply(const Message& message) {
  Envelopes out;
  std::visit([&](const auto& content) { on(content, out); }, message);
  return out;
}

Envelopes GroupState::retransmissions() const {
  Envelopes out = {{config_.controllers, QueryMap{map_.epoch}}};
  for (const auto& [shard, handover] : leaving_) {
    out.push_back({servers_of(handover.map, shard), handover});
  }
  for (const auto& [shard, state] : served_) {
    for (const CommitMessage& message : state.retransmissions().messages) {
      out.push_back({servers_of(map_, message.to), message});
    }
  }
  return out;
}

std::map<Shard, View::Held> GroupState::held() const {
  std::map<Shard, View::Held> held;
  for (const auto& [shard, handover] : leaving_) held[shard] = {false, handover.keys};
  for (const auto& [shard, state] : served_) held[shard] = {true, state.keys()};
  return held;
}

/// The shard may have left since the leader took the request, so only now can the group decide.
void GroupState::on(const Request& request, Envelopes& out) {
  const auto home = served_.find(home_of(map_, request.operation));
  if (home == served_.end()) return out.push_back({{request.id.client}, NewMap{map_}});
  route(home->second.apply(request, map_), out);
}

/// If the shard is not here, its sender repeats the message, in time with a later map.
void GroupState::on(const CommitMessage& message, Envelopes& out) {
  const auto receiver = served_.find(message.to);
  if (receiver != served_.end()) route(receiver->second.apply(message), out);
}

void GroupState::on(const NewMap& update, Envelopes& out) {
  if (update.map.epoch > map_.epoch) map_ = update.map;
  for (auto next = served_.begin(); next != served_.end();) {
    const Shard shard = (next++)->first;
    if (slots::owner_of(map_, shard) != self_) hand_over(shard, out);
  }
}

/// Confirms a repeated handover, too: the first confirmation may have been lost.
void GroupState::on(const Handover& handover, Envelopes& out) {
  const Epoch epoch = handover.map.epoch;
  out.push_back({config_.groups.at(handover.from), HandoverAck{handover.shard, epoch}});
  if (epoch <= arrived_[handover.shard]) return;
  arrived_[handover.shard] = epoch;
  decode(handover.content, served_[handover.shard]);
  leaving_.erase(handover.shard);  // if it comes back, it has arrived where this group sent it
  // With an older map, this group would send the shard back. With a later one, it may send it on.
  on(NewMap{handover.map}, out);
}

void GroupState::on(const HandoverAck& received, Envelopes&) {
  const auto old = leaving_.find(received.shard);
  if (old != leaving_.end() && old->second.map.epoch == received.epoch) leaving_.erase(old);
}

/// Shards of the same group hear each other at once, in the same log entry.
void GroupState::route(const Outbox& outbox, Envelopes& out) {
  for (const Reply& reply : outbox.replies) out.push_back({{reply.id.client}, reply});
  for (const CommitMessage& message : outbox.messages) {
    if (served_.contains(message.to)) {
      on(message, out);
    } else {
      out.push_back({servers_of(map_, message.to), message});
    }
  }
}

/// From here on the shard belongs to the new owner, whatever later maps say: it may have arrived.
void GroupState::hand_over(Shard shard, Envelopes& out) {
  const ShardState& state = served_.at(shard);
  leaving_[shard] = {shard, self_, map_, state.keys(), encode(state)};
  served_.erase(shard);
  out.push_back({servers_of(map_, shard), leaving_.at(shard)});
}

const std::vector<NodeId>& GroupState::servers_of(const Map& map, Shard shard) const {
  return config_.groups.at(slots::owner_of(map, shard));
}

}  // namespace octet::shards
