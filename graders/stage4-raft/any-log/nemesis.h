#pragma once

#include <functional>
#include <optional>
#include <tuple>
#include <vector>

#include "graders/stage4-raft/any-log/log_cluster.h"
#include "runtime/random.h"

/// A nemesis that injects faults when a server changes its state. Random faults at random times
/// seldom hit the moment after a vote.
namespace octet::raft::grader {

template <class T>
T one_of(Random& random, const std::vector<T>& all) {
  return all[random.below(all.size())];
}

inline const std::vector<std::size_t> cluster_sizes = {2, 3, 3, 3, 3, 3, 4, 5, 5, 5, 7};

/// This configuration with other times, and often a small max_bytes.
template <class AnyConfig>
AnyConfig randomized(AnyConfig config, Random& random) {
  std::tie(config.election_timeout, config.heartbeat_interval) =
      one_of<std::pair<Duration, Duration>>(random,
                                            {{300ms, 100ms}, {230ms, 50ms}, {1'100ms, 290ms}});
  config.max_bytes = one_of<std::size_t>(random, {1, 25, 70, config.max_bytes});
  return config;
}

/// Returns the first server that changes its role, its term, its promises or its log in this time.
std::optional<NodeId> wait_for_a_change(World& world, const LogCluster& cluster, Duration within);

/// Until the world heals, some messages are lost, and many arrive late or once more, up to seven
/// timeouts later.
void inject_network_faults(World& world, Duration timeout, Random& random);

struct NemesisOptions {
  bool crashes = true;
  std::int64_t drift_ppm = 10'000;
  std::function<void(NodeId)> extra_input = {};  // gives other inputs than proposals to a server
  bool proposals = true;  // without them, a stable leader is enough in the end
};

/// Whenever a server changes, something may happen to it at once: a proposal, a pause, a crash, or
/// a fault of its clock, its disk or its links. In the end all servers must agree.
void run_nemesis(World& world, LogCluster& cluster, Random& random,
                 const NemesisOptions& options = {});

}  // namespace octet::raft::grader
