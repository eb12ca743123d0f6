#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/node.h"

namespace octet::sim {

/// A message that a node has sent earlier in the run.
struct Sent {
  NodeId from;
  std::uint64_t id = 0;
  Bytes bytes = {};
  bool operator==(const Sent&) const = default;
};

namespace faults {

struct Crash {
  NodeId node;
  bool operator==(const Crash&) const = default;
};
struct CrashInHandler {
  NodeId node;
  std::int64_t effects = 0;  // of its next handler, which happen before the crash
  bool operator==(const CrashInHandler&) const = default;
};
/// In its next handler that writes after a message, an output or another write.
struct CrashBeforeWrite {
  NodeId node;
  bool operator==(const CrashBeforeWrite&) const = default;
};
struct Pause {
  NodeId node;
  bool operator==(const Pause&) const = default;
};
struct Partition {
  std::vector<NodeId> group;
  std::optional<std::vector<NodeId>> others = {};  // by default, all other nodes
  bool is_one_way = false;                         // the group still receives
  bool operator==(const Partition&) const = default;
};
struct ClockDrift {
  NodeId node;
  std::int64_t parts_per_million = 0;  // both clocks run fast, or slow if it is negative
  bool operator==(const ClockDrift&) const = default;
};
struct ClockJump {
  NodeId node;
  Duration by{};  // of the wall clock, which jumps back at the end
  bool operator==(const ClockJump&) const = default;
};
struct SlowDisk {
  NodeId node;
  Duration latency{};
  bool operator==(const SlowDisk&) const = default;
};
struct FaultyLinks {
  enum class Effect : std::uint8_t { lose, delay, duplicate };

  std::vector<NodeId> from;
  std::vector<NodeId> to;
  Effect effect = Effect::lose;
  Duration by{};  // the delay of a message or its copy; below 100 percent, the longest one
  std::uint32_t percent = 100;  // of the messages, or of their types
  bool is_by_type = false;
  bool operator==(const FaultyLinks&) const = default;
};
struct Replay {
  NodeId node;
  std::vector<Sent> messages;  // which the node receives again
  bool operator==(const Replay&) const = default;
};

/// The message that one of the next three faults hits.
struct Message {
  NodeId from;
  NodeId to;
  std::uint64_t key = 0;  // identifies it in every run (see Network)
  std::string name = {};  // describes it for people
  bool operator==(const Message&) const = default;
};
struct Loss {
  Message message;
  bool operator==(const Loss&) const = default;
};
struct Duplication {
  Message message;
  bool operator==(const Duplication&) const = default;
};
struct Delay {
  Message message;
  Duration by{};
  bool operator==(const Delay&) const = default;
};

using Any = std::variant<Crash, CrashInHandler, Pause, Partition, ClockDrift, ClockJump, SlowDisk,
                         CrashBeforeWrite, FaultyLinks, Replay, Loss, Duplication, Delay>;

}  // namespace faults

/// One fault with its end: a crash and the restart, a partition and its healing. Faults are plain
/// data, so that a run can be repeated with fewer of them.
struct Fault {
  faults::Any what;
  Duration at{};
  Duration until{};          // the fault never ends if this is not after `at`. Unused for messages
  std::uint64_t number = 0;  // identifies a fault of World::inject() in every run; otherwise 0

  template <class Kind>
  bool is() const {
    return std::holds_alternative<Kind>(what);
  }
  /// Null unless the fault hits a single message.
  const faults::Message* message() const;

  bool operator==(const Fault&) const = default;
};

using Plan = std::vector<Fault>;

/// "node 2 crashes at 1.5s and restarts at 3s".
std::string to_string(const Fault& fault);

/// How a clock runs: "100000 millionths fast", "500000 millionths slow".
std::string speed_text(std::int64_t parts_per_million);

}  // namespace octet::sim
