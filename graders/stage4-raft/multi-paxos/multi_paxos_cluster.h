#pragma once

#include "graders/harness/world/audit.h"
#include "graders/stage4-raft/challenges/watched_log.h"
#include "graders/stage4-raft/paxos/acceptor_checker.h"
#include "stage4-raft/api/solution.h"

namespace octet::multi_paxos::grader {

using namespace raft::grader;

/// Multi-Paxos cluster that checks the Paxos invariants in every slot (4j.1 to 4j.3).
class MultiPaxosCluster : public CheckedLogCluster {
 public:
  MultiPaxosCluster(World& world, const Config& config)
      : CheckedLogCluster(world, config),
        acceptors_(world, config.servers,
                   {.promises = cite("4j.1"), .safe_values = cite("4j.2"), .has_slots = true}) {
    watch<View>(grading::audited<make_multi_paxos, View>,
                [this](const StepOf<View>& step) { observe(step); });
  }

  std::uint64_t promise_fingerprint(NodeId id) const override { return acceptors_.votes(id); }

 private:
  bool holds(NodeId id, const Committed& committed) const override {
    return acceptors_.holds(id, committed.index, committed.command);
  }

  void observe(const StepOf<View>& step) {
    report_violation(acceptors_.observe(step.id, step.view, step.cause == AnyStep::Cause::start));
    for (const Output& output : step.outputs<Output>()) {
      const auto* reported = std::get_if<Committed>(&output);
      const bool is_new =
          reported && (committed().empty() || reported->index > committed().back().index);
      if (!is_new || acceptors_.is_chosen(reported->index, reported->command)) continue;
      report_violation(fmt::format("{} reports {}, but no majority has voted for it in one ballot",
                                   name(step.id), entry_at(*reported)) +
                       cite("4j.3"));
    }
  }

  paxos::grader::AcceptorChecker acceptors_;
};

}  // namespace octet::multi_paxos::grader
