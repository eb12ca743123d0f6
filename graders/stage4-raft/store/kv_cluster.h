#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "graders/harness/world/cut.h"
#include "graders/stage4-raft/servers.h"
#include "graders/stage4-raft/store/kv_history.h"
#include "graders/stage4-raft/store/replica_checker.h"
#include "graders/stage4-raft/store/wrong_result.h"
#include "runtime/sim/world.h"
#include "stage4-raft/api/solution.h"

namespace octet::kv::grader {

using namespace raft::grader;  // for the helpers in servers.h and text.h
using grading::cut;

/// Scope guard that makes every new KvCluster use `algorithm` instead of Raft, which allows the
/// challenges to run 4d's scenarios unchanged.
class ScopedAlgorithm {
 public:
  explicit ScopedAlgorithm(consensus::Algorithm algorithm) { algorithm_ = algorithm; }
  ~ScopedAlgorithm() { algorithm_ = consensus::Algorithm::raft; }
  ScopedAlgorithm(const ScopedAlgorithm&) = delete;
  ScopedAlgorithm& operator=(const ScopedAlgorithm&) = delete;

  static consensus::Algorithm algorithm() { return algorithm_; }
  /// Without disks, a test can crash a server only if a majority will retain its state.
  static bool has_disks() { return algorithm_ != consensus::Algorithm::vr; }

 private:
  static inline consensus::Algorithm algorithm_ = consensus::Algorithm::raft;
};

/// Simulates a store's servers and clients, and plays the applications that call the clients. After
/// every event, checks that the results are linearizable and that the servers agree (4d.1 to 4d.5).
class KvCluster {
 public:
  KvCluster(sim::World& world, std::size_t servers, std::size_t clients, raft::Config raft = {},
            Duration request_timeout = std::chrono::minutes(1));
  KvCluster(const KvCluster&) = delete;
  KvCluster& operator=(const KvCluster&) = delete;

  /// Adds a client, filling in `config.servers` with all servers.
  NodeId add_client(ClientConfig config);

  const std::vector<NodeId>& servers() const { return raft_.servers; }
  const std::vector<NodeId>& clients() const { return clients_; }
  const raft::Config& raft() const { return raft_; }
  const ClientConfig& client_config(NodeId client) const { return configs_.at(client); }
  /// Returns a server's status as of the last time that it had no pending disk writes.
  Status status(NodeId server) const { return replica_checker_.status(server); }
  View view(NodeId server) const { return world_.view<View>(server); }
  std::vector<NodeId> others(NodeId than) const { return raft::grader::without(servers(), {than}); }

  /// Time limit for an election plus a call after all faults have healed (4d.6).
  Duration bound() const { return 40 * raft_.election_timeout; }

  /// Runs until a server in `among` (by default, all running servers) is the leader of the highest
  /// term that any of them has reached.
  NodeId wait_for_leader(const std::vector<NodeId>& among = {});

  /// Starts a call at this client. Returns an index to pass to record() or is_done().
  std::size_t call(NodeId client, const Operation& operation);
  const CallRecord& record(std::size_t call) const { return calls_[call]; }
  bool is_done(std::size_t call) const;
  /// Returns the result of a call that completed as Done.
  const Result& result(std::size_t call) const { return std::get<Done>(*record(call).end).result; }
  std::vector<std::size_t> open_calls() const { return calls_.open(); }

  /// Runs until the call completes with any outcome.
  const CallRecord& wait_for_end(std::size_t call);

  /// Runs until the call is Done, failing the test on Failed, on Unknown, or when time is up.
  Result wait_until_done(std::size_t call);
  Result execute(NodeId client, const Operation& operation) {
    return wait_until_done(call(client, operation));
  }
  std::string get(NodeId client, const std::string& key);

  /// Executes the operation and fails the test unless the result is `expected`.
  void expect_result(NodeId client, const Operation& operation, const Result& expected);
  void expect_value(NodeId client, const std::string& key, const std::string& expected) {
    expect_result(client, Get{key}, Value{expected});
  }

  /// Crashes and restarts the client, after letting it handle any events that are already due.
  void restart(NodeId client) {
    world_.run_for(0ms);
    world_.crash(client);
    world_.restart(client);
  }

  /// Restarts a crashed server. If the protocol has no disk, also waits until the server recovers.
  void recover(NodeId server);

  /// Makes a final write and expects all servers to converge on the same values.
  void expect_agreement();

  /// Expects that the first server's View has no key with an empty value.
  void expect_no_empty_values() const;

 private:
  /// Adds time to bound() for the entries that some server has yet to commit. A store may log every
  /// retry during an outage, and its leader may then back up by one entry per round trip.
  Duration bound_with_backlog() const;

  void on_output(NodeId client, const ClientOutput& output);
  void end(std::size_t call, const ClientOutput& how);
  std::uint32_t free_lane(NodeId client) const;

  sim::World& world_;
  raft::Config raft_;
  std::map<NodeId, ClientConfig> configs_;
  std::vector<NodeId> clients_;
  Calls calls_;
  std::map<std::uint32_t, std::size_t> lanes_;  // the latest call of each lane in the trace
  checker::Recorder history_;                   // uses the same call numbers as calls_
  ReplicaChecker replica_checker_;
};

}  // namespace octet::kv::grader
