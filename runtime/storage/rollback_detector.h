#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "runtime/node.h"
#include "runtime/storage/log_position.h"

namespace octet {

/// Detects a node that has restarted with an older state of its own disk, such as a backup. That
/// disk is consistent in itself, but the node has forgotten what it acknowledged, and its peers
/// would never send those records again.
///
/// Each message carries the position of the sender's log, and servers remember the latest one for
/// as long as they run. When two nodes connect, both compare it with the position at the last
/// start.
class RollbackDetector {
 public:
  /// Identifies one start of a node's process, with 0 meaning unknown.
  using Run = std::uint64_t;

  struct Sighting {
    Run run = 0;
    LogPosition position = {};
  };

  /// What a node tells the peer to which it connects.
  struct Report {
    Run run = 0;
    std::optional<LogPosition> start = {};  // the sender's position when it started
    Sighting receiver = {};                 // the last that the sender has seen of the receiver
  };

  /// `start` is the position of this node's log. It is nullopt if the log is a fresh copy of a
  /// peer's, whose positions aren't comparable with ours. Gateways remember nothing about their
  /// peers, so that a gateway can't cause a server to stop.
  RollbackDetector(std::optional<LogPosition> start, bool is_gateway);

  Report report_for(NodeId peer) const;

  /// Returns false if the peer has lost records, and throws LostRecords if this node has.
  bool admit(NodeId peer, const Report& report);

  /// Notes the position that came with a message from `peer`.
  void observe(NodeId peer, const Sighting& sighting);

 private:
  Sighting latest_of(NodeId peer) const;

  Run run_ = 0;
  std::optional<LogPosition> start_;
  bool is_gateway_;
  std::map<NodeId, Sighting> latest_;
};

}  // namespace octet
