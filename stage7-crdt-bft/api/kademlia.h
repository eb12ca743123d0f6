#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 7h: a hash table distributed over thousands of nodes, with no central server (Kademlia:
/// Maymounkov and Mazières 2002). The numbers in brackets are the rules of lesson 7h. Students
/// choose the contents of messages.
namespace octet::kademlia {

using operators::operator==, operators::operator<<;

/// Keys and node ids share one space, in which the distance between two points is their XOR
/// interpreted as an integer (7h.1).
using Key = NodeId;

struct Config {
  /// Nodes used to join the network, possibly including this node itself (7h.2).
  std::vector<NodeId> seeds = {};
  /// Both the capacity of a bucket (7h.3) and the number of nodes that store each value (7h.6).
  std::size_t k = 20;
  /// How many nodes a lookup queries in parallel.
  std::size_t alpha = 3;
  /// How long to wait for a reply before suspecting that a node is dead (7h.5).
  Duration reply_timeout = std::chrono::seconds(1);
  /// At least this often, each node looks for new contacts and checks whether other nodes are now
  /// closer to the keys that it stores (7h.2, 7h.7).
  Duration refresh_interval = std::chrono::hours(1);
  /// How long a value lives after being stored (7h.8).
  Duration expiry = std::chrono::hours(24);
  bool operator==(const Config&) const = default;
};

/// Looks up the `k` nodes closest to `key`. Application calls are numbered from 1 at each node.
struct Find {
  std::uint64_t number = 0;
  Key key = 0;
  bool operator==(const Find&) const = default;
};
/// Stores a value, replacing any earlier value for the key (7h.9).
struct Store {
  std::uint64_t number = 0;
  Key key = 0;
  std::string value;
  bool operator==(const Store&) const = default;
};
/// Looks up the value stored under a key.
struct Get {
  std::uint64_t number = 0;
  Key key = 0;
  bool operator==(const Get&) const = default;
};
using Input = std::variant<Find, Store, Get>;

/// Result of the Find with the same `number`.
struct Found {
  std::uint64_t number = 0;
  std::vector<NodeId> nodes;  // closest first, excluding the node that performed the lookup
  bool operator==(const Found&) const = default;
};
/// Acknowledges a Store, after which a Get can find the value.
struct Stored {
  std::uint64_t number = 0;
  bool operator==(const Stored&) const = default;
};
/// Result of the Get with the same `number`.
struct GetResult {
  std::uint64_t number = 0;
  std::optional<std::string> value;  // nullopt if the key has no value
  bool operator==(const GetResult&) const = default;
};
using Output = std::variant<Found, Stored, GetResult>;

struct View {
  /// Buckets in any order, each listing the least recently seen contact first (7h.3).
  std::vector<std::vector<NodeId>> buckets;
};

}  // namespace octet::kademlia
