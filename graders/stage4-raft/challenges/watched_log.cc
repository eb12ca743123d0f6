#include "graders/stage4-raft/challenges/watched_log.h"

#include <algorithm>

#include "graders/harness/coverage.h"
#include "runtime/describe.h"

namespace octet::raft::grader {

CheckedLogCluster::CheckedLogCluster(World& world, const consensus::Config& config)
    : LogCluster(world, config, /*spares=*/0,
                 {.agreement = cite("L1"),
                  .majority = cite("L3"),
                  .leader = cite("L4"),
                  .progress = cite("L4"),
                  .refusal = cite("L2")}),
      config_(config) {
  world.always("each step follows the rules", [this] { return violation_; });
}

void CheckedLogCluster::report_violation(Violation violation) {
  if (violation_.empty()) violation_ = std::move(violation);
}

void CheckedLogCluster::check_step(const AnyStep& step, const Status& now) {
  const Status before = std::exchange(statuses_.at(step.id), now);
  const bool is_same_incarnation = step.cause != AnyStep::Cause::start;
  if (is_same_incarnation && !before.is_recovering && now.term < before.term) {
    report_violation(describe("terms never decrease, but {} went back from {} to {}", name(step.id),
                              number(before.term), number(now.term)) +
                     cite("L2"));
  }
  if (is_same_incarnation && now.commit_index < before.commit_index) {
    report_violation(describe("the commit index never decreases, but that of {} went from {} to {}",
                              name(step.id), number(before.commit_index),
                              number(now.commit_index)) +
                     cite("L1"));
  }

  if (!is_same_incarnation && before.role == Role::candidate) grading::mark("a candidate restarts");
  if (now.role == Role::leader && !leaders_.contains(now.term)) mark_new_leader(step.id);
  if (now.role == Role::leader) {
    check_elected(step.id, now.term, "leads in");
    const NodeId first = leaders_.emplace(now.term, step.id).first->second;
    if (first != step.id) {
      report_violation(
          describe("{} and {} both lead in term {}", name(first), name(step.id), number(now.term)) +
          cite("L2"));
    }
  }

  check_outputs(step, before, now);
  check_nothing_is_lost(step.id);
}

void CheckedLogCluster::mark_new_leader(NodeId id) const {
  if (leaders_.empty()) return;
  if (leaders().size() > 1) grading::mark("two servers lead at once");
  if (std::ranges::any_of(leaders_, [=](const auto& each) { return each.second == id; }))
    grading::mark("a server leads for the second time");
}

void CheckedLogCluster::check_outputs(const AnyStep& step, const Status& before,
                                      const Status& now) {
  bool refuses = false;
  for (const consensus::Output& output : step.outputs<consensus::Output>()) {
    refuses = refuses || std::holds_alternative<NotLeader>(output);
    const auto* reported = std::get_if<Committed>(&output);
    if (reported == nullptr) continue;
    if (reported->term < now.term && !is_committed(reported->command))
      grading::mark("a later leader commits an entry");
    if (reported->index <= now.commit_index) continue;
    report_violation(describe("{} reports {} as committed, but its commit index is only {}",
                              name(step.id), entry_at(*reported), number(now.commit_index)) +
                     cite("L1"));
  }

  const bool led = before.role == Role::leader;
  const bool leads = now.role == Role::leader;
  if (step.cause != AnyStep::Cause::input || led != leads) return;

  // A leader must accept a proposal, and any other server must reject it.
  if (led != refuses) return;
  report_violation(name(step.id) +
                   (led ? " is the leader, but rejects a proposal"
                        : " is not the leader, so it must reject a proposal immediately") +
                   cite("L2"));
}

void CheckedLogCluster::check_nothing_is_lost(NodeId id) {
  const auto unreported =
      std::ranges::upper_bound(committed(), status(id).commit_index, {}, &Committed::index);
  for (const Committed& each : std::span(unreported, committed().end())) {
    if (holds(id, each) || agreement_.is_on_majority(each)) continue;
    report_violation(describe("{} has lost {}, which is committed, and now fewer than a majority "
                              "of the servers have it",
                              name(id), entry_at(each)) +
                     cite("L3"));
    return;
  }
}

void CheckedLogCluster::check_elected(NodeId id, Term term, std::string_view does) {
  const std::size_t known = causality_.have_joined(id, term);
  // We skip terms 0 and 1. VR's first view and the lowest Paxos ballot have no predecessor, so
  // their leaders don't need to hear from a majority first.
  if (term <= Term{1} || known >= majority()) return;
  report_violation(describe("{} {} term {} without a majority: the messages it has received show "
                            "only that {} of {} servers have joined this term{}",
                            name(id), does, number(term), known, servers().size(),
                            has_disks() ? " and persisted it" : "") +
                   cite("L2"));
}

void CheckedLogCluster::check_leader_completeness(NodeId leader, Term term, const Citation& rule) {
  if (leaders_.contains(term)) return;  // already checked when the leader was elected
  const auto missing =
      agreement_.first_missing(term, [&](const Committed& each) { return holds(leader, each); });
  if (!missing) return;
  report_violation(describe("{} leads in term {}, but its log lacks {}, which is committed",
                            name(leader), number(term), entry_at(*missing)) +
                   rule);
}

}  // namespace octet::raft::grader
