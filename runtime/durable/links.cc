#include "runtime/durable/links.h"

#include <algorithm>

namespace octet::durable {

Packet Links::send(NodeId to, const Bytes& content) {
  Peer& peer = peers_[to];
  peer.waiting.push_back(content);
  return {.number = ++peer.sent, .received = peer.received, .content = content};
}

bool Links::is_next(NodeId from, const Packet& packet) const {
  const auto peer = peers_.find(from);
  return packet.number == 1 + (peer == peers_.end() ? 0 : peer->second.received);
}

void Links::receive(NodeId from, const Packet& packet) {
  const bool is_new = is_next(from, packet);
  Peer& peer = peers_[from];
  if (is_new) ++peer.received;
  while (!peer.waiting.empty() && peer.sent - peer.waiting.size() < packet.received) {
    peer.waiting.pop_front();
  }
}

Packet Links::acknowledgement(NodeId to) const {
  const auto peer = peers_.find(to);
  return {.received = peer == peers_.end() ? 0 : peer->second.received};
}

std::vector<Links::Retransmission> Links::unacknowledged(std::size_t max) const {
  std::vector<Retransmission> all;
  for (const auto& [to, peer] : peers_) {
    const std::uint64_t before = peer.sent - peer.waiting.size();
    for (std::size_t i = 0; i < std::min(max, peer.waiting.size()); ++i) {
      all.push_back(
          {to, {.number = before + i + 1, .received = peer.received, .content = peer.waiting[i]}});
    }
  }
  return all;
}

bool Links::is_all_acknowledged() const {
  return std::ranges::all_of(peers_, [](const auto& each) { return each.second.waiting.empty(); });
}

}  // namespace octet::durable
