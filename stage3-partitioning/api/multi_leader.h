#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 3d: multi-leader replication. Each leader accepts writes immediately, without consulting
/// the others, and then propagates them to its neighbors. Once every write has reached every
/// leader, they all show the same data (3d.1), as in Bayou (Terry et al. 1995).
///
/// Leaders can crash and restart with whatever they have persisted, and messages may be lost,
/// duplicated, delayed or reordered. You design the messages and records. Numbers in parentheses
/// refer to the rules of lesson 3d.
namespace octet::multi_leader {

using operators::operator==, operators::operator<<;

struct Config {
  /// Leaders that this one is linked to; messages to any other leader are lost. Links are
  /// bidirectional and connect all leaders in an arbitrary graph, such as a ring, a star or a mesh,
  /// of which each leader knows just its own neighbors.
  std::vector<NodeId> neighbors = {};
  /// If true, a leader shows a write only after it shows the write's dependencies: everything that
  /// was visible at the leader that accepted the write, at that moment (3d.4).
  bool causal = false;
  /// Neighbors compare their updates at least this often (3d.1). While there is nothing new, they
  /// send only a few small messages per interval (3d.6).
  Duration sync_interval = std::chrono::milliseconds(100);
  bool operator==(const Config&) const = default;
};

// Inputs: writes from this leader's clients. There are no outputs, since a write appears in the
// View immediately, although a crash can undo it until it is on disk (3d.5).

/// Sets the value of a key. If several leaders write the same key, they all pick the same winner
/// (3d.3).
struct Set {
  std::string key;
  std::string value;
  bool operator==(const Set&) const = default;
};
/// Adds to a counter, which is independent of any key with the same name. Each Add takes effect
/// exactly once at every leader (3d.2), and you can assume that sums don't overflow.
struct Add {
  std::string key;
  std::int64_t amount = 0;
  bool operator==(const Add&) const = default;
};

using Input = std::variant<Set, Add>;

/// What clients can read at this leader.
struct View {
  std::map<std::string, std::string> values;
  std::map<std::string, std::int64_t> counters;  // a missing counter is 0
  bool operator==(const View&) const = default;
};

}  // namespace octet::multi_leader
