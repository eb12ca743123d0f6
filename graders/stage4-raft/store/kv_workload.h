#pragma once

#include "graders/harness/processes/workload.h"
#include "graders/stage4-raft/store/kv_history.h"
#include "stage4-raft/api/solution.h"

namespace octet::kv::grader {

/// `caller` identifies a logical client in the history, which makes one call at a time.
struct IssuedCall {
  Operation operation;
  std::uint64_t caller = 0;
};

/// Runs five servers and three clients as real processes, with four calls in flight per client, and
/// checks that the history is linearizable.
class KvWorkload : public grading::Workload<IssuedCall, ClientOutput> {
 public:
  explicit KvWorkload(grading::Random random)
      : Workload(/*servers=*/{11, 12, 13, 14, 15}, /*clients=*/{71, 72, 73}, cite("4d.6"), random),
        random_(random) {}

 private:
  bool is_client(NodeId id) const { return id >= clients().front(); }

  std::unique_ptr<AnyNode> make(NodeId id) const override {
    if (!is_client(id)) return make_kv_server(config_, consensus::Algorithm::raft);
    return make_kv_client({.servers = servers(), .retry_interval = std::chrono::milliseconds(100)});
  }

  std::string name(NodeId id) const override {
    return fmt::format("{} {}", is_client(id) ? "client" : "server", id.value);
  }

  void on_start(NodeId id) override {
    if (!is_client(id)) return;
    constexpr int calls_in_flight = 4;
    for (int i = 0; i < calls_in_flight; ++i) invoke(id, new_caller(id));
  }

  bool on_end(NodeId client, std::size_t call, const ClientOutput& output) override {
    const auto& [operation, caller] = calls()[call].what;
    const auto* done = std::get_if<Done>(&output);
    if (done != nullptr) {
      if (!fits(operation, done->result)) {
        grading::fail(name(client) + " returns a result of the wrong kind for an operation" +
                      cite("4d.1"));
      }
      record_result(history_, call, done->result);
      if (const auto* got = std::get_if<Value>(&done->result))
        seen_[history_.key(call)] = got->value;
    }

    if (std::holds_alternative<Failed>(output)) history_.fail(call);

    // An Unknown call can take effect at any later time, so it stays open in the history and we
    // continue under a new caller id.
    invoke(client, std::holds_alternative<Unknown>(output) ? new_caller(client) : caller);
    return done != nullptr;
  }

  void scale_timeouts(int factor) override {
    config_.election_timeout *= factor;
    config_.heartbeat_interval *= factor;
  }

  void check_after_round() const override {
    for (const char key : keys) {
      const std::string problem = history_.why_not_linearizable({key});
      if (problem.empty()) continue;
      grading::fail("the results of the clients are not linearizable" + cite("4d.1") + ": " +
                    problem);
    }
  }

  /// Numbers the callers of client 71 as 71001, 71002 and so on.
  std::uint64_t new_caller(NodeId client) { return client.value * 1'000UL + ++callers_[client]; }

  void invoke(NodeId client, std::uint64_t caller) {
    const Call call{calls().next_number(client), random_operation()};
    history_.invoke(caller, invocation_of(call.operation));
    calls().begin(client, call.number, {call.operation, caller});
    processes().input(client, encode(ClientInput(call)));
  }

  /// Mostly appends, because a Put would hide earlier writes that were lost.
  Operation random_operation() {
    const std::string key(1, keys[random_.below(keys.size())]);
    const std::string value = fmt::format("{},", calls().size());
    const std::uint64_t kind = random_.below(16);
    if (kind < 1) return Put{key, value};
    if (kind < 3) return Cas{key, seen_[key], value};
    if (kind < 8) return Get{key};
    return Append{key, value};
  }

  static constexpr std::string_view keys = "xyz";  // one character each

  raft::Config config_{.servers = servers(),
                       .election_timeout = std::chrono::milliseconds(150),
                       .heartbeat_interval = std::chrono::milliseconds(50)};
  grading::Random random_;
  checker::Recorder history_;                // uses the same call numbers as calls()
  std::map<NodeId, std::uint64_t> callers_;  // number of callers created per client
  std::map<std::string, std::string> seen_;  // last value read from each key
};

}  // namespace octet::kv::grader
