#include "graders/stage5-membership/shards/ownership_checker.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "runtime/describe.h"
#include "runtime/trace/text.h"

namespace octet::shards::grader {
namespace {

constexpr Group controller_group = 9;

bool is_serving(const View& view, Shard shard) {
  const auto held = view.held.find(shard);
  return held != view.held.end() && held->second.serves;
}

std::string names_of(const std::vector<Group>& groups) {
  std::vector<std::uint32_t> numbers;
  for (const Group group : groups) numbers.push_back(group.value);
  return fmt::format("{}", fmt::join(numbers, ", "));
}

}  // namespace

OwnershipChecker::OwnershipChecker(World& world, const Config& config) : world_(world) {
  for (const NodeId id : all_servers(config)) servers_.push_back({id, group_of(id)});
  world.always("one group serves a shard", [this] { return check(); });
}

Violation OwnershipChecker::check() {
  for (Server& server : servers_) {
    const std::uint64_t handled = world_.handled(server.id);
    if (std::exchange(server.handled, handled) == handled) continue;
    if (!world_.is_up(server.id)) {
      has_missed_a_view_ = true;
    } else if (Violation problem = observe(server.group, world_.view<View>(server.id));
               !problem.empty()) {
      return problem;
    }
  }
  return "";
}

Violation OwnershipChecker::observe(Group group, View view) {
  const auto [known, is_first] = latest_.try_emplace(group);
  if (!is_first && view.applied <= known->second.applied) return "";

  const View before = std::exchange(known->second, std::move(view));
  ++steps_;
  if (group == controller_group) return "";

  const View& after = known->second;
  for (const auto& [shard, held] : before.held) {
    if (held.serves && !is_serving(after, shard)) note(group, "stops serving", shard);
    if (!after.held.contains(shard)) note(group, "deletes", shard);
  }

  for (const auto& [shard, held] : after.held) {
    if (!held.serves || is_serving(before, shard)) continue;
    if (Violation problem = begin_to_serve(group, shard); !problem.empty()) return problem;
  }
  return "";
}

Violation OwnershipChecker::begin_to_serve(Group group, Shard shard) {
  note(group, "begins to serve", shard);
  ShardLog& log = shard_logs_[shard];
  log.since = world_.now();

  if (!log.groups.empty() && log.groups.back() == group) return "";
  if (!log.groups.empty() && serves(log.groups.back(), shard) && !has_missed_a_view_) {
    return fmt::format("groups {} and {} both serve shard {}", log.groups.back().value, group.value,
                       slots::number(shard)) +
           cite("5h.4") + recent_events(shard);
  }

  if (std::ranges::contains(log.groups, group)) grading::mark("a shard returns to a group");
  log.groups.push_back(group);
  return "";
}

void OwnershipChecker::note(Group group, std::string_view what, Shard shard) {
  const std::string line =
      fmt::format("group {} {} shard {}", group.value, what, slots::number(shard));
  world_.note(line);
  shard_logs_[shard].events.push_back(
      fmt::format("\n    {}  {}", trace::time_text(world_.now()), line));
}

std::string OwnershipChecker::recent_events(Shard shard) const {
  if (!shard_logs_.contains(shard))
    return fmt::format("\nNo group has served shard {}.", slots::number(shard));
  const std::vector<std::string>& events = shard_logs_.at(shard).events;
  constexpr std::ptrdiff_t max_events = 6;  // enough for two moves
  const auto first_shown = events.end() - std::min<std::ptrdiff_t>(std::ssize(events), max_events);
  return fmt::format("\nWhat has happened to the shard:{}",
                     fmt::join(first_shown, events.end(), ""));
}

bool OwnershipChecker::serves(Group group, Shard shard) const {
  return latest_.contains(group) && is_serving(latest_.at(group), shard);
}

Duration OwnershipChecker::served_since(Shard shard) const {
  return shard_logs_.contains(shard) ? shard_logs_.at(shard).since : Duration();
}

std::string OwnershipChecker::check_owner_order(const std::vector<Map>& maps) const {
  if (has_missed_a_view_) return "";
  for (const auto& [shard, log] : shard_logs_) {
    if (slots::number(shard) >= maps.front().owners.size()) {
      return fmt::format("a group serves shard {}, which is in no map", slots::number(shard));
    }

    // The groups that served the shard must be a subsequence of its owners in the maps.
    std::vector<Group> owners;
    std::size_t passed = 0;
    for (const Map& map : maps) {
      owners.push_back(slots::owner_of(map, shard));
      if (passed < log.groups.size() && log.groups[passed] == owners.back()) ++passed;
    }

    if (passed == log.groups.size()) continue;
    return fmt::format(
        "the successive maps assign shard {} to groups {}, but it was served by groups {}, in that "
        "order",
        slots::number(shard), names_of(owners), names_of(log.groups));
  }
  return "";
}

Description OwnershipChecker::mismatch_with(const Map& map, const Nodes& ignored) const {
  for (const Server& server : servers_) {
    if (std::ranges::contains(ignored, server.id)) continue;
    if (server.group == controller_group || !world_.is_up(server.id)) continue;

    const View view = world_.view<View>(server.id);
    for (std::uint32_t number = 0; number < map.owners.size(); ++number) {
      const bool owns = map.owners[number] == server.group;
      if (owns && !is_serving(view, Shard{number})) {
        return describe("group {} owns shard {}, but its server {} does not serve it",
                        server.group.value, number, server.id);
      }
      if (!owns && view.held.contains(Shard{number})) {
        return describe("group {} owns shard {}, but server {} of group {} still holds it",
                        map.owners[number].value, number, server.id, server.group.value);
      }
    }
  }
  return "";
}

}  // namespace octet::shards::grader
