#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage6-mapreduce/topics/committed_log.h"
#include "runtime/violation.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::topics::grader {

using namespace std::chrono_literals;
using grading::fail;
using grading::simulate;
using sim::World;

/// Allows ten times the events of a normal run, so that a message loop fails quickly.
inline const sim::WorldOptions limited = {.max_events = 300'000};

/// IDs of the first three replicas, which are deliberately neither contiguous nor sorted.
constexpr NodeId first = 17;
constexpr NodeId second = 5;
constexpr NodeId third = 31;

/// Returns a producer's batch starting at `sequence`, whose contents depend only on the arguments.
Batch sequenced_batch(std::uint64_t producer, std::uint64_t sequence, std::uint32_t count = 1);

/// Simulates one partition, including the replicas, the controller and clients.
///
/// The run fails if a record that clients rely on changes (see CommittedLog), or if a single
/// response violates a rule.
class Partition {
 public:
  Partition(sim::World& world, std::size_t replicas, const ReplicaConfig& config = {});
  Partition(sim::World& world, std::vector<NodeId> replicas, const ReplicaConfig& config);
  Partition(const Partition&) = delete;
  Partition& operator=(const Partition&) = delete;

  const std::vector<NodeId>& replicas() const { return replicas_; }
  std::set<NodeId> all() const { return {replicas_.begin(), replicas_.end()}; }

  /// Time limit for any operation while the replicas are up and connected (6d.7).
  Duration liveness_timeout() const { return 3 * config_.max_lag; }

  // The controller.

  /// Starts a new epoch and announces it to `recipients`, which default to all replicas.
  void elect(NodeId leader, const std::set<NodeId>& in_sync, const std::vector<NodeId>& recipients);
  void elect(NodeId leader, const std::set<NodeId>& in_sync) { elect(leader, in_sync, replicas_); }
  void elect(NodeId leader) { elect(leader, all()); }
  /// Restarts these replicas and reelects the same leader.
  void restart(const std::vector<NodeId>& ids);
  const LeaderAndIsr& leader_and_isr() const { return leader_and_isr_; }
  /// Returns the latest decision sent to a replica's current incarnation, or one with epoch 0.
  LeaderAndIsr& known_to(NodeId id) { return known_[{id, world_.incarnation(id)}]; }
  /// Returns the current in-sync set, followed by the sets requested in this epoch.
  const std::vector<std::set<NodeId>>& requested_sets() const { return requested_sets_; }
  /// Returns the in-sync set of every epoch so far.
  const std::vector<std::set<NodeId>>& in_sync_sets() const { return in_sync_sets_; }

  /// Makes the controller ignore AlterIsr requests until resumed.
  void pause_controller() { is_controller_paused_ = true; }
  /// Requests ignored during the pause are lost, so the leader has to retry.
  void resume_controller() { is_controller_paused_ = false; }
  /// Waits until the leader requests an in-sync set that includes or excludes this replica.
  void wait_for_alter_isr(NodeId id, bool is_included);
  /// Waits until the in-sync set equals `ids`, adding `note` to any failure message.
  void wait_for_in_sync(const std::set<NodeId>& ids, const std::string& note = "");

  // Clients.

  /// Returns a unique batch from a producer without sequence numbers.
  Batch batch(std::uint32_t count = 1, std::size_t bytes = 0);

  /// Sends a batch to a replica (by default the leader) and returns the call number.
  std::uint64_t append(const Batch& batch, Acks acks, std::optional<NodeId> at = {});
  /// Appends a batch with Acks::all, waits for the acknowledgment and returns the offset.
  Offset append_committed(const Batch& batch);

  using Answer = std::variant<Appended, Refused, Records>;
  std::optional<Answer> answer(std::uint64_t call) const;
  bool is_acknowledged(std::uint64_t call) const;
  Offset wait_for_acknowledgement(std::uint64_t call);
  /// Waits for the response to an Append or a Read, which must be a rejection for this reason.
  void expect_refusal(std::uint64_t call, Reason reason, const Violation& why);

  /// Sends a Read to a replica (by default the leader) and returns the call number.
  std::uint64_t read(Offset offset, std::size_t max_bytes = 1'000, std::optional<NodeId> at = {});
  /// Reads from the leader and requires a successful response, which can be empty.
  Records read_now(Offset offset, std::size_t max_bytes = 1'000);

  /// Reads the leader's log from `start` and checks that no record that clients rely on is missing.
  void expect_log(Offset start = 0);
  /// Returns the last high watermark that this replica reported since becoming leader, or 0.
  Offset high_watermark(NodeId id) { return high_watermarks_[id]; }
  /// Checks the value of the leader's last HighWatermarkAdvanced.
  void expect_high_watermark(Offset high_watermark);

 private:
  struct Call {
    NodeId at;
    std::uint64_t trace_id = 0;
    Input what;
    std::optional<Answer> answer;
    LeaderAndIsr known;  // the replica's latest decision at the time of the call
  };

  std::uint64_t call(NodeId at, Input what, std::uint64_t number);
  void wait_for_answer(std::uint64_t call);
  void on_output(NodeId id, const Output& output);
  void on_output(NodeId id, const AlterIsr& request);
  void on_response(NodeId id, const Answer& answer);
  Violation check_response(const Call& call, const Answer& answer);
  Violation check_records(NodeId leader, const Read& read, const Records& records);

  sim::World& world_;
  ReplicaConfig config_;
  std::vector<NodeId> replicas_;
  LeaderAndIsr leader_and_isr_;
  bool is_controller_paused_ = false;
  std::vector<std::set<NodeId>> requested_sets_;
  std::map<std::pair<NodeId, std::uint64_t>, LeaderAndIsr> known_;  // by replica and incarnation
  std::vector<std::set<NodeId>> in_sync_sets_;
  std::map<NodeId, Offset> high_watermarks_;  // as last reported by each replica
  std::map<std::uint64_t, Call> calls_;
  CommittedLog committed_;
  std::uint64_t batches_ = 0;
};

}  // namespace octet::topics::grader
