// Tests for part 2c, at-most-once RPC. Start with the fault-free tests here, then continue with
// retries (rpc_retries_test.cc), duplicates and unknown outcomes (rpc_once_test.cc), restarts
// (rpc_incarnations_test.cc), memory (rpc_memory_test.cc) and random faults (rpc_faults_test.cc).
// All of these use the fixture in rpc_run.h.

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage2-clocks-rpc/rpc/rpc_run.h"

namespace octet::rpc::grader {
namespace {

using grading::simulate;
using namespace std::chrono_literals;

/// Returns `size` bytes that cycle through all 256 values.
std::string binary(std::size_t size) {
  std::string bytes(size, '\0');
  for (std::size_t i = 0; i < size; ++i) bytes[i] = static_cast<char>(i * 7);
  return bytes;
}

/// Returns noncontiguous client IDs that differ from the server's.
std::vector<NodeId> clients(std::size_t count) {
  constexpr std::uint32_t gap = 13;
  std::vector<NodeId> ids;
  for (std::uint32_t i = 0; i < count; ++i) ids.emplace_back(3 + i * gap);
  return ids;
}

void call_with_any_bytes(sim::World& world, std::size_t count) {
  RpcRun run(world, {.clients = clients(count)});
  for (const NodeId client : clients(count)) {
    const std::string suffix = fmt::format(" of {}", client.value);
    for (const std::string& body : {binary(257) + suffix, binary(30'000) + suffix, "a" + suffix}) {
      run.call(client, body);
    }
    run.call(client, "");
  }

  run.await_calls(2s);
  run.expect_all_returned();
  EXPECT_EQ(run.executions(), 4 * count)
      << "the handler must execute each call once" << cite("2c.1", "2c.2");
}

GRADED_TEST(
    Rpc, ACallReturns, 2,
    "the handler receives the body of each call, and the call returns the handler's result" +
        cite("2c.1", "2c.3")) {
  for (const std::size_t count : {1, 2, 3, 5, 7}) {
    simulate({}, [count](sim::World& world) { call_with_any_bytes(world, count); });
  }
}

GRADED_TEST(Rpc, ACallNeedsNoRetry, 1,
            "without faults, a call returns without waiting for a retry" + cite("2c.1")) {
  simulate(
      {}, [](sim::World& world) {
        RpcRun run(world, {.retry_interval = 10s, .call_timeout = 100s});
        run.call(caller, "quick");
        world.run_for(2s);
        EXPECT_EQ(run.returned(), 1U)
            << "the call has not returned after 2 s; without faults, it must not wait for a retry"
            << cite("2c.1") << run.about_missing_result();
      });
}

GRADED_TEST(Rpc, EqualCallsAreDifferent, 1,
            "calls with equal bodies or a reused tag are different calls" + cite("2c.2")) {
  simulate({}, [](sim::World& world) {
    RpcRun run(world, {});
    for (int i = 0; i < 3; ++i) run.call(caller, "add 1");
    run.await_calls(2s);

    for (int i = 0; i < 3; ++i) {
      run.call(caller, fmt::format("call {}", i), /*tag=*/1);
      run.await_calls(2s);
    }
    run.expect_all_returned();
    EXPECT_EQ(run.executions_of("add 1"), 3)
        << "the handler must execute each of three calls with equal bodies" << cite("2c.2");
  });
}

GRADED_TEST(Rpc, EachGetsItsOwnAnswer, 1,
            "every call gets its own result, even if the handler finishes them out of order" +
                cite("2c.3")) {
  simulate({.runs = 10}, [](sim::World& world) {
    const auto later_ones_first = [](std::uint64_t execution, std::string_view) {
      return 500ms - 30ms * static_cast<int>(execution);
    };
    RpcRun run(world, {.clients = clients(3), .service_time = later_ones_first});
    for (int i = 0; i < 5; ++i) {
      for (const NodeId client : clients(3))
        run.call(client, fmt::format("{} of {}", i, client.value));
    }
    run.await_calls(10s);
    run.expect_all_returned();
  });
}

/// The first call times out at 2 s, and its result arrives at 2.5 s while the second call is
/// executing.
GRADED_TEST(Rpc, ALateResultIsDiscarded, 1,
            "the result of a call that has timed out is not given to the next call" +
                cite("2c.1", "2c.3")) {
  simulate(
      {}, [](sim::World& world) {
        const auto service_time = [](std::uint64_t execution, std::string_view) {
          return execution == 1 ? 2500ms : 1000ms;
        };
        RpcRun run(world, {.call_timeout = 2s, .service_time = service_time});

        run.call(caller, "too slow");
        run.await_calls(3s);
        run.call(caller, "in time");
        run.await_calls(3s);
        EXPECT_EQ(run.returned(), 1U)
            << "only the second call must return, since the handler answered only that one in time"
            << cite("2c.1", "2c.3") << about_call(run.calls().all().back());
      });
}

}  // namespace
}  // namespace octet::rpc::grader
