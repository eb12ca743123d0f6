#include "graders/stage5-membership/shards/layout.h"

#include <fmt/format.h>

#include "graders/harness/text.h"
#include "runtime/codec/shown.h"

namespace octet::shards::grader {

Config config_of(const Layout& layout) {
  Config config{.controllers = controllers,
                .groups = {},
                .initial_map = {.epoch = Epoch{1}, .owners = layout.owners},
                .request_timeout = layout.request_timeout,
                .snapshot_interval = layout.snapshot_interval};
  for (const Group group : layout.owners) config.groups[group] = servers_of(group);
  for (const Group group : layout.others) config.groups[group] = servers_of(group);
  return config;
}

Nodes servers_of(Group group) {
  return {group.value * 10 + 1, group.value * 10 + 2, group.value * 10 + 3};
}

Nodes all_servers(const Config& config) {
  Nodes all = config.controllers;
  for (const auto& [group, servers] : config.groups) {
    all.insert(all.end(), servers.begin(), servers.end());
  }
  return all;
}

bool is_client(NodeId id) {
  return id >= admin;
}

bool crosses_groups(const Envelope& message) {
  return group_of(message.from) != group_of(message.to);
}

std::string key_in(const Map& map, Shard shard, std::size_t nth) {
  for (int number = 0;; ++number) {
    std::string key = fmt::format("{}{}", static_cast<char>('a' + nth), number);
    if (shard_of(map, key) == shard) return key;
  }
}

std::string to_string(const Operation& operation) {
  const Shown shown = codec::shown(operation);
  return grading::shortened(shown.name + shown.json, 200);
}

std::string to_string(const Result& result) {
  const Shown shown = codec::shown(result);
  return grading::shortened(shown.name + shown.json, 200);
}

}  // namespace octet::shards::grader
