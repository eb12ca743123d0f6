#include "group_state.h"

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
  for (const auto& [shard, handover] : leaving_) maybe_stop_serving(shard);
  return out;
}

Envelopes GroupState::retransmissions() const {
  Envelopes out = {{config_.controllers, QueryMap{map_.epoch}}};
  for (const auto& [shard, handover] : leaving_) out.push_back(next_chunk(shard));
  for (const auto& [shard, state] : served_) {
    for (const CommitMessage& message : state.retransmissions().messages) {
      out.push_back({servers_of(map_, message.to), message});
    }
  }
  return out;
}

std::optional<Message> GroupState::read(const Request& get) const {
  const Shard shard = home_of(map_, get.operation);
  if (arriving_.contains(shard)) return std::nullopt;  // the old owner may still serve it
  if (!served_.contains(shard)) return NewMap{map_};
  return served_.at(shard).read(get);
}

std::map<Shard, View::Held> GroupState::held() const {
  std::map<Shard, View::Held> held;
  for (const auto& [shard, handover] : leaving_) held[shard] = {false, handover.keys};
  for (const auto& [shard, state] : served_) held[shard] = {true, state.keys()};
  return held;
}

/// We check ownership at apply time, because the shard might have moved since the proposal.
void GroupState::on(const Request& request, Envelopes& out) {
  const Shard shard = home_of(map_, request.operation);
  if (arriving_.contains(shard)) {
    forward(shard, request, out);
    return;
  }

  if (is_copying(shard)) record(shard, request);
  const auto home = served_.find(shard);
  if (home == served_.end()) {
    out.push_back({{request.id.client}, NewMap{map_}});
    return;
  }
  route(home->second.apply(request, map_), out);
}

/// We drop a message for a shard that we don't hold, because the sender will retransmit it and
/// eventually use a newer map.
void GroupState::on(const CommitMessage& message, Envelopes& out) {
  if (arriving_.contains(message.to)) {
    forward(message.to, message, out);
    return;
  }
  if (is_copying(message.to)) record(message.to, message);
  const auto receiver = served_.find(message.to);
  if (receiver != served_.end()) route(receiver->second.apply(message), out);
}

void GroupState::on(const NewMap& update, Envelopes& out) {
  if (update.map.epoch > map_.epoch) map_ = update.map;
  for (auto next = served_.begin(); next != served_.end();) {
    const Shard shard = (next++)->first;  // advance first, since hand_over() may erase the entry
    if (slots::owner_of(map_, shard) != self_) hand_over(shard, out);
  }
}

/// Sends a shard's outbox. Messages for local shards are applied within the same log entry.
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

const std::vector<NodeId>& GroupState::servers_of(const Map& map, Shard shard) const {
  return config_.groups.at(slots::owner_of(map, shard));
}

}  // namespace octet::shards
