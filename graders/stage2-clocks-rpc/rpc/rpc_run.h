#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/calls.h"
#include "runtime/sim/world.h"
#include "runtime/violation.h"
#include "stage2-clocks-rpc/api/rpc.h"
#include "testing/filters.h"

namespace octet::rpc::grader {

/// IDs of the server and of the client that most tests use.
inline constexpr NodeId server = 40;
inline constexpr NodeId caller = 7;

/// The number of records that a node may have on its disk (2c.5).
inline constexpr std::size_t max_durable_records = 1'000;

/// A client may wait up to this many times retry_interval between two requests (2c.1).
inline constexpr int max_retry_backoff = 10;

/// Configures a test's clients and the behavior of the handler.
struct RpcOptions {
  std::vector<NodeId> clients = {caller};
  Duration retry_interval = std::chrono::milliseconds(100);
  Duration call_timeout = std::chrono::seconds(10);
  /// The handler's latency and result for each execution, numbered from 1.
  std::function<Duration(std::uint64_t execution, std::string_view body)> service_time = {};
  std::function<std::string(std::uint64_t execution, std::string_view body)> result = {};
  bool checks_deadline = true;  // disable when pauses or slow disks can delay outputs
};

/// The calls that a test has made: their clients, tags, bodies and outputs.
using Calls = grading::Calls<sim::World, std::string, ClientOutput>;
using CallRecord = Calls::Call;

/// Points the explanation to this call, its client and the server.
Description about_call(const CallRecord& call);

/// Test fixture that runs a server, a handler and clients, failing the run as soon as a guarantee
/// in api/rpc.h is violated.
class RpcRun {
 public:
  RpcRun(sim::World& world, RpcOptions options);
  RpcRun(const RpcRun&) = delete;
  RpcRun& operator=(const RpcRun&) = delete;

  /// Makes a call if the client is up, using a fresh tag if `tag` is 0.
  void call(NodeId client, std::string body, std::uint64_t tag = 0);

  /// Crashes the client now, and restarts it after `down`.
  void crash(NodeId client, Duration down = {});

  /// Runs until every call has finished or its client has crashed, failing the run if that takes
  /// longer than `within`.
  void await_calls(Duration within);

  std::size_t returned() const;  // number of successful calls
  const Calls& calls() const { return calls_; }
  std::size_t executions() const { return executions_; }
  std::size_t executions_of(const std::string& body) const;

  /// Fails the run unless every call has produced Returned.
  void expect_all_returned();

  /// Says what has become of a call that should have produced Returned.
  Description describe_missing_result(const CallRecord& call) const;

  /// Points the explanation to the earliest call without Returned, from the index `first` on.
  Description about_missing_result(std::size_t first = 0) const;

 private:
  void execute(const Execute& execute);
  void answer(const Execute& execute, std::string result);
  void on_output(NodeId client, const ClientOutput& output);
  void end_in_trace(const CallRecord& call);
  void record_violation(Violation violation);
  Violation check_stray_output(NodeId client, std::uint64_t tag) const;
  Violation find_violation(const CallRecord& call) const;
  Violation check_result(const CallRecord& call, const std::string& result) const;
  Violation check_executions(const std::string& body) const;

  /// Totals over all calls that share the same body.
  struct BodyStats {
    std::size_t made = 0;
    std::size_t not_executed = 0;
    std::size_t executions = 0;
    std::vector<std::string> results = {};
    /// The latest two steps that have changed `executions` or `not_executed`, oldest first.
    std::array<std::uint64_t, 2> counted_in = {};
  };

  sim::World& world_;
  RpcOptions options_;
  Calls calls_;
  std::map<std::string, BodyStats, std::less<>> bodies_;
  std::map<std::uint64_t, std::uint64_t> tickets_;  // the step that has used each
  std::vector<std::uint64_t> ended_in_;             // the step of each call's output, or 0
  std::size_t executions_ = 0;
  Violation violation_;  // first violation found
  std::uint64_t last_tag_ = 1000;
};

using grading::sent_by;
using grading::sent_to;

/// Duplicates every message with a delay of between 30 ms and one minute.
void duplicate_everything(sim::World& world);

}  // namespace octet::rpc::grader
