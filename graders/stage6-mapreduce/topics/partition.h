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
#include "runtime/description.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::topics::grader {

using namespace std::chrono_literals;
using grading::fail;
using grading::simulate;
using sim::World;

/// Ten times the events of a normal run, so that a run with endless messages ends soon.
inline const sim::WorldOptions limited = {.max_events = 300'000};

/// The replicas of a partition, as far as it has that many. The ids are neither contiguous nor in
/// order.
constexpr NodeId first = 17;
constexpr NodeId second = 5;
constexpr NodeId third = 31;

/// The records of a producer from this sequence on. The same arguments give the same batch.
Batch sequenced_batch(std::uint64_t producer, std::uint64_t sequence, std::uint32_t count = 1);

/// One partition in a world: its replicas, the controller that elects leaders, and clients.
///
/// The world fails when a record that clients rely on changes (CommittedLog), or when an answer
/// breaks a rule by itself.
class Partition {
 public:
  Partition(sim::World& world, std::size_t replicas, const ReplicaConfig& config = {});
  Partition(sim::World& world, std::vector<NodeId> replicas, const ReplicaConfig& config);
  Partition(const Partition&) = delete;
  Partition& operator=(const Partition&) = delete;

  const std::vector<NodeId>& replicas() const { return replicas_; }
  std::set<NodeId> all() const { return {replicas_.begin(), replicas_.end()}; }

  /// How long anything may take while the replicas are up and reach each other (6d.7).
  Duration liveness_timeout() const { return 3 * config_.max_lag; }

  // The controller.

  /// Makes a new decision, and sends it to these replicas.
  void elect(NodeId leader, const std::set<NodeId>& in_sync, const std::vector<NodeId>& recipients);
  /// Sends it to all replicas.
  void elect(NodeId leader, const std::set<NodeId>& in_sync) { elect(leader, in_sync, replicas_); }
  void elect(NodeId leader) { elect(leader, all()); }
  /// Restarts these replicas, and elects the same leader again.
  void restart(const std::vector<NodeId>& ids);
  const LeaderAndIsr& leader_and_isr() const { return leader_and_isr_; }
  /// The latest decision that a replica has got since its restart, or one with epoch 0.
  LeaderAndIsr& known_to(NodeId id) { return known_[{id, world_.incarnation(id)}]; }
  /// The present in-sync set, and those that the leader has asked for in this epoch.
  const std::vector<std::set<NodeId>>& requested_sets() const { return requested_sets_; }
  /// All in-sync sets so far.
  const std::vector<std::set<NodeId>>& in_sync_sets() const { return in_sync_sets_; }

  /// From now on, the controller does not answer the leader.
  void pause_controller() { is_controller_paused_ = true; }
  /// It has not received the requests until now, and answers the next one.
  void resume_controller() { is_controller_paused_ = false; }
  /// Waits until the leader has asked for an in-sync set with this replica, or for one without it.
  void wait_for_alter_isr(NodeId id, bool is_included);
  /// Waits until these are in sync. A failure ends with `note`.
  void wait_for_in_sync(const std::set<NodeId>& ids, const std::string& note = "");

  // Clients.

  /// A new batch of a producer that does not number its records.
  Batch batch(std::uint32_t count = 1, std::size_t bytes = 0);

  /// Sends a batch to a replica, by default to the leader. Returns the number of the call.
  std::uint64_t append(const Batch& batch, Acks acks, std::optional<NodeId> at = {});
  /// Sends a batch to the leader, and waits until all in-sync replicas have it. Returns its offset.
  Offset append_committed(const Batch& batch);

  /// The answer, if there is one.
  using Answer = std::variant<Appended, Refused, Records>;
  std::optional<Answer> answer(std::uint64_t call) const;
  bool is_acknowledged(std::uint64_t call) const;
  Offset wait_for_acknowledgement(std::uint64_t call);
  /// Waits for the answer to an Append or a Read, and expects that it is a refusal for this reason.
  void expect_refusal(std::uint64_t call, Reason reason, const std::string& why);

  std::uint64_t read(Offset offset, std::size_t max_bytes = 1'000, std::optional<NodeId> at = {});
  /// Reads at the leader, and expects an answer with records or without any.
  Records read_now(Offset offset, std::size_t max_bytes = 1'000);

  /// Reads the whole log at the leader. Expects that it has all records that clients rely on.
  void expect_log(Offset start = 0);
  /// The last one that this replica has reported since it became the leader, or 0.
  Offset high_watermark(NodeId id) { return high_watermarks_[id]; }
  /// Expects that the last HighWatermarkAdvanced of the leader names this high watermark.
  void expect_high_watermark(Offset high_watermark);

 private:
  struct Call {
    NodeId at;
    std::uint64_t trace_id = 0;  // in the trace
    Input what;
    std::optional<Answer> answer;
    LeaderAndIsr known;  // to the replica when it got the call
  };

  std::uint64_t call(NodeId at, Input what, std::uint64_t number);
  void wait_for_answer(std::uint64_t call);
  void on_output(NodeId id, const Output& output);
  void on_output(NodeId id, const AlterIsr& request);
  void on_response(NodeId id, const Answer& answer);
  Description check_response(const Call& call, const Answer& answer);
  Description check_records(NodeId leader, const Read& read, const Records& records);

  sim::World& world_;
  ReplicaConfig config_;
  std::vector<NodeId> replicas_;
  LeaderAndIsr leader_and_isr_;
  bool is_controller_paused_ = false;
  std::vector<std::set<NodeId>> requested_sets_;
  std::map<std::pair<NodeId, std::uint64_t>, LeaderAndIsr> known_;  // by replica and incarnation
  std::vector<std::set<NodeId>> in_sync_sets_;
  std::map<NodeId, Offset> high_watermarks_;  // the latest one that each replica has reported
  std::map<std::uint64_t, Call> calls_;
  CommittedLog committed_;
  std::uint64_t batches_ = 0;
};

}  // namespace octet::topics::grader
