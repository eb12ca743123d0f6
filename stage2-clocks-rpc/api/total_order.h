#pragma once

#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Total order multicast guarantees that all members deliver all multicasts in the same order
/// (Lamport 1978, "Ordering the Events Totally"). The network can delay, reorder and duplicate
/// messages but never loses them, and members don't crash.
namespace octet::total_order {

using operators::operator==, operators::operator<<;

/// Identical on every member.
struct Config {
  std::vector<NodeId> members;  // the whole group, including this node
  bool operator==(const Config&) const = default;
};

/// Request from the application to send `text` to all members, including this one.
struct Multicast {
  std::string text;  // arbitrary bytes, possibly empty
  bool operator==(const Multicast&) const = default;
};

/// Passes the next multicast in the total order to the application. Each member delivers each
/// multicast exactly once, including its own.
struct Delivered {
  NodeId from;  // the original sender
  std::string text;
  bool operator==(const Delivered&) const = default;
};

using Input = std::variant<Multicast>;
using Output = std::variant<Delivered>;

}  // namespace octet::total_order
