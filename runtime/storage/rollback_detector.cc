#include "runtime/storage/rollback_detector.h"

#include <fmt/format.h>

#include <random>

#include "runtime/storage/disk_error.h"

namespace octet {
namespace {

/// Whether `run` has started from a position that an earlier run had already left behind.
bool is_rolled_back(RollbackDetector::Run run, const std::optional<LogPosition>& start,
                    const RollbackDetector::Sighting& seen) {
  return start && seen.run != run && seen.position > *start;
}

}  // namespace

RollbackDetector::RollbackDetector(std::optional<LogPosition> start, bool is_gateway)
    : start_(start), is_gateway_(is_gateway) {
  std::random_device random;
  run_ = std::uniform_int_distribution<Run>(1)(random);
}

RollbackDetector::Report RollbackDetector::report_for(NodeId peer) const {
  return {.run = run_, .start = start_, .receiver = latest_of(peer)};
}

bool RollbackDetector::admit(NodeId peer, const Report& report) {
  if (is_rolled_back(run_, start_, report.receiver)) {
    throw LostRecords(
        fmt::format("node {} has seen this node with a longer log, so this node has lost its last "
                    "records and must not take part",
                    peer.value));
  }

  const Sighting latest = latest_of(peer);
  if (is_rolled_back(report.run, report.start, latest)) return false;

  const bool is_new_run = report.run != 0 && report.run != latest.run;
  if (is_new_run) observe(peer, {report.run, report.start.value_or(LogPosition())});
  return true;
}

void RollbackDetector::observe(NodeId peer, const Sighting& sighting) {
  if (!is_gateway_) latest_[peer] = sighting;
}

RollbackDetector::Sighting RollbackDetector::latest_of(NodeId peer) const {
  const auto found = latest_.find(peer);
  return found == latest_.end() ? Sighting() : found->second;
}

}  // namespace octet
