#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "graders/harness/calls.h"
#include "graders/stage3-partitioning/scenarios.h"
#include "graders/stage3-partitioning/single-leader/replica_checker.h"
#include "runtime/codec/shown.h"
#include "runtime/violation.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::single_leader::grader {

using namespace partitioning::grader;

/// Retry interval that lets hours pass in few events, exposing solutions that give up after a long
/// timeout.
inline constexpr Duration long_retry = std::chrono::minutes(5);

using Requests = grading::Calls<sim::World, Input, Output>;
using Request = Requests::Call;

/// Simulates a group of replicas together with their operator and clients, checking every response
/// as well as the invariants in replica_checker.h. Functions that wait will fail the test after
/// bound().
class Replicas {
 public:
  Replicas(sim::World& world, std::size_t size, Config config = {});
  Replicas(const Replicas&) = delete;
  Replicas& operator=(const Replicas&) = delete;

  const std::vector<NodeId>& ids() const { return config_.replicas; }
  const Config& config() const { return config_; }
  View view(NodeId id) const { return world_.view<View>(id); }
  std::vector<NodeId> others(const std::vector<NodeId>& than) const { return without(ids(), than); }
  const ReplicaChecker& checker() const { return checker_; }

  /// Returns the time allowed for making progress once faults stop (3c.12).
  Duration bound() const {
    constexpr int max_intervals = 40;
    return max_intervals * config_.retry_interval;
  }

  // Operator actions.

  /// Sends a FailOver to this replica, by default with a new epoch.
  Epoch fail_over(NodeId at) { return fail_over(at, Epoch{number_of_last_epoch_ + 1}); }
  Epoch fail_over(NodeId at, Epoch epoch);
  std::optional<NodeId> leader_of(Epoch epoch) const;  // if it is up and still leads
  /// Waits for the epoch's leader, which requires a connected quorum that includes `asked`.
  NodeId wait_for_leader(Epoch epoch, NodeId asked);
  /// Runs a failover at this replica and returns the new leader.
  NodeId elect(NodeId at) { return wait_for_leader(fail_over(at), at); }

  // Client requests, each of which returns a handle for the functions below. The request numbers
  // that a replica sees restart from 1 when it crashes.

  std::size_t submit(NodeId at, const Write& write);
  std::size_t put(NodeId at) { return submit(at, Put{"x", next_value()}); }
  std::size_t add(NodeId at) { return submit(at, Add{"counter", next_amount()}); }
  std::size_t read(NodeId at, const std::string& key, Token seen = {});
  std::string next_value();
  std::int64_t next_amount() { return static_cast<std::int64_t>(++last_value_); }

  const Request& request(std::size_t number) const { return requests_[number]; }
  /// Returns the response if one of this type has arrived, or nullptr.
  template <class Answer>
  const Answer* answer(std::size_t number) const {
    const auto& answer = request(number).end;
    return answer ? std::get_if<Answer>(&*answer) : nullptr;
  }
  /// Waits for the response and requires it to be of this type.
  template <class Answer>
  Answer expect(std::size_t number) {
    const std::string kind(codec::type_name<Answer>());
    wait_for_answer(number, kind);
    if (const Answer* it = answer<Answer>(number)) return *it;
    fail_with_answer(number, kind);
  }
  Token acknowledged(std::size_t number) { return expect<Acknowledged>(number).token; }
  Value value(std::size_t number) { return expect<Value>(number); }

  /// Submits a put, waits for Acknowledged, and returns its token.
  Token put_acknowledged(NodeId at) { return acknowledged(put(at)); }

  /// Submits a put, and waits until all replicas have applied it.
  void put_everywhere(NodeId at) { wait_until_applied(put_acknowledged(at), ids()); }
  /// Elects a leader, waits for all replicas to apply one write, and returns the leader.
  NodeId bootstrap();

  /// Runs until these replicas have applied the token's entry.
  void wait_until_applied(Token token, const std::vector<NodeId>& by);
  /// Returns true if the replica's log contains the write from this request.
  bool has_in_log(NodeId id, std::size_t request) const;

  /// Checks recovery once all faults are healed: a failover and a write succeed, logs and values
  /// converge, and every waiting read completes.
  void expect_agreement();

  /// From now on, requires an immediate response to any read whose token the replica has applied
  /// (3c.7).
  void expect_prompt_reads() { expects_prompt_reads_ = true; }

 private:
  std::size_t ask(NodeId at, std::uint64_t number, const Input& input);
  void expect_value(std::size_t read);
  bool has_applied(NodeId id, Token token) const;
  void on_output(NodeId id, const Output& output);
  Violation check_answer(const Request& request, const Acknowledged& answer);
  Violation check_answer(const Request& request, const NotLeader& answer);
  Violation check_answer(const Request& request, const Value& answer);
  Violation check_answer(const Request& request, const Lost& answer);
  Violation check_answer(const Request& request, const Busy& answer);
  Violation check_token(const Request& request, Token token);
  Violation check_durable(const Request& request, Token token);
  void wait_for_answer(std::size_t number, const std::string& kind);
  [[noreturn]] void fail_with_answer(std::size_t number, const std::string& kind) const;

  sim::World& world_;
  Config config_;
  ReplicaChecker checker_;
  std::uint64_t number_of_last_epoch_ = 0;
  std::uint64_t last_value_ = 0;
  Requests requests_;
  bool expects_prompt_reads_ = false;
};

}  // namespace octet::single_leader::grader
