#include "graders/stage3-partitioning/multi-leader/leaders_checker.h"

#include "graders/harness/coverage.h"
#include "runtime/describe.h"

namespace octet::multi_leader::grader {
namespace {

constexpr const char* property = "what leaders show";

}  // namespace

InvariantChecker::InvariantChecker(sim::World& world, const std::vector<NodeId>& leaders,
                                   const Config& config)
    : world_(world), config_(config) {
  for (const NodeId id : leaders) leaders_[id];
  world.always(property, [this] { return check_all(); });
}

void InvariantChecker::check_now() {
  if (const Violation violation = check_all(); !violation.empty()) world_.fail(property, violation);
}

Violation InvariantChecker::check_all() {
  // A gap this long means that the nemesis paused all leaders. They couldn't persist anything
  // meanwhile, so we stop expecting their recent updates to be on disk.
  constexpr Duration longest_gap_without_a_pause = std::chrono::minutes(1);
  if (world_.now() - std::exchange(last_check_, world_.now()) > longest_gap_without_a_pause) {
    for (auto& [id, leader] : leaders_) leader.arrived.clear();
  }

  for (auto& [id, leader] : leaders_) {
    if (!world_.is_up(id)) continue;
    if (world_.handled(id) != leader.handled) {
      if (Violation violation = check_node(id, leader); !violation.empty()) return violation;
    }
    mark_durable(id, leader);
  }
  return "";
}

Violation InvariantChecker::check_node(NodeId id, Leader& leader) {
  leader.handled = world_.handled(id);
  View view = world_.view<View>(id);
  const bool has_restarted = leader.incarnation != world_.incarnation(id);
  if (!has_restarted && view == leader.view) return "";

  const auto [shown, violation] = writes_.shown_in(view);
  if (!violation.empty())
    return describe("leaders must show only what clients wrote, but leader {} shows ", id) +
           violation + cite("3d.2");
  if (Violation lost = check_no_lost_writes(id, leader, shown); !lost.empty()) return lost;
  if (config_.causal) {
    if (Violation early = check_causality(id, shown); !early.empty()) return early;
  }

  if (has_restarted) {
    if (view != leader.view) grading::mark("a crash undoes a write");
    leader.incarnation = world_.incarnation(id);
    leader.shown.reset();
    leader.arrived.clear();
  }

  for (Writes::Number each = 0; each < writes_.size(); ++each) {
    if (!shown[each] || leader.shown[each]) continue;
    if (writes_.at(each) != id) must_survive_.set(each);
    leader.arrived[each] = world_.now();
  }
  leader.shown |= shown;
  leader.view = std::move(view);
  return "";
}

/// Checks that a running leader drops a write only by replacing it, and that a restarted leader
/// recovers all durable writes.
Violation InvariantChecker::check_no_lost_writes(NodeId id, const Leader& leader,
                                                 const Writes::Numbers& shown) const {
  const bool has_restarted = leader.incarnation != world_.incarnation(id);
  const Description missing = writes_.missing(has_restarted ? leader.on_disk : leader.shown, shown);
  if (missing.empty()) return "";
  return has_restarted
             ? describe("after a restart leader {} must still show {}, which was on its disk", id,
                        missing) +
                   cite("3d.5")
             : describe("a leader must not lose a write, but leader {} has lost {}", id, missing) +
                   cite("3d.1").as(FailureKind::safety);
}

Violation InvariantChecker::check_causality(NodeId id, const Writes::Numbers& shown) const {
  Writes::Numbers causes;  // fast path: check the union of all dependencies first
  for (Writes::Number each = 0; each < writes_.size(); ++each) {
    if (shown[each]) causes |= writes_.causes(each);
  }
  if (writes_.missing(causes, shown).empty()) return "";

  for (Writes::Number each = 0; each < writes_.size(); ++each) {
    if (!shown[each]) continue;
    const Description missing = writes_.missing(writes_.causes(each), shown);
    if (missing.empty()) continue;
    return describe("leader {} must show a cause before its effect, but shows {} without {}", id,
                    writes_.to_string(each), missing) +
           cite("3d.4");
  }
  return "";
}

/// Treats updates as durable two sync intervals after they arrive (3d.5).
void InvariantChecker::mark_durable(NodeId id, Leader& leader) {
  if (leader.arrived.empty() || !world_.is_durable(id)) return;
  const auto is_lasting_pause = [](const sim::Fault& fault) {
    return fault.is<sim::faults::Pause>() && fault.until < fault.at;
  };

  std::erase_if(leader.arrived, [&](const auto& entry) {
    constexpr int max_intervals_to_persist = 2;
    if (world_.now() < entry.second + max_intervals_to_persist * config_.sync_interval)
      return false;
    // A paused leader can't persist the update, so we stop expecting it on disk.
    if (std::ranges::any_of(world_.faults(), is_lasting_pause)) return true;
    leader.on_disk.set(entry.first);
    must_survive_.set(entry.first);
    return true;
  });
}

}  // namespace octet::multi_leader::grader
