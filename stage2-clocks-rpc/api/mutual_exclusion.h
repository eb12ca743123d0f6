#pragma once

#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Distributed mutual exclusion (Lamport 1978), in which members agree on who holds a lock by
/// exchanging messages rather than using a lock server. The network can delay, reorder and
/// duplicate messages but never loses them, and members don't crash.
namespace octet::mutual_exclusion {

using operators::operator==, operators::operator<<;

/// Identical on every member.
struct Config {
  std::vector<NodeId> members;  // the whole group, including this node
  bool operator==(const Config&) const = default;
};

/// Requests the lock. The application will not make another request before releasing it.
struct Request {
  bool operator==(const Request&) const = default;
};

/// Grants the lock, placing the application inside the critical section until Release.
struct Entered {
  bool operator==(const Entered&) const = default;
};

/// Releases the lock after the application has left the critical section.
struct Release {
  bool operator==(const Release&) const = default;
};

using Input = std::variant<Request, Release>;
using Output = std::variant<Entered>;

}  // namespace octet::mutual_exclusion
