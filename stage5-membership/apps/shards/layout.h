#pragma once

#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <vector>

#include "stage5-membership/api/shards.h"

/// What all processes of a sharded store agree on. Nodes 1 to 3 are the controllers, nodes 4 to 6
/// are group 1, nodes 7 to 9 are group 2, and so on.
namespace octet::shards::demo {

constexpr std::uint32_t shard_count = 16;
constexpr std::uint32_t group_size = 3;
constexpr std::uint32_t initial_group_count = 2;  // groups that own the shards at first

/// The number of a node's group, or 0 for a controller.
constexpr std::uint32_t group_of(std::uint32_t node) {
  return (node - 1) / group_size;
}

/// The id of the group with this number. No node has such a high id.
inline Group group_id(std::uint32_t number) {
  return 1'000 + number;
}

/// Requires that `nodes` has the controllers and the initial groups. A test that must pass on any
/// machine sets OCTET_REQUEST_TIMEOUT, in seconds.
inline Config config_of(const std::vector<NodeId>& nodes) {
  Config config{.controllers = {}, .groups = {}, .initial_map = {Epoch{1}, 1, {}}};
  config.raft.max_bytes = 256 * 1024;      // each chunk of a moving shard waits for two commits
  config.raft.reads = raft::Reads::index;  // a store may ignore this, and read through its log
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
