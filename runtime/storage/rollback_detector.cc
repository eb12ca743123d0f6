#include "runtime/storage/rollback_detector.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "runtime/storage/disk_error.h"

namespace octet {
namespace {

std::uint64_t wall_clock_ns() {
  return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
}

/// Whether `run` has started from a position that another run had already left behind.
bool is_rolled_back(const NodeRun& run, const Sighting& seen) {
  return run.start && seen.run.began != run.began && seen.progress.durable > *run.start;
}

bool is_active(const Sighting& seen) {
  return seen.run.start && seen.progress.durable > *seen.run.start;
}

}  // namespace

RollbackDetector::RollbackDetector(Options options)
    : options_(std::move(options)),
      run_{.began = wall_clock_ns()},
      sightings_(options_.file, options_.author) {
  const Origin origin = options_.origin;
  if (origin == Origin::original || origin == Origin::doubtful) run_.start = options_.position;

  const LogPosition reached = sightings_.of(options_.author).progress.durable;
  if (reached > options_.position && origin != Origin::accepted) {
    throw LostRecords(fmt::format("{} shows that the log beside it has lost its last records",
                                  options_.file.string()));
  }
  note_write(options_.position);
}

RollbackDetector::Report RollbackDetector::report_for(NodeId peer) const {
  if (!has_own_sightings()) return {.run = run_};

  // A write that a crash has cut short will never be in any copy of our log.
  Sighting seen = sightings_.of(peer);
  if (seen.heard_at.durable == run_.start) seen.heard_at.is_writing = false;
  return {.run = run_, .receiver = seen, .active = active_runs()};
}

bool RollbackDetector::admit(NodeId peer, const Report& report) {
  generation_seen_ = std::max(generation_seen_, report.receiver.progress.durable.generation);
  if (!has_own_sightings()) {
    check_foreign_log(peer, report.receiver);
    return true;
  }
  check_own_log(peer, report.receiver);

  Sighting seen = sightings_.of(peer);
  if (is_rolled_back(report.run, seen)) return false;
  check_runs(peer, report.active);

  if (!options_.is_gateway && report.run.start > seen.progress.durable) {
    seen.run = report.run;
    seen.progress = {.durable = *report.run.start};
    sightings_.store(peer, seen);
  }
  return true;
}

void RollbackDetector::check_own_log(NodeId peer, const Sighting& seen) const {
  // A leader sends entries while it is still writing them, and may commit them without another word
  // to this peer. If the original files lack that write, it never finished, but a copy may be
  // older.
  const bool may_lack_write = options_.origin == Origin::doubtful && seen.run.began != run_.began &&
                              !seen.progress.is_covered_by(options_.position);
  if (!is_rolled_back(run_, seen) && !may_lack_write) return;

  throw LostRecords(
      fmt::format("node {} has seen this node with a longer log, so this node has lost its last "
                  "records and must not take part",
                  peer.value));
}

/// We can't tell whether the author was the leader. However, a leader that has committed a write
/// since this node went down must have heard from each peer after that peer last heard from us.
void RollbackDetector::check_foreign_log(NodeId peer, const Sighting& seen) const {
  const bool has_met_us = seen.run.began != 0;
  if (options_.origin == Origin::accepted || !has_met_us) return;

  if (!options_.can_copy_leader) {
    throw LostRecords(fmt::format("this folder belongs to node {}, so this node must not take part",
                                  options_.author.value));
  }
  if (seen.heard_at.is_covered_by(sightings_.of(peer).progress.durable)) return;
  throw LostRecords(
      fmt::format("this copy of node {}'s folder may lack writes that node {} has, so this node "
                  "must not take part",
                  options_.author.value, peer.value));
}

bool RollbackDetector::observe(NodeId peer, const NodeRun& run, LogProgress progress,
                               LogProgress own) {
  if (options_.is_gateway) return false;

  const Sighting before = sightings_.of(peer);
  Sighting seen = before;
  if (progress > seen.progress) {
    seen.run = run;
    seen.progress = progress;
  }
  const bool is_in_group = options_.group.contains(peer);
  if (is_in_group) seen.heard_at = own;
  sightings_.store(peer, seen);

  const bool was_active = is_active(before) && before.run == seen.run;
  return is_in_group && is_active(seen) && !was_active;
}

RollbackDetector::ActiveRuns RollbackDetector::active_runs() const {
  ActiveRuns runs;
  for (const auto& [node, seen] : sightings_.all()) {
    if (options_.group.contains(node) && is_active(seen)) runs[node] = seen.run;
  }
  return runs;
}

void RollbackDetector::check_runs(NodeId peer, const ActiveRuns& runs) const {
  if (!has_own_sightings()) return;

  for (const auto& [node, run] : runs) {
    const Sighting seen = sightings_.of(node);
    const bool is_later = options_.group.contains(node) && run.began > seen.run.began;
    if (!is_later || !is_rolled_back(run, seen)) continue;

    throw DiskError(fmt::format(
        "node {} has restarted from an older state of its disk, such as a snapshot, and node {} "
        "has "
        "relied on it, so the cluster may have lost acknowledged writes; this node stops to "
        "preserve its copy of them, so keep {}",
        node.value, peer.value, options_.file.parent_path().string()));
  }
}

void RollbackDetector::note_write(LogPosition position) {
  sightings_.store(options_.author, {.progress = {.durable = position}});
}

/// The clock covers the peers that we haven't heard from.
std::uint64_t RollbackDetector::next_generation() const {
  return std::max(generation_seen_ + 1, wall_clock_ns());
}

void RollbackDetector::take_over() {
  if (!has_own_sightings()) sightings_.start_over(options_.self);
  options_.author = options_.self;
}

}  // namespace octet
