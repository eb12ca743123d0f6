#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "graders/stage4-raft/figure3.h"
#include "graders/stage4-raft/servers.h"
#include "stage4-raft/api/solution.h"

namespace octet::raft::trial {

/// The servers of one cluster in a world, and an application that proposes commands. Stage 5 adds
/// snapshots and changes of the members to it.
///
/// The world fails when a property of Figure 3 is broken (figure3.h), when a command is committed
/// more often than it was proposed, or when a wait of the test takes too long.
class Cluster {
 public:
  using Maker = std::function<NodeWith<View>(const Config&)>;

  /// The `spares` are more servers, which are no members yet.
  Cluster(World& world, std::size_t size, Config config = {}, std::size_t spares = 0,
          const Maker& make = make_server);
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;
  virtual ~Cluster() = default;

  const std::vector<NodeId>& servers() const { return servers_; }
  const Config& config() const { return config_; }
  View view(NodeId id) const { return world_.view<View>(id); }
  std::size_t majority() const { return members_.size() / 2 + 1; }
  const Figure3& figure3() const { return figure3_; }

  /// All servers except for these.
  std::vector<NodeId> others(const std::vector<NodeId>& than) const {
    return without(servers(), than);
  }

  /// The time limit for an election once all faults are over. A correct solution exceeds it in at
  /// most one of 10^9 runs.
  Duration election_bound() const { return 40 * config_.election_timeout; }
  Duration heartbeats(int count) const { return count * config_.heartbeat_interval; }

  // Leaders. By default, `among` are all members.

  /// Those of the servers that are up and lead.
  std::vector<NodeId> leaders(const std::vector<NodeId>& among = {}) const;

  /// Runs until one of the servers leads in the latest term that any of them has reached. If a
  /// majority is connected, this takes at most election_bound() (4a.6).
  NodeId wait_for_leader(const std::vector<NodeId>& among = {});

  /// Runs until one server has led for a second, so that all servers know it.
  NodeId wait_for_a_settled_leader(const std::vector<NodeId>& among = {});

  /// The same, and then until all members have committed a command.
  NodeId wait_for_a_working_leader();

  // Commands.

  /// Proposes a new command at this server, and returns the command. `bytes` is its least size.
  std::string propose(NodeId at, std::size_t bytes = 0);
  void propose(NodeId at, const std::string& command);
  void propose_many(NodeId at, std::size_t count, std::size_t bytes = 0);

  /// Proposes a new command at a random server, every `every` until `until`. Most of these servers
  /// do not lead.
  void keep_proposing(Duration every, Duration until);

  bool is_committed(const std::string& command) const { return executed_.contains(command); }
  bool has_executed(NodeId id, const std::string& command) const;

  /// Whether this server has an entry with this command in its log, committed or not.
  bool has_in_log(NodeId id, const std::string& command) const;

  /// The index after the last entry of this server's log.
  Index end_of_log(NodeId id) const;

  /// Runs until a server that its leader reaches has the command in its log.
  void wait_until_in_log(const std::string& command, NodeId id, Duration within);

  /// Runs until all servers `at` have reported the command as Committed.
  void wait_until_committed(const std::string& command, const std::vector<NodeId>& at,
                            Duration within);

  /// Proposes a new command to the leader of these servers, by default of all members, and runs
  /// until all of them have committed it. Retries if the leader changes.
  void expect_progress(const std::vector<NodeId>& among = {});

  /// Requires that all servers are up and connected. Runs until all of them have the same log,
  /// which ends with a new command, and have applied all committed commands.
  void expect_agreement();

  // Steering: which servers are connected, and which one leads (steering.cc).

  /// Connects the servers of each group with each other and with no other server. A server in no
  /// group is isolated. Rules of the test for single messages stay in force. Resumes the servers of
  /// all groups.
  void connect(const std::vector<std::vector<NodeId>>& groups);
  void connect_all() { connect({servers_}); }

  /// Runs until these voters have elected `chosen`. Meanwhile the voters are connected with
  /// `chosen` only, and all other servers are paused until connect() names them. Requires that the
  /// log of `chosen` is as up to date as those of the voters.
  ///
  /// Throws NotSteered if another one of them wins. No rule says which of several servers wins, and
  /// a server that asks before it starts an election may get no answer from an old leader.
  void elect(NodeId chosen, const std::vector<NodeId>& voters);

 protected:
  virtual void hear(NodeId id, const Bytes& bytes);

  World& world_;
  Config config_;
  std::vector<NodeId> servers_;
  std::vector<NodeId> members_;  // the latest committed ones
  Figure3 figure3_;
  std::map<std::string, std::set<NodeId>> executed_;  // by whom, in any of their lives

 private:
  const std::vector<NodeId>& or_members(const std::vector<NodeId>& among) const {
    return among.empty() ? members_ : among;
  }
  void refuse(NodeId id, const std::string& command);
  void check_proposed(NodeId id, const std::string& command);

  std::uint64_t last_command_ = 0;
  std::map<std::string, std::uint64_t> proposed_;  // how many times, minus the refusals
  std::map<std::string, std::uint64_t> times_;     // how many times each command is committed
  std::size_t counted_ = 0;
};

struct NotSteered {};

/// Makes a scenario end, without a failure, where Cluster::elect() throws NotSteered.
std::function<void(World&)> steered(std::function<void(World&)> scenario);

/// Makes a leader that can send but not receive, so that it never hears of a later term. Expects
/// the others to elect two new leaders, one after the other.
void elect_beside_a_deaf_leader(World& world, Cluster& cluster);

}  // namespace octet::raft::trial
