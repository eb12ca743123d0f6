#pragma once

#include <cstddef>
#include <set>
#include <string>

#include "checker/linearizability/recorder.h"
#include "graders/stage3-partitioning/quorums/store_cluster.h"
#include "runtime/violation.h"

namespace octet::store::grader {

/// Records strong requests and fails the run as soon as a key's history is no longer linearizable
/// (3g.1). Keys that have been written at a weaker level are exempt.
class StrongHistory {
 public:
  explicit StrongHistory(StoreCluster& store);
  StrongHistory(const StrongHistory&) = delete;
  StrongHistory& operator=(const StrongHistory&) = delete;

 private:
  void record_invocations();
  Violation end(std::size_t request);
  checker::Operations relevant_operations(const std::string& key) const;

  const StoreCluster& store_;
  std::set<std::string> weakly_written_;
  checker::Recorder history_{"request"};  // weaker requests are recorded as failed
};

}  // namespace octet::store::grader
