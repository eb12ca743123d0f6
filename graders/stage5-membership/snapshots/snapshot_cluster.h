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
#include "runtime/violation.h"
#include "stage5-membership/api/solution.h"

namespace octet::raft::grader {

/// With a snapshot after every N commands, a log may hold this many times N entries (5c.1).
constexpr std::size_t max_intervals_in_log = 3;

/// Bytes that a snapshot may add to a message (5c.5) or to its record on disk (5c.1).
constexpr std::size_t snapshot_overhead = 400;

/// Catching up may take this many heartbeat intervals for each chunk (5c.5).
constexpr int heartbeats_per_chunk = 3;

struct Setup {
  std::size_t members = 3;  // initial members
  std::size_t spares = 0;   // additional servers that aren't members yet
  /// Applications take a snapshot every `snapshot_interval` commands (never if 0) and finish
  /// writing it `snapshot_delay` commands later.
  std::size_t snapshot_interval = 0;
  std::size_t snapshot_delay = 0;
  std::size_t state_bytes = 50;  // size of each snapshot
  std::size_t max_bytes = Config().max_bytes;
  bool expects_short_logs = false;  // check the log length after each snapshot (5c.1)
};

/// Extends stage 4's cluster with applications that save snapshots and change the membership.
///
/// The run also fails if a server installs a snapshot that was never saved, installs one that is no
/// newer than its application's state, or reports a change that was never requested.
class SnapshotCluster : public Cluster {
 public:
  SnapshotCluster(World& world, const Setup& setup, const Config& timeouts = {});

  void reconnect_and_expect_progress() {
    connect_all();
    expect_progress();
  }

  // Snapshots.

  std::size_t chunk_count() const { return setup_.state_bytes / setup_.max_bytes; }
  /// Returns the application's current state, which requires that the server has reported a command
  /// in this incarnation.
  SaveSnapshot snapshot_of(NodeId id) const;
  void save(NodeId id, const SaveSnapshot& snapshot);
  /// Schedules an extra snapshot of this size after the application's next command.
  void save_soon(NodeId id, std::size_t bytes) { applications_[id].extra_bytes = bytes; }
  void set_snapshot_interval(std::size_t commands) { setup_.snapshot_interval = commands; }

  // Members.

  /// Return the latest committed members and the remaining servers, respectively.
  std::set<NodeId> members() const { return {members_.begin(), members_.end()}; }
  std::vector<NodeId> spares() const { return others(members_); }

  /// Sends ChangeMembers to server `at` without waiting for a result.
  void request_change(const std::set<NodeId>& members, NodeId at);
  /// Requests a change and waits up to a second for the entry to reach the log of `replica`.
  void begin_change(const std::set<NodeId>& members, NodeId leader, NodeId replica);
  /// Retries a change until it commits, using the leader of `among` (by default, of all members).
  void change_to(const std::set<NodeId>& members, const std::vector<NodeId>& among = {});

  /// Returns all committed membership changes, by log index.
  const std::map<Index, std::set<NodeId>>& changes() const { return changes_; }
  /// Returns whether every request for these members has been committed or rejected.
  bool is_answered(const std::set<NodeId>& members) const {
    return pending_changes_.at(members) <= 0;
  }
  /// Returns whether these servers form a majority before and after the latest change, as well as
  /// after every pending change. We exclude servers that are joining or leaving, because designs
  /// differ in when such servers start elections.
  bool is_quorum(std::vector<NodeId> servers) const;

 private:
  /// State of the application during one incarnation of a server.
  struct Application {
    std::uint64_t incarnation = 0;
    Index last_applied{};                         // last index reflected in the state
    std::optional<SaveSnapshot> pending = {};     // snapshot being written
    std::size_t due = 0;                          // command count at which `pending` is saved
    std::optional<std::size_t> extra_bytes = {};  // see save_soon()
  };

  void send_input(NodeId id, const AnyInput& input);
  void on_output(NodeId id, const Bytes& bytes) override;
  void take_snapshot_if_due(NodeId id, Application& application);
  std::size_t matching_prefix(const Install& install) const;

  // These record an output and describe any violation, or return "".
  Violation check_output(NodeId id, const Install& install);
  Violation check_output(NodeId id, const MembersChanged& change);
  Violation check_output(NodeId id, const ChangeRefused& refused);

  Setup setup_;
  std::map<NodeId, Application> applications_;
  std::set<std::pair<Index, std::string>> saved_;
  std::map<Index, std::set<NodeId>> changes_;
  std::map<std::set<NodeId>, int> pending_changes_;  // number of unresolved requests
};

/// Returns a setup with frequent snapshots of up to six chunks.
Setup random_setup(Random& random);

enum class Focus : std::uint8_t { short_logs, faulty_links, all_faults };

/// Runs the nemesis on a cluster with fixed membership.
void run_with_snapshots(World& world, Focus focus);

/// Setup in which each snapshot consists of 40 chunks.
inline const Setup chunked_setup = {.state_bytes = 4'000, .max_bytes = 100};

/// Isolates `behind` while the other members execute commands and save snapshots at the same
/// indices. We save twice, because a server is allowed to retain the entries since the previous
/// snapshot.
void isolate_and_compact(World& world, SnapshotCluster& cluster, NodeId behind);

/// Runs until this server's application reflects all committed commands.
void expect_to_catch_up(World& world, SnapshotCluster& cluster, NodeId id);

}  // namespace octet::raft::grader
