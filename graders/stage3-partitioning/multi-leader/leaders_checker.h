#pragma once

#include <map>
#include <string>
#include <vector>

#include "graders/stage3-partitioning/multi-leader/leaders_writes.h"
#include "runtime/sim/world.h"
#include "runtime/violation.h"

namespace octet::multi_leader::grader {

/// Inspects every leader's view after each event, failing the run if a leader invents a value,
/// loses a write, or (in causal mode) exposes a write before its dependencies.
class InvariantChecker {
 public:
  /// The leaders must be in the world already.
  InvariantChecker(sim::World& world, const std::vector<NodeId>& leaders, const Config& config);
  InvariantChecker(const InvariantChecker&) = delete;
  InvariantChecker& operator=(const InvariantChecker&) = delete;

  /// Runs the checks immediately instead of waiting for the next event.
  void check_now();

  Writes& writes() { return writes_; }
  const Writes& writes() const { return writes_; }

  /// Returns the writes that this leader has exposed since its last restart.
  const Writes::Numbers& shown(NodeId id) const { return leaders_.at(id).shown; }

  /// Returns the writes that a crash is no longer allowed to lose, because they reached a second
  /// leader or their origin has had time to persist them.
  const Writes::Numbers& must_survive() const { return must_survive_; }

 private:
  struct Leader {
    std::uint64_t incarnation = 0;
    std::uint64_t handled = 0;
    View view = {};
    Writes::Numbers shown = {};  // since its last restart
    /// Arrival times of writes that might not be durable yet.
    std::map<Writes::Number, Duration> arrived = {};
    Writes::Numbers on_disk = {};  // writes that have to survive a restart
  };

  Violation check_all();
  Violation check_node(NodeId id, Leader& leader);
  Violation check_no_lost_writes(NodeId id, const Leader& leader,
                                 const Writes::Numbers& shown) const;
  Violation check_causality(NodeId id, const Writes::Numbers& shown) const;
  void mark_durable(NodeId id, Leader& leader);

  sim::World& world_;
  Config config_;
  Writes writes_;
  std::map<NodeId, Leader> leaders_;
  Writes::Numbers must_survive_;
  Duration last_check_{};
};

}  // namespace octet::multi_leader::grader
