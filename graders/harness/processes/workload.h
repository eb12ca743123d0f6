#pragma once

#include <fmt/format.h>

#include "graders/harness/calls.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/processes/processes.h"
#include "testing/node_lists.h"

namespace octet::grading {

/// Base class for tests that send calls to a multi-process store while a nemesis injects faults.
/// Subclasses issue the calls and check the results. `Request` describes a call, and `Output` is
/// the node output that completes it (see Calls).
template <class Request, class Output>
class Workload {
 public:
  virtual ~Workload() = default;

  Processes& processes() { return processes_; }
  const std::vector<NodeId>& servers() const { return servers_; }
  /// Returns the nodes that accept calls, which can also be servers.
  const std::vector<NodeId>& clients() const { return clients_; }

  /// Starts all nodes and calls the nemesis once per round, after which we heal all faults and
  /// require each client to complete `calls` new calls. On a slow machine there will be fewer
  /// rounds, but the same verdict.
  void run(std::size_t max_rounds, std::size_t calls,
           const std::function<void(std::size_t round)>& nemesis) {
    recover(calls);

    constexpr std::size_t min_rounds = 2;
    constexpr std::chrono::seconds time_for_more_rounds{15};
    const auto deadline = processes_.now() + time_for_more_rounds;
    const auto has_time = [&] { return !is_slow_ && processes_.now() < deadline; };
    for (std::size_t round = 0; round < min_rounds || (round < max_rounds && has_time()); ++round) {
      nemesis(round);
      recover(calls);
    }
  }

 protected:
  /// `rule` is the number of the liveness rule.
  Workload(std::vector<NodeId> servers, std::vector<NodeId> clients, Citation rule, Random random)
      : servers_(std::move(servers)),
        clients_(std::move(clients)),
        rule_(std::move(rule)),
        processes_({.protocol = "octet store",
                    .nodes = joined(servers_, without(clients_, servers_)),
                    .make = [this](NodeId id) { return make(id); },
                    .name = [this](NodeId id) { return name(id); },
                    .on_start = [this](NodeId id) { on_start(id); },
                    .on_output = [this](NodeId id, const Bytes& bytes) { on_output(id, bytes); }},
                   random) {}

  virtual std::unique_ptr<AnyNode> make(NodeId id) const = 0;
  virtual std::string name(NodeId id) const = 0;
  virtual void on_start(NodeId id) = 0;
  /// Returns whether the call has succeeded.
  virtual bool on_end(NodeId id, std::size_t call, const Output& output) = 0;
  virtual void scale_timeouts(int factor) = 0;
  virtual void check_after_round() const {}

  Calls<Processes, Request, Output>& calls() { return calls_; }

  /// Fails the test unless `condition` holds within 30 seconds. Heal all faults before calling
  /// this.
  void wait_until(const std::function<bool()>& condition, const std::string& what) {
    if (processes_.run_until(condition, [this] { slow_down(); })) return;

    for (const NodeId id : clients_) log_calls(id);
    processes_.log_final_views();
    fail_as(FailureKind::progress, "expected that " + what +
                                       " within 30 s, because all processes run and are connected" +
                                       rule_);
  }

 private:
  void on_output(NodeId id, const Bytes& bytes) {
    Output output;
    decode(bytes, output);
    const std::uint64_t number = std::visit([](const auto& end) { return end.number; }, output);
    const auto call = calls_.end(id, number, output);
    if (!call)
      fail(fmt::format("{} reported a result for call {}, which is not in flight", name(id),
                       number));

    const bool has_succeeded = on_end(id, *call, output);
    if (*call < first_counted_) return;
    auto& counts = has_succeeded ? completed_ : unsuccessful_;
    ++counts[id];
  }

  void recover(std::size_t calls) {
    processes_.heal_all();
    first_counted_ = calls_.size();
    completed_.clear();
    unsuccessful_.clear();

    const auto is_done = [&](NodeId id) { return completed_[id] >= calls; };
    wait_until([&] { return std::ranges::all_of(clients_, is_done); },
               fmt::format("each client completes {} more calls", calls));
    check_after_round();
  }

  /// Logs what has become of the client's calls since the faults were healed.
  void log_calls(NodeId client) {
    const auto is_own = [&](std::size_t call) { return calls_[call].node == client; };
    log_step(fmt::format("{}'s calls after the faults: {} succeeded, {} did not, {} are open",
                         name(client), completed_[client], unsuccessful_[client],
                         std::ranges::count_if(calls_.open(), is_own)));
  }

  /// Restarts the servers with longer timeouts, because replies may be late on a busy machine.
  void slow_down() {
    log_step("too little progress; in case the machine is busy, we quadruple the timeouts");
    is_slow_ = true;
    scale_timeouts(4);
    processes_.kill(servers_);
    processes_.heal_all();
  }

  std::vector<NodeId> servers_;
  std::vector<NodeId> clients_;
  Citation rule_;
  Processes processes_;
  Calls<Processes, Request, Output> calls_{processes_};
  bool is_slow_ = false;
  std::size_t first_counted_ = 0;               // the first call after the last fault
  std::map<NodeId, std::size_t> completed_;     // successful calls since then, by client
  std::map<NodeId, std::size_t> unsuccessful_;  // calls that ended in any other way
};

}  // namespace octet::grading
