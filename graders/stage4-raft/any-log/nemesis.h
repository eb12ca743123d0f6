#pragma once

#include <tuple>
#include <vector>

#include "graders/harness/nemesis/nemesis.h"
#include "graders/stage4-raft/any-log/log_cluster.h"

/// Adapts the nemesis (our random fault injector) to replicated logs.
namespace octet::raft::grader {

using grading::one_of;

/// Sizes to draw from. We favor three servers, where a single fault matters most.
inline const std::vector<std::size_t> cluster_sizes = {2, 3, 3, 3, 3, 3, 4, 4, 5, 6, 7};

/// Returns `config` with randomly chosen timeouts and, usually, a small max_bytes.
template <class AnyConfig>
AnyConfig randomized(AnyConfig config, Random& random) {
  std::tie(config.election_timeout, config.heartbeat_interval) =
      one_of<std::pair<Duration, Duration>>(
          random, {{300ms, 100ms}, {230ms, 50ms}, {400ms, 40ms}, {1'100ms, 290ms}});
  config.max_bytes = one_of<std::size_t>(random, {1, 1, 25, 70, config.max_bytes});
  return config;
}

/// Returns a nemesis that proposes commands, expects any healthy majority to commit, and finally
/// expects all servers to agree.
grading::Nemesis nemesis_of(World& world, LogCluster& cluster);

}  // namespace octet::raft::grader
