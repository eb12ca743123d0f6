#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 5b: SWIM, a membership protocol that scales to thousands of nodes with only a few messages
/// per node (Das, Gupta and Motivala 2002). Numbers in parentheses refer to the rules of lesson 5b.
/// You design the messages and records yourself.
namespace octet::membership {

using operators::operator==, operators::operator<<;

struct SwimConfig {
  /// Members that a new node contacts in order to join, possibly including the node itself (5b.7).
  std::vector<NodeId> seeds = {};
  /// Length of a protocol period, in which each member probes one peer (5b.1).
  Duration protocol_period = std::chrono::seconds(1);
  /// How long to wait for an ack before probing indirectly through `relays` other members (5b.2).
  Duration ping_timeout = std::chrono::milliseconds(200);
  std::size_t relays = 3;
  /// Number of periods that a suspected member has to refute the suspicion (5b.3).
  std::uint32_t suspicion_periods = 5;
  /// Enables Lifeguard (challenge 5g), in which a node that might itself be slow uses longer
  /// timeouts.
  bool lifeguard = false;
  bool operator==(const SwimConfig&) const = default;
};

enum class Status : std::uint8_t {
  alive,
  suspect,  // did not respond to a probe
  failed,   // did not refute the suspicion in time
  left,     // left voluntarily
};

/// Input that tells this node to leave the group (5b.9).
struct Leave {};
using SwimInput = std::variant<Leave>;

/// Output reporting that this node has discovered another member or changed that member's status. A
/// new incarnation number alone is not reported (5b.10).
struct Changed {
  NodeId node;
  Status status = Status::alive;
  bool operator==(const Changed&) const = default;
};
using SwimOutput = std::variant<Changed>;

/// One member's entry in a node's membership list.
struct MemberState {
  Status status = Status::alive;
  /// Orders the updates about a member, and is incremented only by that member (5b.4).
  std::uint64_t incarnation = 0;
  bool operator==(const MemberState&) const = default;
};

struct SwimView {
  /// All known members, including this node. Members that have failed or left may be omitted.
  std::map<NodeId, MemberState> members;
};

}  // namespace octet::membership
