#pragma once

#include <cstddef>
#include <set>
#include <string>

#include "checker/linearizability/recorder.h"
#include "graders/stage3-partitioning/quorums/store_cluster.h"
#include "runtime/description.h"

namespace octet::store::grader {

/// All strong requests of a run, and how they ended. After each end the history of each key has to
/// be linearizable; otherwise the run ends there (3g.1). Keys that weaker requests have written are
/// not checked.
class StrongHistory {
 public:
  explicit StrongHistory(StoreCluster& store);
  StrongHistory(const StrongHistory&) = delete;
  StrongHistory& operator=(const StrongHistory&) = delete;

 private:
  void record_invocations();
  Description end(std::size_t request);
  checker::Operations relevant_operations(const std::string& key) const;

  const StoreCluster& store_;
  std::set<std::string> weakly_written_;
  checker::Recorder history_{"request"};  // weaker requests count as failed
};

}  // namespace octet::store::grader
