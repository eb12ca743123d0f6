#pragma once

#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Causal broadcast ensures, for example, that no member delivers a reply before the question
/// (Birman, Schiper and Stephenson 1991). The network can delay, reorder and duplicate messages but
/// never loses them, and members don't crash.
///
/// A broadcast *depends on* every broadcast that its sender had previously made or delivered.
namespace octet::causal {

using operators::operator==, operators::operator<<;

/// Identical on every member.
struct Config {
  std::vector<NodeId> members;  // the whole group, including this node
  bool operator==(const Config&) const = default;
};

/// Request from the application to send `text` to all members, including this one.
struct Broadcast {
  std::string text;  // arbitrary bytes, possibly empty
  bool operator==(const Broadcast&) const = default;
};

/// Passes a broadcast to the application, exactly once at each member. The sender delivers
/// immediately, whereas other members deliver as soon as the broadcast has arrived and all of its
/// dependencies have been delivered.
struct Delivered {
  NodeId from;  // the original sender
  std::string text;
  bool operator==(const Delivered&) const = default;
};

using Input = std::variant<Broadcast>;
using Output = std::variant<Delivered>;

}  // namespace octet::causal
