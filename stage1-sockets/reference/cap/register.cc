#include "register.h"

#include <algorithm>
#include <utility>

namespace octet::sockets {
namespace {

constexpr RequestId no_request = 0;

void answer(RequestId request, std::string value, RegisterEffects& effects) {
  effects.to_clients.emplace_back(request, Response{.available = true, .value = std::move(value)});
}

}  // namespace

Register::Register(RegisterConfig config) : config_(config) {}

void Register::read(RequestId request, RegisterEffects& effects) {
  if (is_majority_alone()) {
    answer(request, stored_.value, effects);
    return;
  }

  pending_[request] = {.phase = PendingRequest::Phase::read};
  effects.to_peer.push_back(Query{request});
}

void Register::write(RequestId request, std::string value, RegisterEffects& effects) {
  if (is_majority_alone()) {
    stored_ = {std::move(value), next_version()};
    answer(request, {}, effects);
    return;
  }

  pending_[request] = {.phase = PendingRequest::Phase::write_query,
                       .write = {std::move(value), {}}};
  effects.to_peer.push_back(Query{request});
}

void Register::receive(const PeerMessage& message, RegisterEffects& effects) {
  std::visit([&](const auto& known) { on(known, effects); }, message);
}

void Register::on(const Query& message, RegisterEffects& effects) {
  effects.to_peer.push_back(QueryReply{message.request, stored_});
}

void Register::on(const QueryReply& message, RegisterEffects& effects) {
  adopt_if_newer(message.stored);

  const auto found = pending_.find(message.request);
  if (found == pending_.end()) return;
  PendingRequest& pending = found->second;

  if (pending.phase == PendingRequest::Phase::read) {
    answer(message.request, stored_.value, effects);
    pending_.erase(found);
  } else if (pending.phase == PendingRequest::Phase::write_query) {
    // We can't store the value locally yet, because a reader could then observe a write that never
    // reaches a majority.
    pending.phase = PendingRequest::Phase::update_ack;
    pending.write.version = next_version();
    effects.to_peer.push_back(Update{message.request, pending.write});
  }
}

void Register::on(const Update& message, RegisterEffects& effects) {
  adopt_if_newer(message.stored);
  // We acknowledge even if our copy is newer, since the write can be treated as having taken effect
  // just before being overwritten.
  effects.to_peer.push_back(UpdateAck{message.request});
}

void Register::on(const UpdateAck& message, RegisterEffects& effects) {
  const auto found = pending_.find(message.request);
  if (found == pending_.end() || found->second.phase != PendingRequest::Phase::update_ack) return;

  adopt_if_newer(found->second.write);
  answer(message.request, {}, effects);
  pending_.erase(found);
}

void Register::on_peer_timeout(RequestId request, RegisterEffects& effects) {
  auto found = pending_.extract(request);
  if (found.empty()) return;

  if (config_.choice == Choice::consistency) {
    effects.to_clients.emplace_back(request, Response{.available = false});
    return;
  }

  PendingRequest& pending = found.mapped();
  if (pending.phase == PendingRequest::Phase::read) {
    answer(request, stored_.value, effects);
    return;
  }

  // If we already sent the Update, the write has to keep that version because the peer might have
  // stored it.
  if (pending.phase == PendingRequest::Phase::write_query) pending.write.version = next_version();
  adopt_if_newer(pending.write);
  answer(request, {}, effects);
}

void Register::exchange(RegisterEffects& effects) {
  effects.to_peer.push_back(Update{no_request, stored_});
}

bool Register::is_majority_alone() const {
  return config_.choice == Choice::consistency && config_.votes > config_.peer_votes;
}

void Register::adopt_if_newer(const Versioned& other) {
  if (other.version > stored_.version) stored_ = other;
}

Version Register::next_version() {
  // Pending and rejected writes aren't in stored_, so we also need to exceed last_counter_ to
  // prevent two writes from sharing a version.
  last_counter_ = std::max(last_counter_, stored_.version.counter) + 1;
  return {.counter = last_counter_, .writer = config_.id};
}

}  // namespace octet::sockets
