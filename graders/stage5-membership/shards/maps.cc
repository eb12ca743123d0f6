#include "graders/stage5-membership/shards/maps.h"

#include <fmt/format.h>

#include <algorithm>

namespace octet::shards::grader {
namespace {

std::size_t share_of(const Map& map, Group group) {
  return static_cast<std::size_t>(std::ranges::count(map.owners, group));
}

std::string violated_rule(const Move& move, Map expected, const Map& after) {
  expected.owners.at(slots::number(move.shard)) = move.to;
  return after.owners == expected.owners ? "" : "this shard, and no other, must get a new owner";
}

std::string violated_rule(const SetGroups& request, const Map& before, const Map& after) {
  const std::size_t min_share = after.owners.size() / request.groups.size();
  for (const Group group : request.groups) {
    const std::size_t share = share_of(after, group);
    if (share < min_share || share > min_share + 1)
      return "the groups' shard counts must differ by at most one";
  }

  for (std::size_t shard = 0; shard < after.owners.size(); ++shard) {
    const Group from = before.owners[shard];
    const Group to = after.owners[shard];
    if (!request.groups.contains(to)) return "only the requested groups may own shards";
    if (from == to || !request.groups.contains(from)) continue;
    if (share_of(after, from) >= share_of(before, from)) {
      return fmt::format("group {} has no reason to give shard {} away", from.value, shard);
    }
  }
  return "";
}

}  // namespace

std::string check_map_change(const Change& change, const Map& before, const Map& after) {
  std::string rule;
  if (static_cast<std::uint64_t>(after.epoch) != static_cast<std::uint64_t>(before.epoch) + 1) {
    rule = "each change must raise the epoch by one, and only once";
  } else if (after.owners.size() != before.owners.size() || after.replicas != 1) {
    rule = "the number of shards must stay the same";
  } else {
    rule = std::visit([&](const auto& request) { return violated_rule(request, before, after); },
                      change);
  }

  if (rule.empty()) return "";
  return fmt::format("starting from {}, {} returns {}, but {}", to_string(Result(before)),
                     to_string(Operation(change)), to_string(Result(after)), rule);
}

}  // namespace octet::shards::grader
