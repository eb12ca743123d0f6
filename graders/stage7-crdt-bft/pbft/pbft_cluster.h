#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "graders/stage7-crdt-bft/byzantine/replicas.h"
#include "graders/stage7-crdt-bft/pbft/pbft_history.h"
#include "runtime/text/description.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::pbft::grader {

using namespace byzantine;

/// Stops a message storm after ten times the events of a normal run.
inline const sim::WorldOptions limited = {.max_events = 500'000};

/// Constant latency ensures that NEW-VIEW arrives before the view's first proposal, and allows a
/// test to inject a fault between two phases.
inline const sim::WorldOptions fixed_latency = {
    .network = {.min_latency = 10ms, .max_latency = 10ms}, .max_events = 2'000'000};

/// Simulated replicas and clients, where any violation by a correct node fails the run (see
/// History). Byzantine nodes can be twins, misconfigured nodes or forgers.
class Cluster : public Replicas<Config> {
 public:
  struct Setup {
    std::size_t replicas = 4;
    std::size_t clients = 3;
    Config common = {};
    int liveness_timeouts = 40;  // how many times request_timeout a result may take (7f.7)
    Violation stall_hint = {};   // appended to the message of a liveness failure
  };

  Cluster(sim::World& world, const Setup& setup);

  const std::vector<NodeId>& clients() const { return clients_; }
  /// Returns the primary according to the first correct replica.
  NodeId primary() const;
  std::uint64_t executed() const { return history_.size(); }

  /// How long a request may take when at most f replicas are faulty, and all others reach each
  /// other and the client (7f.7).
  Duration liveness_timeout() const { return liveness_timeouts_ * timeout_; }

  /// Returns when the request was invoked, or 0 unless it came from a correct client.
  Duration invoked_at(const Executed& request) const;

  /// Enable checks for illegal votes and oversized batches (pbft_votes.cc).
  void watch_votes(bool checks_watermarks);
  void watch_batches();
  /// Fails the run if a replica sends a stable checkpoint with mismatched signatures.
  void watch_checkpoints();
  /// Fails the run if a replica gets far ahead of its correct peers or, with `checks_timers`, times
  /// out of a view that fewer than 2f + 1 replicas have requested.
  void watch_view_changes(bool checks_timers);

  // Clients.

  /// Submits the client's next payment, which requires the previous one to have completed.
  void pay(NodeId client);
  void pay(NodeId client, const Payment& payment);
  void pay_if_idle(NodeId client);
  void pay_all();
  void pay_all(const std::vector<NodeId>& clients);
  /// Submits a new payment after each result, up to time `until`.
  void keep_paying(NodeId client, Duration until);
  void stop_paying() { pays_until_.clear(); }
  /// Crashes a client and stops expecting a result from it.
  void crash_client(NodeId client);
  /// Drops all messages from replicas to clients until the next heal().
  void drop_replies();

  /// Runs until the client has its result.
  void expect_result(NodeId client);
  void expect_results();
  /// Expects every correct client to complete one more payment.
  void expect_progress();
  /// Makes further payments and expects all correct replicas to converge.
  void expect_agreement();
  /// Expects all correct replicas to converge without further payments.
  void expect_same_state();

 private:
  void on_client_output(NodeId client, const Result& result);
  void report_violation(const Violation& problem);
  Description describe_divergence() const;

  int liveness_timeouts_;
  Violation stall_hint_;
  std::map<std::pair<NodeId, std::uint64_t>, Duration> invoked_at_;
  std::map<NodeId, std::uint64_t> request_numbers_;  // latest number used by each client
  std::set<NodeId> pending_;                         // clients awaiting a result
  std::map<NodeId, Duration> pays_until_;
  History history_;
};

}  // namespace octet::pbft::grader
