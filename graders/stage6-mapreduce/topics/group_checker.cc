#include "graders/stage6-mapreduce/topics/group_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "graders/harness/graded_test.h"
#include "runtime/codec/shown.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

namespace octet::topics::grader {
namespace {

using namespace std::chrono_literals;
using grading::fail;

template <class T>
Description shown(const T& value) {
  const Shown shown = codec::shown(value);
  return describe_json(shown.name + shown.json);
}

}  // namespace

GroupChecker::GroupChecker(std::uint32_t partitions, Duration session_timeout)
    : config_{partitions, session_timeout}, group_(make_group(config_)) {
  grading::log_step(fmt::format("--- a new group for {}, with a session_timeout of {}",
                                count_of(partitions, "partition"),
                                codec::duration_text(session_timeout)));
}

void GroupChecker::run(const Operation& what) {
  grading::log_step(fmt::format("at {}, the group executes {}",
                                codec::duration_text(now_.time_since_epoch()), shown(what)));
  expire_sessions();

  const Command command{now_, what};
  const std::vector<Event> events = group_->apply(command);
  for (const Event& event : events) grading::log_step("the group says " + shown(event));
  log_.emplace_back(command, events);

  std::visit([&](const auto& content) { track(content, events); }, what);
  for (const Event& event : events) {
    if (const auto* const assigned = std::get_if<Assigned>(&event)) check(*assigned);
    if (const auto* const rejoin = std::get_if<Rejoin>(&event)) {
      members_[rejoin->member].must_join = true;
    }
  }
}

void GroupChecker::expire_sessions() {
  for (auto& [name, member] : members_) {
    if (!member.is_waiting && now_ - member.last_heartbeat >= config_.session_timeout) {
      member.is_member = false;
    }
  }
}

bool GroupChecker::is_active(const std::string& member) const {
  const auto found = members_.find(member);
  return found != members_.end() && found->second.is_member && !found->second.is_waiting;
}

bool GroupChecker::is_active(const std::string& member, std::uint64_t generation) const {
  return is_active(member) && members_.at(member).last.generation == generation;
}

void GroupChecker::track(const Join& join, const std::vector<Event>&) {
  Member& member = members_[join.member];
  if (!member.is_member && member.last.member == join.member) member.was_removed = true;
  member.is_member = true;
  member.is_waiting = true;
  member.must_join = false;
}

void GroupChecker::track(const Leave& leave, const std::vector<Event>&) {
  Member& member = members_[leave.member];
  member.is_member = false;
  member.must_join = true;  // so that keep_alive() sends a Join for this member
}

void GroupChecker::track(const Heartbeat& heartbeat, const std::vector<Event>& events) {
  if (std::ranges::contains(events, Event(Rejoin{heartbeat.member}))) return;
  if (!is_active(heartbeat.member, heartbeat.generation)) {
    fail(fmt::format("member {} has lost its partitions of generation {}, so the group must "
                     "respond to its heartbeat with Rejoin",
                     heartbeat.member, heartbeat.generation) +
         cite("6d.11"));
  }
  members_.at(heartbeat.member).last_heartbeat = now_;
}

void GroupChecker::track(const Commit& commit, const std::vector<Event>& events) {
  const bool is_owner = is_active(commit.member, commit.generation) &&
                        partitions_of(commit.member).contains(commit.partition);
  const Committed accepted{commit.member, commit.partition, commit.position};
  const Event expected = is_owner ? Event(accepted) : Event(Rejoin{commit.member});
  if (!std::ranges::contains(events, expected) ||
      (!is_owner && std::ranges::contains(events, Event(accepted)))) {
    fail(describe("member {} {} partition {} in generation {}, so the group must respond to its "
                  "commit with {}",
                  commit.member, is_owner ? "owns" : "does not own", commit.partition,
                  commit.generation, shown(expected)) +
         cite("6d.12"));
  }
  if (is_owner) positions_[commit.partition] = commit.position;
}

void GroupChecker::check(const Assigned& assigned) {
  const std::string& name = assigned.member;
  const auto member = members_.find(name);
  if (member == members_.end() || !member->second.is_member) {
    fail(fmt::format("{} gets partitions, but is not a member", name) + cite("6d.10"));
  }
  if (!owners_.empty() && assigned.generation < owners_.rbegin()->first) {
    fail(fmt::format("{} gets partitions with generation {} after generation {}", name,
                     assigned.generation, owners_.rbegin()->first) +
         cite("6d.10"));
  }
  if (member->second.was_removed && assigned.generation <= generation_of(name)) {
    fail(fmt::format("{} was evicted, so it must get a new generation, but it gets {} again", name,
                     assigned.generation) +
         cite("6d.10"));
  }

  for (const auto& [partition, position] : assigned.partitions) {
    check_owner(assigned, partition);
    const auto committed = positions_.find(partition);
    const Offset expected = committed == positions_.end() ? 0 : committed->second;
    if (position == expected) continue;
    fail(fmt::format("{} gets partition {} with position {}, but its committed position is {}",
                     name, partition, position, expected) +
         cite("6d.12"));
  }

  for (const std::uint32_t partition : partitions_of(name)) {
    if (!is_active(name) || assigned.partitions.contains(partition)) continue;
    fail(fmt::format("{} loses partition {}, but has not rejoined since it was assigned", name,
                     partition) +
         cite("6d.10").as(FailureKind::safety));
  }

  for (const auto& [partition, position] : assigned.partitions) {
    owners_[assigned.generation][partition] = name;
  }
  member->second = {.is_waiting = false, .last_heartbeat = now_, .last = assigned};
}

/// Checks that no other member owns the partition now or has owned it in this generation.
void GroupChecker::check_owner(const Assigned& assigned, std::uint32_t partition) const {
  if (partition >= config_.partitions) {
    fail(fmt::format("{} gets partition {}, but the topic has only {}", assigned.member, partition,
                     config_.partitions) +
         cite("6d.10"));
  }
  for (const auto& [name, member] : members_) {
    if (name == assigned.member || !is_active(name) ||
        !member.last.partitions.contains(partition)) {
      continue;
    }
    fail(fmt::format("{} gets partition {}, but {} has not given it up yet", assigned.member,
                     partition, name) +
         cite("6d.10").as(FailureKind::safety));
  }

  const auto generation = owners_.find(assigned.generation);
  if (generation == owners_.end()) return;
  const auto owner = generation->second.find(partition);
  if (owner == generation->second.end() || owner->second == assigned.member) return;
  fail(fmt::format("{} and {} get partition {} in the same generation", owner->second,
                   assigned.member, partition) +
       cite("6d.10"));
}

void GroupChecker::keep_alive(const std::set<std::string>& members, int seconds) {
  for (; seconds > 0; --seconds) {
    advance(1s);
    run(Tick{});
    for (const std::string& name : members) {
      const auto member = members_.find(name);
      if (member == members_.end() || member->second.must_join) {
        run(Join{name});
      } else if (!member->second.is_waiting) {
        heartbeat(name);
      }
    }
  }
}

void GroupChecker::expect_balanced(const std::set<std::string>& members) {
  constexpr int liveness_timeout = 8;  // seconds, with one heartbeat per second
  keep_alive(members, liveness_timeout);

  std::set<std::uint32_t> owned;
  std::size_t min_owned = config_.partitions;
  std::size_t max_owned = 0;
  for (const std::string& name : members) {
    const std::set<std::uint32_t> own =
        is_active(name) ? partitions_of(name) : std::set<std::uint32_t>();
    owned.insert(own.begin(), own.end());
    min_owned = std::min(min_owned, own.size());
    max_owned = std::max(max_owned, own.size());
  }

  if (owned.size() < config_.partitions) {
    fail(fmt::format("{} members are alive, but only {} of {} partitions have an owner after {} "
                     "rounds of heartbeats",
                     members.size(), owned.size(), config_.partitions, liveness_timeout) +
         cite("6d.10"));
  }
  if (max_owned > min_owned + 1) {
    fail(fmt::format(
             "the partitions must be divided evenly, but one member has {} and another has {}",
             max_owned, min_owned) +
         cite("6d.10"));
  }

  const std::size_t generations = generation_count();
  keep_alive(members, liveness_timeout);
  if (generation_count() == generations) return;
  fail("the partitions are reassigned, although the members are the same and alive" +
       cite("6d.10"));
}

void GroupChecker::heartbeat(const std::string& member) {
  run(Heartbeat{member, generation_of(member)});
}

void GroupChecker::commit(const std::string& member, std::uint32_t partition, Offset position) {
  run(Commit{member, generation_of(member), partition, position});
}

std::uint64_t GroupChecker::generation_of(const std::string& member) const {
  return members_.at(member).last.generation;
}

std::set<std::uint32_t> GroupChecker::partitions_of(const std::string& member) const {
  const auto partitions = std::views::keys(members_.at(member).last.partitions);
  return {partitions.begin(), partitions.end()};
}

void GroupChecker::expect_deterministic_replay() const {
  const auto replica = make_group(config_);
  for (const auto& [command, events] : log_) {
    if (replica->apply(command) == events) continue;
    fail(describe("two groups respond to {} differently, although they have executed the same log",
                  shown(command.what)) +
         cite("6d.10"));
  }
}

}  // namespace octet::topics::grader
