#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "graders/stage4-raft/any-log/agreement.h"
#include "graders/stage4-raft/servers.h"

namespace octet::raft::grader {

/// The servers of a replicated log in a world, and an application that proposes commands. It knows
/// no protocol: each of the four adds what only its own servers promise.
///
/// The world fails when the servers disagree (agreement.h), or when a wait of the test takes too
/// long.
class LogCluster {
 public:
  LogCluster(const LogCluster&) = delete;
  LogCluster& operator=(const LogCluster&) = delete;
  virtual ~LogCluster() = default;

  const std::vector<NodeId>& servers() const { return servers_; }
  const Citations& citations() const { return citations_; }
  std::size_t majority() const { return members_.size() / 2 + 1; }

  /// All servers except for these.
  std::vector<NodeId> others(const std::vector<NodeId>& than) const {
    return without(servers(), than);
  }

  /// The status of a server, or its last one if it is down.
  virtual Status status(NodeId id) const = 0;

  /// A number that changes when the server promises something that its status does not show.
  virtual std::uint64_t promise_fingerprint(NodeId id) const = 0;

  /// Without disks, a protocol survives only some crashes (may_lose_state() in servers.h).
  virtual bool has_disks() const { return true; }
  bool may_crash(NodeId id) const;

  Duration election_timeout() const { return election_timeout_; }
  /// The time limit for an election once all faults are over. A correct solution exceeds it in at
  /// most one of 10^9 runs.
  Duration election_bound() const { return 40 * election_timeout_; }
  Duration heartbeats(int count) const { return count * heartbeat_interval_; }

  /// Connects the servers of each group with each other and with no other server. A server in no
  /// group is isolated. Rules of the test for single messages stay in force. Resumes the servers of
  /// all groups.
  void connect(const std::vector<std::vector<NodeId>>& groups);
  void connect_all() { connect({servers_}); }

  // Leaders. By default, `among` are all members.

  /// Those of the servers that are up and lead.
  std::vector<NodeId> leaders(const std::vector<NodeId>& among = {}) const;

  /// Runs until one of the servers leads in the latest term that any of them has reached. If a
  /// majority is connected, this takes at most election_bound().
  NodeId wait_for_leader(const std::vector<NodeId>& among = {});

  /// Runs until one server has led for a second, so that all servers know it.
  NodeId wait_for_stable_leader(const std::vector<NodeId>& among = {});

  /// The same, and then until all members have committed a command.
  NodeId wait_for_committing_leader();

  // Commands.

  /// Proposes a new command at this server, and returns the command. `bytes` is its least size.
  std::string propose(NodeId at, std::size_t bytes = 0);
  void propose(NodeId at, const std::string& command);
  void propose_many(NodeId at, std::size_t count, std::size_t bytes = 0);

  /// All committed commands, in log order, and how many of them this incarnation of a server has
  /// reported.
  const std::vector<Committed>& committed() const { return agreement_.committed(); }
  std::size_t committed_at(NodeId id) const { return agreement_.committed_at(id); }

  bool is_committed(const std::string& command) const { return executed_.contains(command); }
  bool has_executed(NodeId id, const std::string& command) const;

  /// Runs until all servers `at` have reported the command as Committed.
  void wait_until_committed(const std::string& command, const std::vector<NodeId>& at,
                            Duration within);

  /// Proposes a new command to the leader of these servers, by default of all members, and runs
  /// until all of them have committed it. Retries if the leader changes.
  void expect_progress(const std::vector<NodeId>& among = {});

  /// Runs until these connected servers have caught up with all committed commands. Proposes none.
  void expect_to_catch_up(const std::vector<NodeId>& among);

  /// Requires that all servers are up and connected. Commits a new command, and runs until all
  /// servers have caught up.
  void expect_agreement();

 protected:
  /// The first servers are the members, `config.servers`. The `spares` are more.
  LogCluster(World& world, const consensus::Config& config, std::size_t spares,
             Citations citations);

  /// Adds all servers to the world, and returns them.
  const std::vector<NodeId>& start(const sim::Factory& make);
  void set_links(const std::vector<std::vector<NodeId>>& groups);

  virtual void on_output(NodeId id, const Bytes& bytes);
  /// Whether a server has this entry, or had it when it was last up.
  virtual bool holds(NodeId id, const Committed& committed) const = 0;
  virtual bool has_caught_up(NodeId id) const;

  World& world_;
  std::vector<NodeId> servers_;
  std::vector<NodeId> members_;  // the latest committed ones
  AgreementChecker agreement_;
  std::map<std::string, std::set<NodeId>> executed_;  // by whom, in any of their incarnations

 private:
  const std::vector<NodeId>& or_members(const std::vector<NodeId>& among) const {
    // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): callers pass no temporary
    return among.empty() ? members_ : among;
  }

  Duration election_timeout_;
  Duration heartbeat_interval_;
  Citations citations_;
  std::uint64_t last_command_ = 0;
};

}  // namespace octet::raft::grader
