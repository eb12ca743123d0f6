#include <fmt/format.h>

#include <cstdint>
#include <string_view>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage2-clocks-rpc/rpc/rpc_run.h"
#include "graders/stage2-clocks-rpc/sizes.h"
#include "testing/random.h"

/// Tests with clients that crash and restart (2c.7).
namespace octet::rpc::grader {
namespace {

using grading::simulate;
using namespace std::chrono_literals;

/// Restarts the client and jumps its wall clock, possibly back to before an earlier incarnation.
void restart_client(RpcRun& run, sim::World& world, int incarnation) {
  run.crash(caller, /*down=*/10ms);
  world.jump_clock(caller, incarnation % 2 == 0 ? -1h : 30min);
}

/// Duplicates each message to the client one second later, just as the next incarnation makes its
/// call.
void replay_old_messages(sim::World& world) {
  RpcRun run(world, {});
  world.duplicate(sent_to(caller), 1s);
  for (int incarnation = 1; incarnation <= 20; ++incarnation) {
    run.call(caller, fmt::format("call of life {}", incarnation), /*tag=*/1);
    world.run_for(990ms);
    run.crash(caller, /*down=*/10ms);
  }
  run.expect_all_returned();
}

GRADED_TEST(
    Rpc, ARestartedClientIsNew, 2,
    "a restarted client's calls get their own replies, even while old messages are still arriving" +
        cite("2c.7")) {
  simulate({.runs = 5}, [](sim::World& world) {
    // Delayed messages of one incarnation arrive while the next incarnation waits for slow calls.
    const auto service_time = [](std::uint64_t, std::string_view body) {
      return (body.back() - '0') % 2 == 0 ? 700ms : 0ms;
    };
    RpcRun run(world, {.clients = {caller, 8}, .service_time = service_time});
    duplicate_everything(world);

    for (int incarnation = 1; incarnation <= 6; ++incarnation) {
      for (std::uint64_t tag = 1; tag <= 3; ++tag) {
        run.call(caller, fmt::format("call {} of life {}", tag, incarnation), tag);
        run.call(8, fmt::format("call {} beside life {}", tag, incarnation));
        world.run_for(incarnation % 3 == 0 ? 400ms : 30ms);
      }
      run.await_calls(10s);
      run.expect_all_returned();
      restart_client(run, world, incarnation);
    }
    world.run_for(70s);  // the last duplicates arrive a minute late
  });

  simulate({.runs = 2}, replay_old_messages);
}

/// Most incarnations crash without calling, while a second client makes slow calls.
GRADED_TEST(Rpc, AThousandRestarts, 1,
            "after more than a thousand restarts, incarnations stay distinct and the disk small" +
                cite("2c.7", "2c.5")) {
  simulate({}, [](sim::World& world) {
    const auto service_time = [](std::uint64_t, std::string_view body) {
      return body == "slow" ? 500ms : 0ms;
    };
    RpcRun run(world, {.clients = {caller, 8}, .service_time = service_time});

    Random random(world.seed(), "lives");
    for (int incarnation = 1; incarnation <= grading::over_a_thousand; ++incarnation) {
      if (incarnation % 100 == 1) run.call(8, "slow");
      if (incarnation == 1 || random.below(8) == 0) {
        run.call(caller, fmt::format("call of life {}", incarnation));
        world.run_until([&] { return run.calls().all().back().end.has_value(); }, 11s);
      }
      world.run_for(5ms);
      run.crash(caller);
    }

    run.await_calls(11s);
    run.expect_all_returned();
    EXPECT_LE(world.durable_records(caller).size(), max_durable_records)
        << "too many records on the disk of client " << mention(caller) << " after "
        << grading::over_a_thousand << " restarts" << cite("2c.5");
  });
}

/// Restarts the client while the handler is still executing the previous incarnation's calls.
void answers_come_late(sim::World& world) {
  constexpr std::size_t calls = 3;
  constexpr int incarnations = 4;
  RpcRun run(world, {.service_time = [](std::uint64_t, std::string_view) { return 500ms; }});
  for (int incarnation = 1; incarnation <= incarnations; ++incarnation) {
    for (std::uint64_t tag = 1; tag <= calls; ++tag) {
      run.call(caller, fmt::format("call {} of life {}", tag, incarnation), tag);
    }
    if (incarnation == incarnations) break;
    world.run_for(100ms);
    restart_client(run, world, incarnation);
  }

  run.await_calls(10s);
  EXPECT_EQ(run.returned(), calls)
      << "all calls of the last incarnation must return" << cite("2c.7").as(FailureKind::progress)
      << run.about_missing_result(/*first=*/run.calls().size() - calls);
}

GRADED_TEST(Rpc, OldIncarnationsGetNoReplies, 1,
            "a restarted client gets no replies to earlier calls, which are executed at most once" +
                cite("2c.2", "2c.7")) {
  simulate({.runs = 3}, answers_come_late);
}

/// Crashes the client so soon after startup that its first record might not be durable.
GRADED_TEST(
    Rpc, CrashBeforeTheFirstRecord, 1,
    "a client that crashes before its first record is durable is still a new client afterwards" +
        cite("2c.7")) {
  grading::expect_marks({"a call of an earlier incarnation is executed"});
  simulate({.runs = 10}, [](sim::World& world) {
    RpcRun run(world, {});
    duplicate_everything(world);

    for (int incarnation = 1; incarnation <= 12; ++incarnation) {
      run.call(caller, fmt::format("call of life {}", incarnation), /*tag=*/1);
      world.run_for(100us * incarnation);
      if (incarnation % 3 == 0) world.run_for(20ms);
      restart_client(run, world, incarnation);
    }

    run.call(caller, "the last call", /*tag=*/1);
    run.await_calls(10s);
    world.run_for(70s);  // the last duplicates arrive a minute late
    EXPECT_EQ(run.executions_of("the last call"), 1U)
        << "the handler must execute the last call, after which the client does not crash"
        << cite("2c.7").as(FailureKind::progress) << about_call(run.calls().all().back());
    if (run.executions() > 1) grading::mark("a call of an earlier incarnation is executed");
  });
}

}  // namespace
}  // namespace octet::rpc::grader
