#pragma once

#include <deque>
#include <map>
#include <vector>

#include "graders/stage4-raft/challenges/term_logs.h"
#include "graders/stage4-raft/challenges/watched_log.h"
#include "stage4-raft/api/solution.h"

namespace octet::zab::grader {

using namespace raft::grader;

/// A cluster of ZAB, which ZooKeeper calls an ensemble. Checks the rules of 4l after each step.
class Ensemble : public CheckedLogCluster {
 public:
  Ensemble(World& world, const Config& config);

  std::uint64_t promise_fingerprint(NodeId id) const override {
    return number(known_.at(id).now.current);
  }

 private:
  struct Epochs {
    Epoch promised{};
    Epoch current{};
  };

  struct Observed {
    Epochs now = {};
    Epochs durable = {};  // when its disk last had everything
    std::vector<Entry> history = {};
  };

  bool holds(NodeId id, const Committed& committed) const override;
  void on_output(NodeId id, const Bytes& bytes) override;
  void observe(const StepOf<View>& step);
  void check_epochs(const StepOf<View>& step, const Observed& before);
  void check_broadcast(const StepOf<View>& step);

  TermLogChecker epochs_;
  std::map<NodeId, Observed> known_;
  std::map<Epoch, std::deque<std::string>> undelivered_;  // by the leader, and not delivered yet
};

}  // namespace octet::zab::grader
