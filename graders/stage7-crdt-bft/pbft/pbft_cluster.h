#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "graders/stage7-crdt-bft/byzantine.h"
#include "graders/stage7-crdt-bft/pbft/pbft_history.h"
#include "runtime/description.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::pbft::grader {

using namespace byzantine;

/// Ten times the events of a normal run, so that a run with endless messages ends soon.
inline const sim::WorldOptions limited = {.max_events = 500'000};

/// Every message takes equally long. So a new view arrives before its first proposal, and a test
/// can act between two phases.
inline const sim::WorldOptions fixed_latency = {
    .network = {.min_latency = 10ms, .max_latency = 10ms}, .max_events = 2'000'000};

/// The replicas and their clients in a world. The world fails when a correct replica or client does
/// something wrong (History). Byzantine nodes are twins, nodes with another configuration, and
/// impostors.
class Cluster : public Replicas<Config> {
 public:
  struct Setup {
    std::size_t replicas = 4;
    std::size_t clients = 3;
    Config common = {};
    /// The replica with this index gets another configuration, so it is Byzantine.
    std::optional<std::size_t> misconfigured = {};
    std::function<Config(const Cluster&, NodeId)> misconfigure = {};
  };

  Cluster(sim::World& world, const Setup& setup);

  const std::vector<NodeId>& clients() const { return clients_; }
  /// The primary, as the first correct replica sees it.
  NodeId primary() const;
  std::uint64_t executed() const { return history_.size(); }
  std::size_t finished() const { return finished_; }

  /// How long a request may take when at most f replicas are faulty, and all others reach each
  /// other and the client (7f.7).
  Duration liveness_timeout() const { return 40 * Config().request_timeout; }

  // Byzantine nodes.

  /// Adds an instance of this Byzantine node that pretends to be somebody else. Returns its
  /// address.
  NodeId add_impostor(NodeId faulty, NodeId claimed, std::unique_ptr<AnyNode> node);
  /// The client asks for two payments with one number. Its results do not count.
  void send_conflicting_requests(NodeId client);

  // Clients.

  /// The client asks for its next payment. It must have the result of the last one.
  void pay(NodeId client);
  void pay(NodeId client, const Payment& payment);
  void pay_all();
  void pay_all(const std::vector<NodeId>& clients);
  /// The client pays again after each result, until this time.
  void keep_paying(NodeId client, Duration until);
  void stop_paying() { pays_until_.clear(); }
  /// The client crashes, so nobody expects its result.
  void crash_client(NodeId client);
  /// The clients receive no reply, until the world heals.
  void drop_replies();

  /// Runs until the client has its result.
  void expect_result(NodeId client);
  void expect_results();
  /// Expects that each client that is up can pay once more.
  void expect_progress();
  /// Expects that after further payments all correct replicas that are up reach the same state.
  void expect_agreement();
  /// Expects the same without further payments.
  void expect_same_state();

 private:
  void on_client_output(NodeId client, const Result& result);
  void report_violation(const Description& problem);
  Description describe_divergence() const;

  std::vector<NodeId> clients_;
  std::map<NodeId, std::uint64_t> request_numbers_;  // of each client's latest request
  std::set<NodeId> pending_;                         // clients without a result
  std::map<NodeId, Duration> pays_until_;
  std::size_t finished_ = 0;
  History history_;
};

}  // namespace octet::pbft::grader
