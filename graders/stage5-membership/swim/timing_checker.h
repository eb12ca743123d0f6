#pragma once

#include "graders/stage5-membership/swim/swim_group.h"

namespace octet::membership::grader {

/// Checks that members probe every peer in time (5b.1), ask no more than `relays` relays (5b.2) and
/// end every suspicion in time (5b.3). These rules hold under any network faults, but not if
/// members pause or clocks drift.
class TimingChecker {
 public:
  TimingChecker(World& world, Group& group);
  TimingChecker(const TimingChecker&) = delete;
  TimingChecker& operator=(const TimingChecker&) = delete;

 private:
  /// Messages that a member sent at the same instant.
  using Batches = std::map<Duration, std::set<NodeId>>;

  /// What we know about a member since its latest restart.
  struct Observed {
    std::map<NodeId, Duration> probe_deadlines;  // for each peer that is alive or suspected
    std::map<std::pair<NodeId, std::uint64_t>, Duration> suspected_since;  // by peer and number
    Batches batches;  // within the last ping_timeout
  };

  Observed& observed(NodeId id) { return members_[{id, world_.incarnation(id)}]; }
  Duration next_probe_deadline(NodeId id);
  void on_change(NodeId id, const Changed& change);
  void on_message(const sim::Envelope& sent);
  void count_relays(const sim::Envelope& sent);
  void check_every_period();
  void check_probes(NodeId id);
  void check_suspicions(NodeId id);
  Violation overdue_suspicion(NodeId id, NodeId peer, std::uint64_t incarnation) const;

  World& world_;
  const Group& group_;
  std::map<std::pair<NodeId, std::uint64_t>, Observed> members_;
  Duration last_change_{};
  std::set<Duration> excess_relays_;  // when some member appeared to ask too many
  sim::Observation observation_;
};

}  // namespace octet::membership::grader
