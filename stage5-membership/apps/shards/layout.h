#pragma once

#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <vector>

#include "stage5-membership/api/shards.h"

/// Cluster layout shared by all processes of the sharded store. Nodes 1 to 3 are the controllers,
/// nodes 4 to 6 are group 1, nodes 7 to 9 are group 2, and so on.
namespace octet::shards::demo {

constexpr std::uint32_t shard_count = 16;
constexpr std::uint32_t group_size = 3;
constexpr std::uint32_t initial_group_count = 2;  // groups that own the shards at first

/// Returns a node's group number, or 0 for a controller.
constexpr std::uint32_t group_of(std::uint32_t node) {
  return (node - 1) / group_size;
}

/// Converts a group number to an id that is too high to collide with a node's.
inline Group group_id(std::uint32_t number) {
  return 1'000 + number;
}

/// Builds the configuration for `nodes`, which must include the controllers and initial groups.
/// Tests can allow for slow machines by setting OCTET_REQUEST_TIMEOUT, in seconds.
inline Config config_of(const std::vector<NodeId>& nodes) {
  Config config{.controllers = {}, .groups = {}, .initial_map = {Epoch{1}, 1, {}}};
  config.raft.max_bytes = 256 * 1024;      // large, since each handover chunk costs two commits
  config.raft.reads = raft::Reads::index;  // a solution is free to ignore this option

  for (const NodeId node : nodes) {
    const std::uint32_t group = group_of(node.value);
    (group == 0 ? config.controllers : config.groups[group_id(group)]).push_back(node);
  }

  for (std::uint32_t shard = 0; shard < shard_count; ++shard) {
    config.initial_map.owners.push_back(group_id(1 + shard * initial_group_count / shard_count));
  }
  if (const char* const seconds = std::getenv("OCTET_REQUEST_TIMEOUT")) {
    config.request_timeout = std::chrono::seconds(std::stoi(seconds));
  }
  return config;
}

}  // namespace octet::shards::demo
