#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>

#include "runtime/descriptor.h"
#include "runtime/node.h"
#include "runtime/storage/log_position.h"

namespace octet {

/// One start of a node's process.
struct NodeRun {
  std::uint64_t began = 0;  // the wall-clock time in nanoseconds, or 0 if unknown
  /// Where the log ended at that time, unless it doesn't continue the node's earlier logs.
  std::optional<LogPosition> start = {};

  bool operator==(const NodeRun&) const = default;
};

/// The furthest that we have seen a node's log go.
struct Sighting {
  NodeRun run = {};
  LogProgress progress = {};
  LogProgress heard_at = {};  // our own log, when we last got a message from the node

  bool operator==(const Sighting&) const = default;
};

/// A file with one Sighting for each node. A change survives the crash of the process immediately,
/// and a power failure after flush(). We don't flush every change, which would double the latency
/// of a commit. Each node has a checksummed slot within one sector, and invalid slots are ignored.
class Sightings {
 public:
  /// Ignores sightings that anyone but `observer` has made. Throws DiskError for a newer format.
  Sightings(std::filesystem::path path, NodeId observer);

  /// Returns an empty Sighting for an unknown node.
  Sighting of(NodeId node) const;
  const std::map<NodeId, Sighting>& all() const { return latest_; }

  /// These throw std::system_error. Only flush() may be called from another thread.
  void store(NodeId node, const Sighting& sighting);
  void start_over(NodeId observer);
  void flush() const;

 private:
  void write_slot(std::size_t slot, std::string bytes);
  void check(bool succeeded) const;

  std::filesystem::path path_;
  NodeId observer_;
  Descriptor file_;
  std::map<NodeId, Sighting> latest_;
  std::map<NodeId, std::size_t> slots_;
  std::size_t next_slot_ = 1;  // the header has the first
};

}  // namespace octet
