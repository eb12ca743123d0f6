#pragma once

#include <chrono>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 7d: nodes that replicate a set by sending each other only the changes (Almeida, Shoker
/// and Baquero 2018). The numbers in brackets are the rules of lesson 7d. Students choose the
/// contents of messages and records.
namespace octet::deltas {

using operators::operator==, operators::operator<<;

struct Config {
  /// Nodes that this node sends to directly, and through which it reaches the rest (7d.2).
  std::vector<NodeId> neighbors = {};
  /// How often a node sends its changes to its neighbors.
  Duration interval = std::chrono::milliseconds(100);
  bool operator==(const Config&) const = default;
};

/// Add and Remove are the application's updates to the local replica.
struct Add {
  std::string element;
  bool operator==(const Add&) const = default;
};
struct Remove {
  std::string element;
  bool operator==(const Remove&) const = default;
};
using Input = std::variant<Add, Remove>;

struct View {
  std::set<std::string> elements;
};

}  // namespace octet::deltas
