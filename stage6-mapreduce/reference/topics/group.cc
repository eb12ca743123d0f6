#include "group.h"

#include <algorithm>
#include <utility>

namespace octet::topics {

std::vector<Event> Group::apply(const Command& command) {
  now_ = command.now;
  expire_sessions();
  std::visit([this](const auto& what) { execute(what); }, command.what);

  const auto is_waiting = [](const auto& member) { return member.second.is_waiting; };
  if (is_rebalancing_ && std::ranges::all_of(members_, is_waiting)) begin_generation();
  return std::exchange(events_, {});
}

void Group::expire_sessions() {
  const auto is_over = [this](const auto& member) {
    return !member.second.is_waiting && member.second.expires_at <= now_;
  };
  if (std::erase_if(members_, is_over) > 0) is_rebalancing_ = true;
}

void Group::execute(const Join& join) {
  members_[join.member].is_waiting = true;
  is_rebalancing_ = true;
}

void Group::execute(const Leave& leave) {
  if (members_.erase(leave.member) > 0) is_rebalancing_ = true;
}

/// Heartbeats don't renew a session during a rebalance, since a member that fails to rejoin could
/// otherwise block the group forever.
void Group::execute(const Heartbeat& heartbeat) {
  Member* const member = active_member(heartbeat.member, heartbeat.generation);
  if (member == nullptr || is_rebalancing_) {
    events_.push_back(Rejoin{heartbeat.member});
  } else {
    member->expires_at = now_ + config_.session_timeout;
  }
}

/// During a rebalance, a member can still commit its progress before rejoining.
void Group::execute(const Commit& commit) {
  const auto owner = owners_.find(commit.partition);

  if (active_member(commit.member, commit.generation) == nullptr || owner == owners_.end() ||
      owner->second != commit.member) {
    events_.push_back(Rejoin{commit.member});
    return;
  }

  positions_[commit.partition] = commit.position;
  events_.push_back(Committed{commit.member, commit.partition, commit.position});
}

Group::Member* Group::active_member(const std::string& name, std::uint64_t generation) {
  const auto member = members_.find(name);
  const bool works =
      member != members_.end() && !member->second.is_waiting && generation == generation_;
  return works ? &member->second : nullptr;
}

/// Assigns the partitions to the members in round-robin order.
void Group::begin_generation() {
  is_rebalancing_ = false;
  ++generation_;

  std::uint32_t first = 0;
  for (auto& [name, member] : members_) {
    member = {.is_waiting = false, .expires_at = now_ + config_.session_timeout};
    Assigned assigned{name, generation_, {}};
    for (std::size_t partition = first++; partition < config_.partitions;
         partition += members_.size()) {
      const auto number = static_cast<std::uint32_t>(partition);
      owners_[number] = name;
      assigned.partitions[number] = positions_[number];
    }
    events_.push_back(std::move(assigned));
  }
}

}  // namespace octet::topics
