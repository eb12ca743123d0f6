#pragma once

#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Leader election, in which the live processes agree on the one with the highest ID (Garcia-Molina
/// 1982; Chang and Roberts 1979).
///
/// You can assume that a message between two live processes arrives exactly once, in less than
/// `max_delay`, and that handlers run instantaneously. Processes can crash at any step and restart
/// with no state. If a process doesn't respond within two delays, it was therefore down when the
/// query arrived, although it might have restarted since.
///
/// Within 40 * members * max_delay of the last Elect, crash or restart during an election, all live
/// processes must have reported the same leader to their applications. No process ever reports a
/// leader with a lower ID than its own.
namespace octet::election {

using operators::operator==, operators::operator<<;

struct Config {
  /// All processes, not necessarily sorted. Ring uses this list as the ring order, wrapping around
  /// from the last process to the first.
  std::vector<NodeId> members;
  Duration max_delay{};  // strict upper bound on message latency
  bool operator==(const Config&) const = default;
};

/// Request from the application to hold an election because the leader is unresponsive. Several
/// processes can receive an Elect concurrently, even during an election.
struct Elect {
  bool operator==(const Elect&) const = default;
};

/// Reports the new leader to the application at every process, including the leader itself.
struct Elected {
  NodeId leader;
  bool operator==(const Elected&) const = default;
};

using Input = std::variant<Elect>;
using Output = std::variant<Elected>;

namespace bully {
using operators::operator==, operators::operator<<;
}
namespace ring {
using operators::operator==, operators::operator<<;
}

}  // namespace octet::election
