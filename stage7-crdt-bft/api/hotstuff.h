#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "runtime/keys/keys.h"
#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 7g: replicas that agree on a chain of blocks although some of them are Byzantine (Yin et
/// al. 2019). The numbers in brackets are the rules of lesson 7g. Students choose the contents
/// of messages and records.
namespace octet::hotstuff {

using operators::operator==, operators::operator<<;

struct Config {
  /// All 3f + 1 replicas, of which up to f can be Byzantine, in the same order on every node.
  std::vector<NodeId> replicas = {};
  /// This replica's private key and every replica's public key.
  Keys keys = {};
  /// How long a replica waits for a new certificate before requesting a new leader. If that does
  /// not help, the timeout grows, up to `max_view_timeout` (7g.4).
  Duration view_timeout = std::chrono::milliseconds(100);
  Duration max_view_timeout = std::chrono::milliseconds(1600);
  bool operator==(const Config&) const = default;
};

/// Submits a command to be committed. No two submitted commands are equal.
struct Submit {
  std::string command;
  bool operator==(const Submit&) const = default;
};
using Input = std::variant<Submit>;

/// Reports that a command is committed and will never be undone (7g.1).
struct Committed {
  /// Position in the sequence of all committed commands, starting at 1.
  std::uint64_t height = 0;
  std::string command;
  bool operator==(const Committed&) const = default;
};
using Output = std::variant<Committed>;

struct View {
  /// Current view number, which never decreases except across a restart.
  std::uint64_t view = 0;
  /// Replica that is allowed to propose a block in this view.
  NodeId leader = {};
};

}  // namespace octet::hotstuff
