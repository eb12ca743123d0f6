#include <fmt/format.h>

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage2-clocks-rpc/rpc/rpc_run.h"

/// Tests of duplicate requests arriving before, during and after execution, and of the outcome
/// reported on a timeout (2c.6).
namespace octet::rpc::grader {
namespace {

using grading::simulate;
using namespace std::chrono_literals;

GRADED_TEST(Rpc, DuplicateDuringExecution, 4,
            "duplicates that arrive during the execution do not start another one" + cite("2c.4")) {
  grading::expect_marks({"a request arrives again"});
  simulate({.runs = 5}, [](sim::World& world) {
    const auto slow = [](std::uint64_t execution, std::string_view) {
      return 5s + 100ms * static_cast<int>(execution);
    };
    RpcRun run(world, {.clients = {7, 8}, .call_timeout = 60s, .service_time = slow});
    duplicate_everything(world);

    for (int i = 0; i < 3; ++i) {
      run.call(caller, fmt::format("{} of 7", i));
      run.call(8, fmt::format("{} of 8", i));
    }
    world.run_for(4s);
    if (world.delivered() > 8) grading::mark("a request arrives again");

    run.await_calls(70s);
    run.expect_all_returned();
  });
}

/// Drops all replies to three calls for the duration `lost`, after which the calls must return.
void lose_replies(sim::World& world, RpcOptions options, Duration lost) {
  RpcRun run(world, std::move(options));
  run.call(caller, "the first");
  run.await_calls(2s);

  const std::uint64_t delivered = world.delivered();
  world.drop(sent_by(server));
  for (int i = 0; i < 3; ++i) run.call(caller, fmt::format("call {}", i));
  world.run_for(lost);
  if (world.delivered() > delivered + 3) grading::mark("a request arrives again");

  world.heal();
  run.await_calls(8s);
  run.expect_all_returned();
}

/// Drops the reply to a slow call after half a second of working communication, during which the
/// client might have learned that its request arrived.
void lose_the_reply_of_a_slow_call(sim::World& world) {
  const auto slow = [](std::uint64_t, std::string_view) { return 1s; };
  RpcRun run(world, {.service_time = slow});
  run.call(caller, "slow");
  world.run_for(500ms);

  world.drop(sent_by(server));
  world.run_for(1s);

  world.heal();
  run.await_calls(8s);
  run.expect_all_returned();
}

GRADED_TEST(Rpc, ALostReplyIsResent, 4,
            "when a reply is lost, the retry gets the same reply without another execution" +
                cite("2c.3")) {
  grading::expect_marks({"a request arrives again"});
  simulate({.runs = 5}, [](sim::World& world) { lose_replies(world, {}, /*lost=*/2s); });
  simulate({},
           [](sim::World& world) { lose_replies(world, {.call_timeout = 100s}, /*lost=*/80s); });
  simulate({}, [](sim::World& world) {
    const auto nothing = [](std::uint64_t, std::string_view) { return std::string(); };
    lose_replies(world, {.result = nothing}, /*lost=*/2s);
  });
  simulate({}, lose_the_reply_of_a_slow_call);
}

/// Makes every fifth execution slow so that calls finish out of order.
Duration occasionally_slow(std::uint64_t execution, std::string_view) {
  return execution % 5 == 0 ? 150ms : 5ms * static_cast<int>(execution % 4);
}

GRADED_TEST(Rpc, ALateDuplicateIsIgnored, 4,
            "a duplicate that arrives hundreds of calls later is not executed" +
                cite("2c.2", "2c.5")) {
  simulate({.runs = 2}, [](sim::World& world) {
    RpcRun run(world,
               {.clients = {7, 8, 200}, .call_timeout = 20s, .service_time = occasionally_slow});
    duplicate_everything(world);

    for (int i = 0; i < 100; ++i) {
      for (const NodeId client : {7, 8, 200}) {
        run.call(client, fmt::format("{} of {}", i, client.value));
      }
      world.run_for(25ms);
    }

    run.await_calls(70s);
    run.expect_all_returned();
    world.run_for(70s);  // the last duplicates arrive a minute late
  });
}

/// Each client makes one call, whose duplicate arrives after all other clients have called.
GRADED_TEST(Rpc, ADuplicateAfterManyClients, 1,
            "a duplicate is not executed, even after calls from hundreds of other clients" +
                cite("2c.2")) {
  simulate({}, [](sim::World& world) {
    std::vector<NodeId> many_clients;
    for (std::uint32_t id = 100; id < 400; ++id) many_clients.emplace_back(id);
    RpcRun run(world, {.clients = many_clients});

    world.duplicate(sent_to(server), 5s);
    for (const NodeId client : many_clients)
      run.call(client, fmt::format("call of {}", client.value));
    world.run_for(10s);
    run.expect_all_returned();
  });
}

GRADED_TEST(Rpc, AnOvertakenRequestDoesNothing, 1,
            "a delayed request is not executed if its retry already was" + cite("2c.2")) {
  simulate({.runs = 5}, [](sim::World& world) {
    RpcRun run(world, {.service_time = occasionally_slow});
    for (int i = 0; i < 20; ++i) {
      // Delay only the first request of each call, so that its retry overtakes it.
      world.heal();
      world.delay(
          [is_first = true](const sim::Envelope& message) mutable {
            return message.to == server && std::exchange(is_first, false);
          },
          3s + 10ms * (20 - i));
      run.call(caller, fmt::format("call {}", i));
      world.run_for(i % 3 == 0 ? 20ms : 300ms);
    }

    run.await_calls(20s);
    run.expect_all_returned();
    world.run_for(20s);
  });
}

/// The first two calls execute instantly, allowing both clients to contact the server before the
/// faults start.
RpcOptions two_clients(Duration handler_time) {
  const auto service_time = [handler_time](std::uint64_t execution, std::string_view) {
    return execution > 2 ? handler_time : 0s;
  };
  return {.clients = {7, 8}, .call_timeout = 2s, .service_time = service_time};
}

/// Each client makes three calls while requests or replies cannot arrive in time.
void call_until_timeout(const std::function<void(sim::World&)>& break_network,
                        Duration handler_time) {
  simulate(
      {.runs = 5}, [=](sim::World& world) {
        RpcRun run(world, two_clients(handler_time));
        run.call(caller, "the first");
        run.call(8, "the second");
        run.await_calls(3s);
        run.expect_all_returned();

        break_network(world);
        for (int i = 0; i < 3; ++i) {
          run.call(caller, fmt::format("{} of 7", i));
          run.call(8, fmt::format("{} of 8", i));
        }
        run.await_calls(3s);
        EXPECT_EQ(run.returned(), 2U)
            << "only the first two calls may return, since no reply could arrive for the others"
            << cite("2c.3");

        world.heal();
        world.run_for(60s);
        if (run.executions() > 2) grading::mark("an executed call times out");
        run.call(caller, "after the faults");
        run.await_calls(3s);
        EXPECT_EQ(run.returned(), handler_time > 2s ? 2U : 3U)
            << "after the network has recovered, a call must return if the handler answers in time"
            << cite("2c.1") << about_call(run.calls().all().back());
      });
}

GRADED_TEST(Rpc, AnExecutedCallIsUnknown, 2,
            "a client never reports NotExecuted for a call that was executed" + cite("2c.6")) {
  grading::expect_marks({"an executed call times out"});
  call_until_timeout([](sim::World& world) { world.drop(sent_by(server)); }, /*handler_time=*/0s);
  call_until_timeout([](sim::World& world) { world.delay(sent_by(server), 5s); },
                     /*handler_time=*/0s);
  call_until_timeout([](sim::World&) {}, /*handler_time=*/5s);
}

/// Checks that each call times out independently while newer calls keep arriving.
void time_out_repeatedly(sim::World& world, Duration retry_interval, Duration timeout) {
  RpcRun run(world, {.retry_interval = retry_interval, .call_timeout = timeout});
  world.drop(sent_to(server));
  for (int i = 0; i < 20; ++i) {
    run.call(caller, fmt::format("call {}", i));
    world.run_for(300ms);
  }

  EXPECT_TRUE(run.calls()[0].end)
      << "the first call must have ended, but it has no output after 6 s" << cite("2c.8")
      << about_call(run.calls()[0]);
  run.await_calls(timeout + 2 * retry_interval);
}

GRADED_TEST(Rpc, ALateRequestIsUnknown, 1,
            "a client reports NotExecuted only if the call can never be executed later" +
                cite("2c.6")) {
  call_until_timeout([](sim::World& world) { world.delay(sent_to(server), 5s); },
                     /*handler_time=*/0s);
  call_until_timeout([](sim::World& world) { world.drop(sent_to(server)); }, /*handler_time=*/0s);
}

GRADED_TEST(Rpc, EachCallTimesOutOnItsOwn, 1,
            "every call ends after call_timeout, even if the client keeps making new calls" +
                cite("2c.8")) {
  for (const Duration retry : {100ms, 730ms, 3s + 1ms}) {
    for (const Duration timeout : {55'555us, 2'000'500us})
      simulate({}, [&](sim::World& world) { time_out_repeatedly(world, retry, timeout); });
  }
}

}  // namespace
}  // namespace octet::rpc::grader
