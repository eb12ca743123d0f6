#include "group_state.h"

#include "runtime/erase/bytes.h"

namespace octet::shards {

GroupState::GroupState(const Config& config, Group self)
    : config_(config), self_(self), map_(config.founding) {
  for (std::uint32_t number = 0; number < map_.owners.size(); ++number) {
    if (map_.owners[number] == self_) served_.emplace(Shard{number}, Shard{number});
  }
}

Letters GroupState::apply(const Message& message) {
  Letters out;
  std::visit([&](const auto& content) { on(content, out); }, message);
  return out;
}

Letters GroupState::unanswered() const {
  Letters out = {{config_.operators, AskMap{map_.epoch}}};
  for (const auto& [shard, handover] : leaving_) {
    out.push_back({servers_of(handover.map, shard), handover});
  }
  for (const auto& [shard, state] : served_) {
    for (const BetweenShards& message : state.unanswered().messages) {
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
void GroupState::on(const Request& request, Letters& out) {
  const auto home = served_.find(home_of(map_, request.operation));
  if (home == served_.end()) return out.push_back({{request.id.client}, NewMap{map_}});
  pass_on(home->second.apply(request, map_), out);
}

/// If the shard is not here, its sender repeats the message, in time with a later map.
void GroupState::on(const BetweenShards& message, Letters& out) {
  const auto receiver = served_.find(message.to);
  if (receiver != served_.end()) pass_on(receiver->second.apply(message), out);
}

void GroupState::on(const NewMap& news, Letters& out) {
  if (news.map.epoch > map_.epoch) map_ = news.map;
  for (auto next = served_.begin(); next != served_.end();) {
    const Shard shard = (next++)->first;
    if (slots::owner_of(map_, shard) != self_) hand_over(shard, out);
  }
}

/// Confirms a repeated handover, too: the first confirmation may have been lost.
void GroupState::on(const Handover& handover, Letters& out) {
  const Epoch epoch = handover.map.epoch;
  out.push_back({config_.groups.at(handover.from), Received{handover.shard, epoch}});
  if (epoch <= arrived_[handover.shard]) return;
  arrived_[handover.shard] = epoch;
  decode(handover.content, served_[handover.shard]);
  leaving_.erase(handover.shard);  // if it comes back, it has arrived where this group sent it
  // With an older map, this group would send the shard back. With a later one, it may send it on.
  on(NewMap{handover.map}, out);
}

void GroupState::on(const Received& received, Letters&) {
  const auto old = leaving_.find(received.shard);
  if (old != leaving_.end() && old->second.map.epoch == received.epoch) leaving_.erase(old);
}

/// Shards of the same group hear each other at once, in the same log entry.
void GroupState::pass_on(const Said& said, Letters& out) {
  for (const Reply& reply : said.replies) out.push_back({{reply.id.client}, reply});
  for (const BetweenShards& message : said.messages) {
    if (served_.contains(message.to)) {
      on(message, out);
    } else {
      out.push_back({servers_of(map_, message.to), message});
    }
  }
}

/// From here on the shard belongs to the new owner, whatever later maps say: it may have arrived.
void GroupState::hand_over(Shard shard, Letters& out) {
  const ShardState& state = served_.at(shard);
  leaving_[shard] = {shard, self_, map_, state.keys(), encode(state)};
  served_.erase(shard);
  out.push_back({servers_of(map_, shard), leaving_.at(shard)});
}

const std::vector<NodeId>& GroupState::servers_of(const Map& map, Shard shard) const {
  return config_.groups.at(slots::owner_of(map, shard));
}

}  // namespace octet::shards
