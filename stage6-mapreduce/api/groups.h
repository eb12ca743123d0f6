#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <variant>

#include "runtime/node.h"
#include "stage6-mapreduce/api/topics.h"

/// Part 6d: consumer groups, which share the partitions of a topic (Kreps et al. 2011, §3.2).
///
/// A group is a state machine, and its commands are records of a log. So another broker can
/// continue it at any time:
///
///     // Executes the next command. Returns what members must be told, in order.
///     std::vector<Event> apply(const Command& command);
///
/// OffsetTracker belongs to a consumer. It decides which records the consumer processes now, and
/// which position it can commit:
///
///     explicit OffsetTracker(Offset position);  // the first record that the consumer will receive
///     // The next record of the partition has arrived. Offsets rise, with or without gaps.
///     void received(Offset offset, const std::string& key);
///     // Returns a record that the consumer starts to process now, or nothing if there is none.
///     std::optional<Offset> next();
///     // The consumer has processed a record that next() returned.
///     void processed(Offset offset);
///     Offset position() const;
namespace octet::topics {

struct GroupConfig {
  std::uint32_t partitions = 1;  // of the topic, numbered from 0
  /// A member that is silent for this time loses its partitions (6d.11).
  Duration session_timeout = std::chrono::seconds(10);
};

/// The member owns no partition from now on, and waits for an Assigned. It may be new, or may have
/// been told to rejoin, or may have restarted.
struct Join {
  std::string member;
};
/// The member is alive, and works on the partitions that it got with this generation.
struct Heartbeat {
  std::string member;
  std::uint64_t generation = 0;
};
struct Leave {
  std::string member;
};
/// The member has processed all records of the partition that are below this position (6d.12).
struct Commit {
  std::string member;
  std::uint64_t generation = 0;
  std::uint32_t partition = 0;
  Offset position = 0;
};
/// Time passes, although no member says anything.
struct Tick {};

struct Command {
  Time now;  // never goes back
  std::variant<Join, Heartbeat, Leave, Commit, Tick> what;
};

/// The member owns these partitions from now on. It begins each of them at its committed position,
/// or at 0 if nobody has committed one.
struct Assigned {
  std::string member;
  std::uint64_t generation = 0;
  std::map<std::uint32_t, Offset> partitions;
  bool operator==(const Assigned&) const = default;
};
/// The member must stop its work, and join again. This is the answer to a Commit that does not
/// count, and to a Heartbeat of a member that has lost its partitions or has to give them up. A
/// group may tell members earlier, too.
struct Rejoin {
  std::string member;
  bool operator==(const Rejoin&) const = default;
};
/// The answer to a Commit that counts.
struct Committed {
  std::string member;
  std::uint32_t partition = 0;
  Offset position = 0;
  bool operator==(const Committed&) const = default;
};
using Event = std::variant<Assigned, Rejoin, Committed>;

}  // namespace octet::topics
