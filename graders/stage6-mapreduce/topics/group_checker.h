#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "stage6-mapreduce/api/solution.h"

namespace octet::topics::grader {

/// A group with its log and the time. It follows who owns which partition, and ends the test when
/// the group breaks a rule. The strategy by which the group assigns partitions is free.
class GroupChecker {
 public:
  using Operation = decltype(Command::what);

  explicit GroupChecker(std::uint32_t partitions,
                        Duration session_timeout = std::chrono::seconds(10));

  /// Executes a command at this moment, and checks its events.
  void run(const Operation& what);
  void advance(Duration time) { now_ += time; }

  /// Each second, each of these members sends a heartbeat, or joins if the group has told it to.
  void keep_alive(const std::set<std::string>& members, int seconds);
  /// Expects that these members share all partitions evenly after some seconds, and keep them.
  void expect_balanced(const std::set<std::string>& members);

  /// Says something with the generation that the member got last.
  void heartbeat(const std::string& member);
  void commit(const std::string& member, std::uint32_t partition, Offset position);

  std::uint64_t generation_of(const std::string& member) const;
  /// The partitions that the member got last. It may have lost them since.
  std::set<std::uint32_t> partitions_of(const std::string& member) const;
  /// Whether the member still has them.
  bool is_active(const std::string& member) const;
  std::size_t generation_count() const { return owners_.size(); }

  /// Expects that another group, which executes the same commands, has the same events.
  void expect_deterministic_replay() const;

 private:
  struct Member {
    bool is_member = true;     // the group knows it
    bool is_waiting = true;    // it has joined, and owns nothing yet
    bool must_join = false;    // the group has told it to
    bool was_removed = false;  // since its last Assigned
    Time last_heartbeat{};
    Assigned last = {};
  };

  void expire_sessions();
  void track(const Join& join, const std::vector<Event>& events);
  void track(const Leave& leave, const std::vector<Event>& events);
  void track(const Heartbeat& heartbeat, const std::vector<Event>& events);
  void track(const Commit& commit, const std::vector<Event>& events);
  void track(const Tick&, const std::vector<Event>&) {}

  void check(const Assigned& assigned);
  void check_owner(const Assigned& assigned, std::uint32_t partition) const;
  bool is_active(const std::string& member, std::uint64_t generation) const;

  GroupConfig config_;
  std::unique_ptr<AnyGroup> group_;
  Time now_ = Time(std::chrono::seconds(100));
  std::vector<std::pair<Command, std::vector<Event>>> log_;
  std::map<std::string, Member> members_;                                 // those that are out, too
  std::map<std::uint64_t, std::map<std::uint32_t, std::string>> owners_;  // by generation
  std::map<std::uint32_t, Offset> positions_;
};

}  // namespace octet::topics::grader
