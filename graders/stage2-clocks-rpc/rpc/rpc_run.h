#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/calls.h"
#include "graders/harness/world/filters.h"
#include "runtime/description.h"
#include "runtime/sim/world.h"
#include "stage2-clocks-rpc/api/rpc.h"

namespace octet::rpc::grader {

/// The ids of the server, and of the client that most tests use.
inline constexpr NodeId server = 40;
inline constexpr NodeId caller = 7;

/// The nodes of a test, and how the handler behaves.
struct RpcOptions {
  std::vector<NodeId> clients = {caller};
  Duration retry_interval = std::chrono::milliseconds(100);
  Duration call_timeout = std::chrono::seconds(10);
  /// How long the handler takes and what it answers. `execution` counts from 1.
  std::function<Duration(std::uint64_t execution, std::string_view body)> service_time = {};
  std::function<std::string(std::uint64_t execution, std::string_view body)> result = {};
  bool checks_deadline = true;  // no pauses or slow disks, so outputs must come in time
};

/// The calls that a test has made: their clients, tags, bodies and outputs.
using Calls = grading::Calls<sim::World, std::string, ClientOutput>;
using CallRecord = Calls::Call;

/// A server with its handler, and clients, in a world. It makes calls, and fails the world as soon
/// as a promise of api/rpc.h is broken.
class RpcRun {
 public:
  RpcRun(sim::World& world, RpcOptions options);
  RpcRun(const RpcRun&) = delete;
  RpcRun& operator=(const RpcRun&) = delete;

  /// Makes a call if the client is up. A tag of 0 stands for a new tag.
  void call(NodeId client, std::string body, std::uint64_t tag = 0);

  /// Crashes the client now, and restarts it after `down`.
  void crash(NodeId client, Duration down = {});

  /// Runs until all calls have ended whose clients have not crashed since. Fails the world when
  /// that takes longer than `within`.
  void await_calls(Duration within);

  std::size_t returned() const;  // how many calls
  const Calls& calls() const { return calls_; }
  std::size_t executions() const { return executions_; }
  std::size_t executions_of(const std::string& body) const;

  /// Fails the world unless each call has returned.
  void expect_all_returned();

 private:
  void execute(const Execute& execute);
  void answer(const Execute& execute, std::string result);
  void on_output(NodeId client, const ClientOutput& output);
  void end_in_trace(const CallRecord& call);
  void record_violation(Description violation);
  std::string check_stray_output(NodeId client, std::uint64_t tag) const;
  Description find_violation(const CallRecord& call) const;
  Description check_result(const CallRecord& call, const std::string& result) const;
  Description check_executions(const std::string& body) const;

  /// Counts for all calls with one body.
  struct BodyStats {
    std::size_t made = 0;
    std::size_t not_executed = 0;
    std::size_t executions = 0;
    std::vector<std::string> results = {};
  };

  sim::World& world_;
  RpcOptions options_;
  Calls calls_;
  std::map<std::string, BodyStats, std::less<>> bodies_;
  std::set<std::uint64_t> tickets_;
  std::size_t executions_ = 0;
  Description violation_;  // the first
  std::uint64_t last_tag_ = 1000;
};

using grading::sent_by;
using grading::sent_to;

/// Duplicates every message. The copies arrive after 30 ms to one minute.
void duplicate_everything(sim::World& world);

}  // namespace octet::rpc::grader
