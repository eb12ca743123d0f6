#include "shard_state.h"

#include <algorithm>
#include <utility>

namespace octet::shards {

Said ShardState::apply(const Request& request, const Map& map) {
  sessions_.hear(request);
  if (sessions_.has_ended(request.id)) return {};
  if (const auto known = sessions_.result_of(request.id))
    return {.replies = {{request.id, *known}}};
  if (coordinator_.is_running(request.id)) return {};

  Said said;
  const auto* single = std::get_if<kv::Operation>(&request.operation);
  if (single != nullptr && !participant_.is_claimed(key_of(*single))) {
    said.replies.push_back({request.id, values_.execute(*single)});
  } else {
    // An operation that must wait for a lock becomes a transaction, too.
    coordinator_.begin(request, Age{++clock_, request.id}, map, said);
  }
  return remembered(std::move(said));
}

Said ShardState::apply(const BetweenShards& message) {
  clock_ = std::max(clock_, message.clock);
  Said said;
  coordinator_.apply(message, said);
  participant_.apply(message, values_, said);
  return remembered(std::move(said));
}

Said ShardState::unanswered() const {
  Said said;
  coordinator_.repeat(said);
  participant_.wound_younger(said);
  return stamped(std::move(said));
}

Said ShardState::remembered(Said said) {
  for (const Reply& reply : said.replies) sessions_.remember(reply.id, reply.result);
  return stamped(std::move(said));
}

Said ShardState::stamped(Said said) const {
  for (BetweenShards& message : said.messages) message.clock = clock_;
  return said;
}

}  // namespace octet::shards
