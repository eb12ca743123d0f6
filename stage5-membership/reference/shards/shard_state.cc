#include "shard_state.h"

#include <algorithm>
#include <utility>

namespace octet::shards {

Outbox ShardState::apply(const Request& request, const Map& map) {
  sessions_.handle(request);
  if (sessions_.has_ended(request.id)) return {};
  if (const auto known = sessions_.result_of(request.id))
    return {.replies = {{request.id, *known}}};
  if (coordinator_.is_running(request.id)) return {};

  Outbox outbox;
  const auto* single = std::get_if<kv::Operation>(&request.operation);
  if (single != nullptr && !participant_.is_requested(key_of(*single))) {
    outbox.replies.push_back({request.id, values_.execute(*single)});
  } else {
    // Single-key operations that have to wait for a lock also run as transactions.
    coordinator_.begin(request, Timestamp{++clock_, request.id}, map, outbox);
  }
  return cache_replies(std::move(outbox));
}

Outbox ShardState::apply(const CommitMessage& message) {
  clock_ = std::max(clock_, message.clock);

  Outbox outbox;
  coordinator_.apply(message, outbox);
  participant_.apply(message, values_, outbox);
  return cache_replies(std::move(outbox));
}

std::optional<Reply> ShardState::read(const Request& get) const {
  const std::string& key = key_of(std::get<kv::Operation>(get.operation));
  if (participant_.is_requested(key)) return std::nullopt;
  return Reply{get.id, kv::Result(kv::Value{values_.get(key)})};
}

Outbox ShardState::retransmissions() const {
  Outbox outbox;
  coordinator_.retransmit(outbox);
  participant_.wound_younger(outbox);
  return stamped(std::move(outbox));
}

Outbox ShardState::cache_replies(Outbox outbox) {
  for (const Reply& reply : outbox.replies) sessions_.remember(reply.id, reply.result);
  return stamped(std::move(outbox));
}

Outbox ShardState::stamped(Outbox outbox) const {
  for (CommitMessage& message : outbox.messages) message.clock = clock_;
  return outbox;
}

}  // namespace octet::shards
