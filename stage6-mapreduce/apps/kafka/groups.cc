#include "stage6-mapreduce/apps/kafka/groups.h"

#include <algorithm>
#include <ranges>
#include <variant>

namespace octet::kafka {
namespace {

/// Returns the name of the member that sent the command, or "" if there is none.
std::string sender_of(const topics::Command& command) {
  const auto name = [](const auto& what) {
    if constexpr (requires { what.member; }) return what.member;
    return std::string();
  };
  return std::visit(name, command.what);
}

void set_generation(topics::Command& command, std::uint64_t generation) {
  const auto set = [generation](auto& what) {
    if constexpr (requires { what.generation; }) what.generation = generation;
  };
  std::visit(set, command.what);
}

/// Commits an offset on behalf of a non-member, by temporarily joining the group.
std::vector<topics::Event> commit_standalone(topics::AnyGroup& group, topics::Command command) {
  const std::string name = "alone";
  std::get<topics::Commit>(command.what).member = name;
  for (const topics::Event& event : group.apply({command.now, topics::Join{name}})) {
    const auto* const assigned = std::get_if<topics::Assigned>(&event);
    if (assigned != nullptr) set_generation(command, assigned->generation);
  }
  auto events = group.apply(command);
  group.apply({command.now, topics::Leave{name}});
  return events;
}

bool have_same_partitions(const topics::Assigned& one, const topics::Assigned& other) {
  return std::ranges::equal(std::views::keys(one.partitions), std::views::keys(other.partitions));
}

}  // namespace

bool Groups::Member::is_waiting() const {
  return std::ranges::any_of(subscribed, [this](const auto& topic) {
    return topic.second > 0 && !assigned.contains(topic.first);
  });
}

std::vector<topics::Event> Groups::apply(const GroupCommand& command) {
  now_ = std::max(now_, command.command.now);
  const MemberId sender = {command.group, sender_of(command.command)};
  update_members(command, sender);

  const auto first = members_.lower_bound({command.group, ""});
  const bool has_members = first != members_.end() && first->first.first == command.group;
  const bool is_standalone = sender.second.empty() && !has_members &&
                             std::holds_alternative<topics::Commit>(command.command.what);

  std::vector<topics::Event> all;
  for (const auto& [topic, partitions] : command.topic_sizes) {
    if (partitions == 0) continue;
    auto& group = groups_[{command.group, topic}];
    if (!group) group = topics::make_group({.partitions = partitions});

    topics::Command topic_command{now_, command.command.what};
    set_generation(topic_command, generation(sender, topic));
    const auto events =
        is_standalone ? commit_standalone(*group, topic_command) : group->apply(topic_command);
    for (const topics::Event& event : events) track(command.group, topic, event);
    all.insert(all.end(), events.begin(), events.end());
  }
  return all;
}

/// Updates the sender's membership and removes members whose sessions have expired.
void Groups::update_members(const GroupCommand& command, const MemberId& sender) {
  if (std::holds_alternative<topics::Join>(command.command.what)) {
    Member& member = members_[sender];
    member = {.subscribed = command.topic_sizes, .join_count = member.join_count + 1};
  }
  if (std::holds_alternative<topics::Leave>(command.command.what)) members_.erase(sender);
  const auto known = members_.find(sender);
  if (known != members_.end()) known->second.last_heartbeat = now_;
  std::erase_if(members_, [this](const auto& member) {
    const Time end = member.second.last_heartbeat + topics::GroupConfig().session_timeout;
    return !member.second.is_waiting() && end <= now_;
  });
}

/// Returns the generation of the member's latest assignment in this topic, or 0.
std::uint64_t Groups::generation(const MemberId& member, const std::string& topic) const {
  const auto found = members_.find(member);
  if (found == members_.end()) return 0;
  const auto assigned = found->second.assigned.find(topic);
  return assigned == found->second.assigned.end() ? 0 : assigned->second.generation;
}

void Groups::track(const std::string& group, const std::string& topic, const topics::Event& event) {
  if (const auto* const done = std::get_if<topics::Committed>(&event)) {
    positions_[{group, topic, done->partition}] = done->position;
  }

  const auto* const assigned = std::get_if<topics::Assigned>(&event);
  if (assigned == nullptr) return;
  for (const auto& [partition, position] : assigned->partitions) {
    const auto committed = positions_.find({group, topic, partition});
    if (committed != positions_.end()) committed->second = position;
  }

  const auto found = members_.find({group, assigned->member});
  if (found == members_.end()) return;
  Member& member = found->second;

  member.last_heartbeat = now_;
  const bool was_waiting = member.is_waiting();
  topics::Assigned& last = member.assigned[topic];
  if (!was_waiting && !have_same_partitions(last, *assigned)) member.must_join = true;
  last = *assigned;
}

const Groups::Member* Groups::find(const std::string& group, const std::string& member) const {
  const auto found = members_.find({group, member});
  return found == members_.end() ? nullptr : &found->second;
}

std::int64_t Groups::position(const std::string& group, const std::string& topic,
                              std::uint32_t partition) const {
  const auto found = positions_.find({group, topic, partition});
  return found == positions_.end() ? -1 : static_cast<std::int64_t>(found->second);
}

}  // namespace octet::kafka
