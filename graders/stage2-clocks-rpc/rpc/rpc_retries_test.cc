#include <fmt/format.h>

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/about.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage2-clocks-rpc/rpc/rpc_run.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

/// Tests of how often and for how long a client retries (2c.1).
namespace octet::rpc::grader {
namespace {

using grading::about_messages;
using grading::simulate;
using sim::World;
using namespace std::chrono_literals;

/// A period in which every open call must be retried. It is one default retry_interval longer than
/// the longest pause that 2c.1 allows.
constexpr Duration retry_window = (max_retry_backoff + 1) * 100ms;

GRADED_TEST(Rpc, EveryCallReturnsUnderLoss, 4,
            "with enough time, every call returns although 70% of the messages are lost" +
                cite("2c.1")) {
  simulate({.options = {.network = {.loss = 70_percent}, .max_events = 1'000'000}, .runs = 20},
           [](sim::World& world) {
             RpcRun run(world, {.clients = {7, 300}, .call_timeout = 250s});
             for (int i = 0; i < 4; ++i) {
               run.call(caller, fmt::format("{} of 7", i));
               run.call(300, fmt::format("{} of 300", i));
               world.run_for(50ms);
             }
             run.await_calls(251s);
             run.expect_all_returned();
           });
}

/// Drops every request of one call and checks the intervals between retries. We allow slack for a
/// disk write delaying the first request, and ignore any message sent once the call times out.
void play_one_call(World& world, Duration retry_interval) {
  constexpr Duration disk_latency = 10ms;
  const Duration call_timeout = 100 * retry_interval;
  grading::log_step(fmt::format("retry_interval is {}", codec::duration_text(retry_interval)));
  RpcRun run(world, {.retry_interval = retry_interval, .call_timeout = call_timeout});

  std::vector<Duration> sent;
  world.drop([&](const sim::Envelope& message) {
    const bool is_new = sent.empty() || sent.back() != world.now();
    if (is_new && world.now() < call_timeout) sent.push_back(world.now());
    return message.to == server;
  });
  run.call(caller, "in vain");
  run.await_calls(2 * call_timeout);

  // The slowest client that 2c.1 allows sends ten requests, the last of which may come too late.
  constexpr std::size_t min_requests = 100 / max_retry_backoff - 1;
  EXPECT_GE(sent.size(), min_requests)
      << "the client sent fewer than 9 requests during 100 retry intervals without a reply"
      << cite("2c.1") << about_messages({.from = caller});
  for (std::size_t i = 1; i < sent.size(); ++i) {
    const auto pause = [&] {
      return about_messages({.from = caller, .since = sent[i - 1]}) +
             fmt::format("the pause of {} before retry {}",
                         codec::duration_text(sent[i] - sent[i - 1]), i);
    };
    ASSERT_GE(sent[i], sent[i - 1] + retry_interval - disk_latency)
        << pause() << " is shorter than retry_interval" << cite("2c.1");
    ASSERT_LE(sent[i], sent[i - 1] + max_retry_backoff * retry_interval + disk_latency)
        << pause() << " is longer than 10 times retry_interval" << cite("2c.1");
  }
}

/// Drops every request of ten concurrent calls and checks the overall retry rate.
void play_ten_calls(World& world) {
  constexpr std::size_t calls = 10;
  RpcRun run(world, {});
  std::size_t requests = 0;
  world.drop([&](const sim::Envelope& message) {
    requests += message.from == caller ? 1 : 0;
    return message.to == server;
  });
  for (std::size_t i = 0; i < calls; ++i) run.call(caller, fmt::format("call {}", i));

  constexpr int last_window = 9;  // ends just before the call_timeout of 10 s
  for (int window = 1; window <= last_window; ++window) {
    const std::size_t before = requests;
    world.run_for(retry_window);
    if (window == last_window) break;  // the calls are about to time out

    EXPECT_GT(requests, before) << "the client sent nothing for 1.1 s while calls were in flight"
                                << cite("2c.1") << grading::about({caller})
                                << about_messages(
                                       {.from = caller, .since = world.now() - retry_window});

    // Each call is due at most 12 times in 1.1 s (2c.1), and we allow three messages each time.
    constexpr std::size_t max_retries = 12;
    constexpr std::size_t messages_per_retry = 3;
    EXPECT_LE(requests - before, messages_per_retry * calls * max_retries)
        << "the client sent too many messages in 1.1 s for " << calls
        << " calls, with a retry_interval of 100 ms" << cite("2c.1")
        << about_messages({.from = caller, .since = world.now() - retry_window});
  }
  run.await_calls(10s);
}

GRADED_TEST(Rpc, RetriesAreBounded, 1,
            "a client that gets no reply retries after 1 to 10 times retry_interval" +
                cite("2c.1")) {
  simulate({}, play_ten_calls);
  for (const Duration retry_interval : {Duration(100ms), Duration(3s), Duration(1min)}) {
    simulate({}, [&](World& world) { play_one_call(world, retry_interval); });
  }
}

/// The first request is lost, and the client makes new calls more often than it retries.
GRADED_TEST(Rpc, ABusyClientStillRetries, 1,
            "new calls do not postpone the retry of an earlier call" + cite("2c.1")) {
  simulate({}, [](World& world) {
    RpcRun run(world, {});
    bool is_first = true;
    world.drop([&](const sim::Envelope& message) {
      return message.to == server && std::exchange(is_first, false);
    });
    run.call(caller, "the lost one");

    for (int i = 0; i < 40; ++i) {
      world.run_for(50ms);
      run.call(caller, fmt::format("call {}", i));
    }

    EXPECT_EQ(run.executions_of("the lost one"), 1U)
        << "the first call has not been executed 2 s after the client's first message was lost; a "
           "retry is due within 1 s, even if the client makes other calls"
        << cite("2c.1").as_timeout() << about_call(run.calls()[0]);
    run.await_calls(10s);
    run.expect_all_returned();
  });
}

/// Drops the replies to 200 calls. Since a client is allowed to limit its calls in flight, we only
/// require the executed ones to return.
GRADED_TEST(Rpc, ManyOpenCallsRetryInTime, 1,
            "every call is retried in time, however many calls are open" + cite("2c.1")) {
  simulate({}, [](World& world) {
    RpcRun run(world, {});
    run.call(caller, "the first one");
    run.await_calls(10s);

    world.drop(sent_by(server));
    for (int i = 0; i < 200; ++i) run.call(caller, fmt::format("call {}", i));
    world.run_for(300ms);
    world.heal();
    const std::size_t executed = run.executions();
    EXPECT_GT(executed, 0U) << "the requests must reach the handler" << cite("2c.1")
                            << run.about_missing_result();

    world.run_for(retry_window);
    EXPECT_GE(run.returned(), executed)
        << "too few calls have returned 1.1 s after their replies were lost; each retry is due "
           "within 1 s, however many calls are open"
        << cite("2c.1").as_timeout() << run.about_missing_result();
  });
}

GRADED_TEST(Rpc, DuplicatesAddNoTraffic, 1,
            "a slow handler and duplicated messages do not multiply requests and replies" +
                cite("2c.1")) {
  simulate({}, [](sim::World& world) {
    const auto slow = [](std::uint64_t, std::string_view) { return 8s; };
    RpcRun run(world, {.service_time = slow});
    world.duplicate(grading::every_message, 50ms);
    for (int i = 0; i < 5; ++i) run.call(caller, fmt::format("call {}", i));
    run.await_calls(60s);
    EXPECT_GT(run.executions(), 0U)
        << "the requests must reach the handler" << cite("2c.1") << run.about_missing_result();

    // Each of 5 calls is retried at most 100 times in 10 s (2c.1). A retry and its reply both
    // arrive twice, and we allow three times the total.
    constexpr std::uint64_t max_retries = 500;
    constexpr std::uint64_t deliveries_per_retry = 4;
    constexpr std::uint64_t slack = 3;
    EXPECT_LT(world.delivered(), slack * max_retries * deliveries_per_retry)
        << "too many messages for 5 calls in 10 s" << cite("2c.1") << about_messages({});

    const std::uint64_t delivered = world.delivered();
    const Duration ended_at = world.now();
    world.run_for(400ms);
    constexpr std::uint64_t max_stragglers = 200;  // duplicates and acknowledgments (2c.8)
    EXPECT_LT(world.delivered(), delivered + max_stragglers)
        << "too many messages after the last of 5 calls has ended" << cite("2c.1")
        << about_messages({.since = ended_at});
  });
}

/// Ten slow calls remain open while eighty fast ones return, whose replies must not trigger
/// retransmissions.
GRADED_TEST(Rpc, RepliesTriggerNoRetries, 1,
            "a reply to one call does not make the client resend its other calls" + cite("2c.1")) {
  simulate({}, [](World& world) {
    const auto service_time = [](std::uint64_t, std::string_view body) {
      return body.starts_with("slow") ? 8s : 0s;
    };
    RpcRun run(world, {.service_time = service_time});
    std::size_t requests = 0;
    const auto observation = world.observe(
        [&requests](const sim::Envelope& message) { requests += message.to == server ? 1 : 0; });

    for (int i = 0; i < 10; ++i) run.call(caller, fmt::format("slow {}", i));
    for (int i = 0; i < 80; ++i) {
      run.call(caller, fmt::format("quick {}", i));
      world.run_for(25ms);
    }

    // A correct client sends about 80 + 10 * 20 requests (2c.1). Resending the slow calls on every
    // reply would add 800.
    constexpr std::size_t max_requests = 600;
    EXPECT_LT(requests, max_requests) << "too many messages to the server in 2 s, for 10 slow "
                                         "calls and 80 quick ones, with a retry_interval of 100 ms"
                                      << cite("2c.1") << about_messages({.to = server});
    EXPECT_GT(run.executions(), 0U)
        << "the requests must reach the handler" << cite("2c.1") << run.about_missing_result();
  });
}

/// Checks that all messages and timers have stopped. We first wait 30 s, because even a canceled
/// timer registers as an event when it comes due, up to call_timeout later.
void expect_quiet(sim::World& world, const char* when) {
  const Duration ended_at = world.now();
  const auto observation = world.observe([&](const sim::Envelope& sent) {
    if (sent.to != server || sent.bytes.find("call ") == sent.bytes.npos) return;
    world.fail(
        "no request follows the end of a call",
        describe("client {} sends another request for a call that has ended {}", sent.from, when) +
            about_messages({.from = sent.from, .since = ended_at}) + cite("2c.8"));
  });

  constexpr Duration grace_period = 30s;  // as 2c.8 states
  world.run_for(grace_period);

  const std::uint64_t events = world.events();
  world.run_for(5min);
  if (world.events() == events) return;
  grading::fail(fmt::format("nothing may happen after all calls have ended ({}), but messages or "
                            "timers still come minutes later",
                            when) +
                about_messages({.since = ended_at + grace_period}) + cite("2c.8"));
}

GRADED_TEST(Rpc, NothingIsLeftRunning, 1,
            "once all calls have ended, no message is sent and no timer fires" + cite("2c.8")) {
  simulate({}, [](sim::World& world) {
    RpcRun run(world, {.clients = {7, 8}});
    for (int i = 0; i < 5; ++i) run.call(caller, fmt::format("call {}", i));
    run.await_calls(5s);
    run.expect_all_returned();
    expect_quiet(world, "with a reply");

    world.drop(sent_by(server));
    for (int i = 5; i < 10; ++i) run.call(caller, fmt::format("call {}", i));
    run.await_calls(60s);
    EXPECT_EQ(run.returned(), 5U) << "only the five calls whose replies arrive may return"
                                  << cite("2c.3");
    expect_quiet(world, "without a reply");

    world.heal();
    world.drop(sent_to(server));
    for (int i = 10; i < 15; ++i) run.call(caller, fmt::format("call {}", i));
    run.await_calls(60s);
    expect_quiet(world, "while the server cannot be reached");

    run.call(8, "call 20");
    run.crash(8, /*down=*/1s);
    expect_quiet(world, "by a crash of their client");
  });
}

}  // namespace
}  // namespace octet::rpc::grader
