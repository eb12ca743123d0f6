#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <vector>

#include "runtime/codec/bytes.h"

namespace octet::durable {

/// What crosses a link: a message of the inner node with its number on this link, from 1, or only
/// an acknowledgement.
struct Packet {
  std::uint64_t number = 0;    // 0: there is no message
  std::uint64_t received = 0;  // acknowledges all messages of the receiver up to this one
  Bytes content = {};
};

/// The links of a node: the messages that are not acknowledged yet, and how many have arrived.
class Links {
 public:
  /// Returns the packet for a new message.
  Packet send(NodeId to, const Bytes& content);

  /// Whether the packet has the next message of this link. A duplicate is not, and neither is a
  /// message that has overtaken another; it will be sent again.
  bool is_next(NodeId from, const Packet& packet) const;

  /// Notes the acknowledgement in the packet, and its message if that is the next one.
  void receive(NodeId from, const Packet& packet);

  /// Returns a packet that acknowledges all messages received from this node.
  Packet acknowledgement(NodeId to) const;

  struct Retransmission {
    NodeId to;
    Packet packet;
  };
  /// The messages to send again, at most `max` for each node.
  std::vector<Retransmission> unacknowledged(std::size_t max) const;
  bool is_all_acknowledged() const;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(peers_);
  }

 private:
  struct Peer {
    std::uint64_t sent = 0;
    std::uint64_t received = 0;
    std::deque<Bytes> waiting = {};  // not acknowledged; the last one has the number `sent`
  };

  std::map<NodeId, Peer> peers_;
};

}  // namespace octet::durable
