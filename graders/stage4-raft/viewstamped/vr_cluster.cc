#include "graders/stage4-raft/viewstamped/vr_cluster.h"

#include <algorithm>

#include "graders/harness/coverage.h"
#include "graders/harness/world/audit.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::vr::grader {

VrCluster::VrCluster(World& world, const Config& config)
    : CheckedLogCluster(world, config),
      views_(config.majority(), {.term = "view", .one_log = cite("4k.3"), .commit = cite("4k.3")}) {
  watch<View>(grading::audited<make_viewstamped, View>,
              [this](const StepOf<View>& step) { observe(step); });
}

std::vector<NodeId> VrCluster::wait_for_a_view() {
  const Term view = status(wait_for_stable_leader()).term;
  std::vector<NodeId> in_turn;
  for (std::size_t i = 0; i < servers().size(); ++i)
    in_turn.push_back(primary_of(view + i, config_));
  return in_turn;
}

void VrCluster::wait_until_recovered(NodeId id) {
  if (world_.run_until([&] { return !status(id).is_recovering; }, election_bound())) return;
  grading::fail(describe("expected {} to recover, because it reaches a majority of the other "
                         "replicas; it is still recovering after {}",
                         name(id), codec::duration_text(election_bound())) +
                cite("L4", "4k.5"));
}

bool VrCluster::holds(NodeId id, const Committed& committed) const {
  return has(logs_.at(id), committed);
}

void VrCluster::observe(const StepOf<View>& step) {
  const Status& now = step.view.status;
  check_disk(step);

  if (step.cause == AnyStep::Cause::start && status(step.id).is_recovering)
    grading::mark("a replica restarts during its recovery");
  if (now.is_recovering && now.role != Role::follower) {
    report_violation(describe("{} takes part in a view while it recovers", name(step.id)) +
                     cite("4k.5"));
  }

  if (!now.is_recovering) {
    copy_changes(step.view.log, logs_[step.id]);
    if (now.role != Role::candidate) {
      check_primary(step.id, now);
      if (const std::size_t had = views_.length(step.id, now.term); step.view.log.size() < had) {
        report_violation(describe("the log of {} in view {} went from {} entries to {}",
                                  name(step.id), number(now.term), had, step.view.log.size()) +
                         cite("4k.3", "4k.5"));
      }
      report_violation(views_.join(step.id, now.term, step.view.log));
    }
    check_earlier_views(step.id, now);
  }

  logs_.try_emplace(step.id);
  report_violation(views_.check_commit_index(step.id, now.commit_index));
}

void VrCluster::check_disk(const StepOf<View>& step) {
  const bool starts = step.cause == AnyStep::Cause::start;
  if (std::ranges::count_if(step.effects, is_write) > (starts ? 1 : 0)) {
    report_violation(
        describe("{} writes to its disk, which it may do only once, in start()", name(step.id)) +
        cite("4k.1"));
  }

  if (!starts) return;
  const Status& now = step.view.status;
  const bool is_first = world_.incarnation(step.id) == 1;
  if (is_first && (now.is_recovering || now.role == Role::candidate || now.term != Term{0})) {
    report_violation(name(step.id) +
                     " must be in normal operation in view 0 after its first start, but is not" +
                     cite("4k.1"));
  }
  if (!is_first && !now.is_recovering) {
    report_violation(
        describe("{} has restarted, but does not show that it is recovering", name(step.id)) +
        cite("4k.5"));
  }
}

void VrCluster::check_primary(NodeId id, const Status& now) {
  const NodeId primary = primary_of(now.term, config_);
  if ((id == primary) != (now.role == Role::leader)) {
    report_violation(describe("the primary of view {} is {}, but {} is a {} in that view",
                              number(now.term), name(primary), name(id),
                              now.role == Role::leader ? "primary" : "backup") +
                     cite("4k.2"));
  }

  if (now.role != Role::leader) return;
  check_leader_completeness(id, now.term, cite("4k.3"));
  latest_ = std::max(latest_.value_or(now.term), now.term);
}

/// Checks that the replicas in earlier views are a minority once a view has started. A majority
/// could commit commands without the latest primary knowing.
void VrCluster::check_earlier_views(NodeId id, const Status& now) {
  if (latest_.value_or(Term{0}) == Term{0}) return;
  std::set<NodeId> behind;
  for (const NodeId each : servers()) {
    const Status its = each == id ? now : status(each);
    if (world_.is_up(each) && !its.is_recovering && its.term < *latest_) behind.insert(each);
  }
  if (behind.size() < majority()) return;
  report_violation(describe("{} has started view {}, but a majority ({}) is in earlier views; it "
                            "may have counted a DoViewChange whose sender has since crashed",
                            name(primary_of(*latest_, config_)), number(*latest_), names(behind)) +
                   cite("4k.4"));
}

}  // namespace octet::vr::grader
