#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/world/simulate.h"
#include "graders/harness/world/witnesses.h"
#include "graders/stage5-membership/swim/beliefs.h"
#include "graders/stage5-membership/swim/report_checker.h"
#include "graders/stage5-membership/swim/verdict_checker.h"
#include "runtime/violation.h"
#include "stage5-membership/api/solution.h"

namespace octet::membership::grader {

using namespace std::chrono_literals;
using grading::about_messages;
using grading::simulate;
using grading::witnessed_by;
using sim::World;

inline const sim::WorldOptions limited = {.max_events = 300'000};

// What a member of a quiet group may send per period, on average (5b.6).
constexpr std::size_t max_messages_per_period = 6;
constexpr std::size_t max_bytes_per_period = 600;

inline sim::WorldOptions with_latency(Duration latency) {
  return {.network = {.min_latency = latency, .max_latency = latency},
          .max_events = limited.max_events};
}

/// Simulates a SWIM group and records how the members' views change. The run fails if:
/// - a view has a higher incarnation number for a member than that member has ever shown (5b.4),
/// - an older update replaces a newer one, or
/// - a member claims to be alive after leaving.
///
/// If the test's claim cites 5b.10, it also fails if a report is redundant or missing.
///
/// Tests must not crash a member inside a handler, where it could increment its number unobserved.
class Group {
 public:
  /// Adds `size` members with IDs derived from `first`, which is also their seed.
  Group(sim::World& world, std::size_t size, SwimConfig config = {}, NodeId first = 3);
  Group(const Group&) = delete;
  Group& operator=(const Group&) = delete;

  /// Adds a member with these seeds, which default to the first member.
  NodeId add(std::vector<NodeId> seeds = {});

  const std::vector<NodeId>& ids() const { return ids_; }
  const SwimConfig& config() const { return config_; }
  bool is_active(NodeId id) const { return world_.is_up(id) && !left_.contains(id); }
  Duration periods(std::size_t count) const {
    return static_cast<std::int64_t>(count) * config_.protocol_period;
  }

  // Time limits that the rules impose at the current group size.
  Duration dissemination_time() const;  // for an update to reach all members (5b.5)
  Duration detection_time() const;      // for all members to learn of a crash (5b.3)
  Duration rejoin_time() const;         // for members to find each other again (5b.8)

  /// From now on, fails the run if a member is declared failed without the time to refute (5b.3).
  /// Call this before the first suspicion.
  void check_verdicts() { verdict_checker_.emplace(world_, config_); }

  /// Tells a member to leave, after which we expect views to converge without it.
  void leave(NodeId id);
  /// Restarts a member and expects it to rejoin, even after leaving.
  void restart(NodeId id);

  /// Runs until all views match the actual membership. On a timeout, `why` continues the sentence
  /// "all members must agree on the membership", and cites the rule.
  void expect_convergence(Duration within, const Violation& why);
  /// Runs until no active member considers `id` alive or suspect.
  void expect_failed(NodeId id, Duration within);
  /// Checks that a member that crashed at `crash` was suspected for about `min_periods` to
  /// `max_periods` before being declared failed.
  void expect_suspicion_timeout(NodeId id, Duration crash, std::size_t min_periods,
                                std::size_t max_periods) const;
  /// Runs for this time and fails if any member changes its view.
  void expect_no_change(Duration time, const Violation& because);

  /// Returns the status of `about` in the view of `at`, or nullopt if unknown.
  std::optional<Status> status(NodeId at, NodeId about) const;
  std::uint64_t own_incarnation(NodeId id) const;

  /// A new status in a member's view.
  struct Change {
    Duration at;
    NodeId by;
    Changed change;
    std::uint64_t step = 0;  // the trace's number for the event
  };
  /// Returns the first time that any member has made this change, at or after `since`.
  std::optional<Change> first_change(const Changed& change, Duration since = {}) const;
  const std::vector<Change>& changes() const { return changes_; }
  /// Points the explanation to a change that breaks a rule, however long ago it happened.
  Violation evidence_of(const Change& wrong) const;

  /// The latest change to an entry of a view, even if only the incarnation number has changed.
  struct Revision {
    Duration at;
    std::optional<MemberState> replaced;
  };
  const Revision& last_revision(NodeId at, NodeId about) const {
    return revisions_.at({at, about});
  }

  /// Passes every future change to `listener`.
  void listen(std::function<void(NodeId by, const Changed&)> listener) {
    listener_ = std::move(listener);
  }

  /// Runs until `condition` holds, and returns false on a timeout.
  bool run_until(const std::function<bool()>& condition, Duration within);
  /// Reports such a timeout. The explanation follows the first member that `found` mentions.
  [[noreturn]] static void fail_late(Duration within, const Violation& expected,
                                     const Violation& found);

 private:
  /// A member's belief about a peer that doesn't match the actual membership.
  struct Mistake {
    NodeId at;
    NodeId about;
    bool is_in_view = true;  // otherwise only the member's outputs are wrong
  };

  std::optional<Mistake> find_mistake() const;
  Description wrong_belief(NodeId at, NodeId about) const;
  Violation check_transition(NodeId at, const SwimView& view);
  Violation check_incarnations();
  void on_output(NodeId by, const Changed& change);
  void record(NodeId by, const Changed& change);

  sim::World& world_;
  SwimConfig config_;
  NodeId first_;
  std::vector<NodeId> ids_;
  std::map<NodeId, std::uint64_t> left_;  // highest incarnation number at the time of leaving
  std::optional<ReportChecker> report_checker_;
  std::optional<VerdictChecker> verdict_checker_;
  std::vector<Change> changes_;
  std::map<std::pair<NodeId, NodeId>, Revision> revisions_;  // by member and peer
  std::function<void(NodeId, const Changed&)> listener_;
  /// Last recorded status of each peer, by member and process incarnation.
  std::map<std::pair<NodeId, std::uint64_t>, std::map<NodeId, Status>> statuses_;
  /// View at the previous check, by member and process incarnation.
  std::map<std::pair<NodeId, std::uint64_t>, std::map<NodeId, MemberState>> last_views_;
  /// The highest incarnation number that each member has shown for itself.
  std::map<NodeId, std::uint64_t> max_incarnations_;
  std::map<NodeId, std::uint64_t> handled_;  // handler count at the previous check
};

/// Group whose constructor runs until all members know each other (5b.5).
struct ConvergedGroup : Group {
  ConvergedGroup(sim::World& world, std::size_t size, SwimConfig config = {})
      : Group(world, size, std::move(config)) {
    expect_convergence(dissemination_time(), cite("5b.5"));
  }
};

/// Expects the members of a quiet group to exchange pings and acks, and not with all of their
/// peers. Tests end with this check because all-to-all heartbeats would pass their scenarios, too.
void expect_probing();

/// Runs the nemesis on groups whose members also leave and rejoin, and then requires convergence.
void simulate_with_nemesis(std::uint64_t runs, bool lifeguard);

}  // namespace octet::membership::grader
