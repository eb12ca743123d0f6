#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "graders/stage4-raft/any-log/agreement.h"
#include "graders/stage4-raft/servers.h"

namespace octet::raft::grader {

/// Protocol-independent test fixture with the simulated servers of a replicated log and an
/// application that proposes commands. Each protocol's subclass adds its own checks.
///
/// The run fails if the servers disagree (agreement.h) or a wait times out.
class LogCluster {
 public:
  LogCluster(const LogCluster&) = delete;
  LogCluster& operator=(const LogCluster&) = delete;
  virtual ~LogCluster() = default;

  const std::vector<NodeId>& servers() const { return servers_; }
  const Citations& citations() const { return citations_; }
  std::size_t majority() const { return members_.size() / 2 + 1; }

  /// Returns all servers that are not in `than`.
  std::vector<NodeId> others(const std::vector<NodeId>& than) const {
    return without(servers(), than);
  }

  /// Returns a server's status, or the last one observed if the server is down.
  virtual Status status(NodeId id) const = 0;

  /// Returns a number that changes when the server makes a promise that Status omits, such as a
  /// vote.
  virtual std::uint64_t promise_fingerprint(NodeId id) const = 0;

  /// Diskless protocols tolerate only certain crashes (see may_lose_state() in servers.h).
  virtual bool has_disks() const { return true; }
  bool may_crash(NodeId id) const;

  Duration election_timeout() const { return election_timeout_; }
  /// Time limit for an election after all faults have healed (4a.6), which a correct solution will
  /// exceed in at most one of 10^9 runs.
  Duration election_bound() const { return 40 * election_timeout_; }
  Duration heartbeats(int count) const { return count * heartbeat_interval_; }

  /// Connects exactly the servers that share a group, isolating any that are not listed, and
  /// resumes the listed servers if paused. Per-message filters such as drop() remain in effect.
  void connect(const std::vector<std::vector<NodeId>>& groups);
  void connect_all() { connect({servers_}); }

  // Finding leaders, where an empty `among` means all members.

  /// Returns the running servers that consider themselves leader.
  std::vector<NodeId> leaders(const std::vector<NodeId>& among = {}) const;

  /// Runs until a server in `among` is the leader of the highest term that any of them has reached.
  /// The test fails after election_bound(), so a majority has to be connected.
  NodeId wait_for_leader(const std::vector<NodeId>& among = {});

  /// Runs until one server has been leader for a second, long enough for all servers to find out.
  NodeId wait_for_stable_leader(const std::vector<NodeId>& among = {});

  /// Returns a stable leader, once all members have committed a command.
  NodeId wait_for_committing_leader();

  // Proposing commands and waiting for them to commit.

  /// Proposes and returns a unique command, padded to at least `bytes`.
  std::string propose(NodeId at, std::size_t bytes = 0);
  void propose(NodeId at, const std::string& command);
  void propose_many(NodeId at, std::size_t count, std::size_t bytes = 0);

  /// committed() returns all committed commands in log order. committed_at() returns how many of
  /// them a server has reported since it last started.
  const std::vector<Committed>& committed() const { return agreement_.committed(); }
  std::size_t committed_at(NodeId id) const { return agreement_.committed_at(id); }

  bool is_committed(const std::string& command) const { return executed_.contains(command); }
  bool has_executed(NodeId id, const std::string& command) const;

  /// Directs a report to whichever server holds up the ones that are `behind`: a follower whose log
  /// differs from the leader's, or else a leader that hasn't committed, or else any of them.
  Description about_replication(const std::vector<NodeId>& behind) const;

  /// Runs until all servers `at` have reported the command as Committed.
  void wait_until_committed(const std::string& command, const std::vector<NodeId>& at,
                            Duration within);

  /// Proposes a command at the leader of `among` (by default, all members) and runs until each of
  /// those servers has committed it, retrying in case the leader changes.
  void expect_progress(const std::vector<NodeId>& among = {});

  /// Runs until these connected servers have caught up, without proposing anything.
  void expect_to_catch_up(const std::vector<NodeId>& among);

  /// Commits a new command and waits for all servers, which must be up and connected, to catch up.
  void expect_agreement();

 protected:
  /// Sets up the members in `config.servers`, followed by `spares` non-member servers.
  LogCluster(World& world, const consensus::Config& config, std::size_t spares,
             Citations citations);

  /// Lets expect_progress() and expect_agreement() accept followers that report each command only
  /// once the next one arrives, for tests that aren't about progress.
  void allow_lagging_followers() { allows_lag_ = true; }

  /// Adds all servers to the world, and returns them.
  const std::vector<NodeId>& start(const sim::Factory& make);
  void set_links(const std::vector<std::vector<NodeId>>& groups);

  virtual void on_output(NodeId id, const Bytes& bytes);
  /// Whether a server has this entry, or had it when it was last up.
  virtual bool holds(NodeId id, const Committed& committed) const = 0;
  virtual bool has_caught_up(NodeId id) const;
  /// Returns where this protocol's View shows a field of Status.
  virtual std::string path_of(const std::string& field) const { return "status." + field; }

  World& world_;
  std::vector<NodeId> servers_;
  std::vector<NodeId> members_;  // latest committed configuration
  AgreementChecker agreement_;
  std::map<std::string, std::set<NodeId>> executed_;  // servers that ever reported each command

 private:
  const std::vector<NodeId>& or_members(const std::vector<NodeId>& among) const {
    // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): callers pass no temporary
    return among.empty() ? members_ : among;
  }

  Duration election_timeout_;
  Duration heartbeat_interval_;
  Citations citations_;
  std::uint64_t last_command_ = 0;
  bool allows_lag_ = false;
  bool has_seen_lag_ = false;
};

}  // namespace octet::raft::grader
