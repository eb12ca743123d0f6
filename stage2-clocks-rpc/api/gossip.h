#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Gossip protocols (Demers et al. 1987) spread an update by sending it to randomly chosen members,
/// without knowing who has already received it. The network can lose up to a fifth of the messages,
/// and can also duplicate, delay and reorder them. Although processes don't crash here, some can be
/// isolated for a long time.

/// Rumor spreading propagates updates quickly and stops after a bounded number of rounds.
namespace octet::gossip::rumor {

using operators::operator==, operators::operator<<;

struct Config {
  std::vector<NodeId> members;  // the whole group, including this process
  std::size_t fanout = 2;       // number of peers contacted per round
  Duration round_interval{};    // time between a process's rounds
  bool operator==(const Config&) const = default;
};

/// Starts a rumor at this process. Equal strings count as the same rumor.
struct Broadcast {
  std::string rumor;  // arbitrary bytes, possibly empty
  bool operator==(const Broadcast&) const = default;
};

/// Passes a rumor to the application, exactly once at each process including the originator.
struct Delivered {
  std::string rumor;
  bool operator==(const Delivered&) const = default;
};

using Input = std::variant<Broadcast>;
using Output = std::variant<Delivered>;

}  // namespace octet::gossip::rumor

/// In anti-entropy, pairs of processes periodically reconcile all of their data. Although slower
/// than rumor spreading, it never stops and will eventually update every reachable process.
namespace octet::gossip::anti_entropy {

using operators::operator==, operators::operator<<;

struct Config {
  std::vector<NodeId> members;  // the whole group, including this process
  Duration interval{};          // how often each process starts an exchange with a peer
  bool operator==(const Config&) const = default;
};

/// Sets `key` to `value`, superseding every value of the key that this process has seen. When
/// writes are concurrent, all processes have to pick the same winner.
struct Put {
  std::string key;
  std::string value;
  bool operator==(const Put&) const = default;
};

using Input = std::variant<Put>;

/// The current value of every key, as returned by view().
struct Contents {
  std::map<std::string, std::string> values;
  bool operator==(const Contents&) const = default;
};

}  // namespace octet::gossip::anti_entropy
