#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "stage6-mapreduce/api/solution.h"

namespace octet::kafka {

/// Topics with their numbers of partitions. A topic that does not exist has 0.
using TopicSizes = std::map<std::string, std::uint32_t>;

/// A record of the topic in which all consumer groups are kept.
struct GroupCommand {
  std::uint64_t call = 0;  // identifies the result for the broker that wrote it
  std::string group;
  TopicSizes topic_sizes;
  topics::Command command;  // without a generation, because each topic has another one
};

/// All consumer groups. Any broker gets the same ones when it executes the same commands.
class Groups {
 public:
  struct Member {
    TopicSizes subscribed;
    std::int32_t join_count = 0;  // Kafka's clients know this as the generation
    Time last_heartbeat{};
    std::map<std::string, topics::Assigned> assigned = {};  // by topic
    /// A group can assign other partitions to a member that has not joined again. Kafka's clients
    /// learn that only when they join.
    bool must_join = false;

    /// It has joined, and has no partitions of some topic yet.
    bool is_waiting() const;
  };

  /// A Commit without a member counts if the group has no members.
  std::vector<topics::Event> apply(const GroupCommand& command);

  /// Null if there is no such member.
  const Member* find(const std::string& group, const std::string& member) const;

  /// Where a new owner of the partition begins. -1 until the first commit, which makes the client
  /// apply its `auto.offset.reset`.
  std::int64_t position(const std::string& group, const std::string& topic,
                        std::uint32_t partition) const;

  /// The time of the latest command. It never goes back.
  Time now() const { return now_; }

 private:
  using MemberId = std::pair<std::string, std::string>;  // group and name

  void update_members(const GroupCommand& command, const MemberId& sender);
  std::uint64_t generation(const MemberId& member, const std::string& topic) const;
  void track(const std::string& group, const std::string& topic, const topics::Event& event);

  Time now_{};
  /// The members of a group may read different topics. So each topic has a state machine of its
  /// own.
  std::map<std::pair<std::string, std::string>, std::unique_ptr<topics::AnyGroup>> groups_;
  std::map<MemberId, Member> members_;
  std::map<std::tuple<std::string, std::string, std::uint32_t>, topics::Offset> positions_;
};

}  // namespace octet::kafka
