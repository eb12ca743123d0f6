#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <set>
#include <string>

#include "checker/linearizability/operation.h"
#include "graders/stage3-partitioning/quorums/store_cluster.h"

namespace octet::store::trial {

/// All strong requests of a run, and how they ended. After each end the history of each key has to
/// be linearizable; otherwise the run ends there (3g.1). Keys that weaker requests have written are
/// not checked.
class StrongHistory {
 public:
  explicit StrongHistory(StoreCluster& store);
  StrongHistory(const StrongHistory&) = delete;
  StrongHistory& operator=(const StrongHistory&) = delete;

 private:
  struct Called {
    std::string key;
    checker::Operation operation;
  };

  void see_calls();
  std::string end(std::size_t request);
  checker::Operations of_key(const std::string& key) const;
  std::string_view keep(std::string text) { return texts_.emplace_back(std::move(text)); }

  const StoreCluster& store_;
  std::size_t seen_ = 0;  // requests that had begun at the last look
  std::set<std::string> weakly_written_;
  std::map<std::size_t, Called> calls_;  // by request; without those that have Failed
  std::deque<std::string> texts_;        // the texts that operations refer to
  std::size_t last_place_ = 0;
};

}  // namespace octet::store::trial
