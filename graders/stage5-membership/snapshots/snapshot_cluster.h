#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/coverage.h"
#include "graders/stage4-raft/any-log/nemesis.h"
#include "graders/stage4-raft/cluster.h"
#include "runtime/description.h"
#include "stage5-membership/api/solution.h"

namespace octet::raft::grader {

struct Setup {
  std::size_t members = 3;  // at the start
  std::size_t spares = 0;   // more servers, which are no members yet
  /// Each application saves a snapshot after this number of commands, and never if it is 0. Writing
  /// it takes as long as `snapshot_delay` more commands.
  std::size_t snapshot_interval = 0;
  std::size_t snapshot_delay = 0;
  std::size_t state_bytes = 50;  // the size of a state
  std::size_t max_bytes = Config().max_bytes;
  bool expects_short_logs = false;  // after each snapshot (5c.1)
};

/// The cluster of stage 4, whose applications save snapshots and change the members.
///
/// The world also fails when a server installs a state that no application has saved, or no newer
/// one than its application has, and when it reports a change that nobody has asked for.
class SnapshotCluster : public Cluster {
 public:
  SnapshotCluster(World& world, const Setup& setup, const Config& timeouts = {});

  void reconnect_and_expect_progress() {
    connect_all();
    expect_progress();
  }

  // Snapshots.

  std::size_t chunk_count() const { return setup_.state_bytes / setup_.max_bytes; }
  /// The present state of the application at this server. Requires that the server has reported a
  /// command in this incarnation.
  SaveSnapshot snapshot_of(NodeId id) const;
  void save(NodeId id, const SaveSnapshot& snapshot);
  /// The application takes one more snapshot, of this size, after its next command.
  void save_soon(NodeId id, std::size_t bytes) { applications_[id].extra_bytes = bytes; }
  void set_snapshot_interval(std::size_t commands) { setup_.snapshot_interval = commands; }

  // Members.

  /// The latest committed members, and all other servers.
  std::set<NodeId> members() const { return {members_.begin(), members_.end()}; }
  std::vector<NodeId> spares() const { return others(members_); }

  /// Asks a server for this change.
  void request_change(const std::set<NodeId>& members, NodeId at);
  /// Asks a leader for this change, and waits until the log of `replica` has it, for at most a
  /// second.
  void begin_change(const std::set<NodeId>& members, NodeId leader, NodeId replica);
  /// Asks the leader among these servers, by default of all members, until these are the members.
  void change_to(const std::set<NodeId>& members, const std::vector<NodeId>& among = {});

  /// All committed changes of the members.
  const std::map<Index, std::set<NodeId>>& changes() const { return changes_; }
  /// Whether each request for these members was committed or refused.
  bool is_answered(const std::set<NodeId>& members) const {
    return pending_changes_.at(members) <= 0;
  }
  /// Whether these servers are a majority of the members before and after the latest change, and
  /// after each change that may still be committed. A server that comes or goes does not count,
  /// because designs differ in when it starts elections.
  bool is_quorum(std::vector<NodeId> servers) const;

 private:
  /// An application at one server, in one incarnation of it.
  struct Application {
    std::uint64_t incarnation = 0;
    Index last_applied{};                      // the log up to here has led to its state
    std::optional<SaveSnapshot> pending = {};  // being written
    std::size_t due = 0;  // the number of executed commands at which that is finished
    std::optional<std::size_t> extra_bytes = {};  // see save_soon()
  };

  void send_input(NodeId id, const AnyInput& input);
  void on_output(NodeId id, const Bytes& bytes) override;
  void take_snapshot_if_due(NodeId id, Application& application);
  std::size_t matching_prefix(const Install& install) const;

  // Each takes note of an output, and returns what is wrong with it, or "".
  Description check_output(NodeId id, const Install& install);
  Description check_output(NodeId id, const MembersChanged& change);
  Description check_output(NodeId id, const ChangeRefused& refused);

  Setup setup_;
  std::map<NodeId, Application> applications_;
  std::set<std::pair<Index, std::string>> saved_;
  std::map<Index, std::set<NodeId>> changes_;
  std::map<std::set<NodeId>, int> pending_changes_;  // asked for, neither committed nor refused
};

/// Frequent snapshots of up to six chunks.
Setup random_setup(Random& random);

enum class Focus : std::uint8_t { short_logs, faulty_links, all_faults };

/// Runs the nemesis on a cluster whose members stay.
void run_with_snapshots(World& world, Focus focus);

/// States of 40 chunks.
inline const Setup chunked_setup = {.state_bytes = 4'000, .max_bytes = 100};

/// Isolates `behind`. Meanwhile all other members execute commands, and save snapshots for the same
/// indices. There are two, because a server may keep the entries since the last one.
void isolate_and_compact(World& world, SnapshotCluster& cluster, NodeId behind);

/// Runs until the application at this server has the state after all committed commands.
void expect_to_catch_up(World& world, SnapshotCluster& cluster, NodeId id);

}  // namespace octet::raft::grader
