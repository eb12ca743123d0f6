#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/about.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage2-clocks-rpc/rpc/rpc_run.h"
#include "runtime/random.h"

/// Tests that the client and the server discard the state of finished calls (2c.5).
namespace octet::rpc::grader {
namespace {

using grading::about_size;
using grading::simulate;
using namespace std::chrono_literals;

// How many bytes a state may grow over hundreds of calls (2c.5). That leaves room for larger
// counters and a few more replies, but not for something that remains of every call.
constexpr std::size_t max_server_growth = 1'000;
constexpr std::size_t max_client_growth = 400;

/// Time in which every call ends, a little more than the default call_timeout of 10 s (2c.8).
constexpr Duration time_to_end_calls = 11s;

const std::vector<NodeId> three_clients = {caller, 8, 200};

/// Each client makes four calls at a time.
void call_in_rounds(sim::World& world, RpcRun& run, int rounds) {
  for (int round = 0; round < rounds; ++round) {
    for (const NodeId client : three_clients) {
      for (int i = 0; i < 4; ++i) run.call(client, fmt::format("{}", run.calls().size()));
    }
    run.await_calls(time_to_end_calls);
  }
  world.run_for(1s);
}

/// Makes sixty calls with large replies, followed by a few more from which the server can learn
/// that the sixty have finished or timed out.
void expect_bounded_reply_cache(sim::World& world, Duration handler_time) {
  RpcRun run(world,
             {.service_time = [=](auto, auto body) { return body == "large" ? handler_time : 0s; },
              .result = [](auto, auto) { return std::string(2'000, 'x'); }});

  for (int i = 0; i < 60; ++i) run.call(caller, "large");
  for (int i = 0; i < 4; ++i) {
    run.call(caller, "later");
    run.await_calls(time_to_end_calls);
  }
  world.run_for(1min);

  EXPECT_GT(run.executions(), 0U) << "the requests must reach the handler" << cite("2c.1")
                                  << run.about_missing_result();

  // 2c.5 allows the last ten replies "and a few more bytes".
  constexpr std::size_t for_replies = std::size_t{10} * 2'000;
  constexpr std::size_t for_bookkeeping = 6'000;  // about 100 bytes for each of the calls
  for (const NodeId node : {server, caller}) {
    EXPECT_LT(world.node(node).state().size(), for_replies + for_bookkeeping)
        << "too many bytes of state in node " << mention(node)
        << "; it may keep ten replies of 2000 bytes" << cite("2c.5") << about_size(node);
  }
}

/// We measure a node's memory through serialize(), so a small size proves nothing unless it covers
/// what the server has to remember: here, a reply that hasn't reached the client.
void expect_state_to_cover_replies(sim::World& world) {
  constexpr std::size_t reply_bytes = 2'000;
  Random random(world.seed(), "reply");
  const auto noise = [&](auto, auto) {
    std::string reply(reply_bytes, '\0');
    for (char& byte : reply) byte = static_cast<char>(random.below(256));
    return reply;
  };
  RpcRun run(world, {.result = noise});
  run.call(caller, "answered");
  run.await_calls(time_to_end_calls);

  world.drop(sent_to(caller));
  run.call(caller, "unanswered");
  world.run_for(2s);
  if (run.executions_of("unanswered") == 0) return;  // a client may wait for the server first

  EXPECT_GE(world.node(server).state().size(), reply_bytes)
      << "the server must keep a reply of " << reply_bytes
      << " bytes that the client hasn't received, but its state is smaller; does serialize() list "
         "every member that changes?"
      << cite("2c.5") << about_size(server);
}

GRADED_TEST(
    Rpc, MemoryIsBounded, 2,
    "the state of the server and of a client does not grow with the number of completed calls" +
        cite("2c.5")) {
  simulate({}, expect_state_to_cover_replies);
  simulate({}, [](sim::World& world) {
    RpcRun run(world, {.clients = three_clients});
    std::size_t messages = 0;
    world.drop([&messages](const sim::Envelope&) { return ++messages % 17 == 0; });
    const auto state_bytes = [&](NodeId node) { return world.node(node).state().size(); };

    call_in_rounds(world, run, /*rounds=*/10);
    const std::size_t server_bytes = state_bytes(server);
    const std::size_t client_bytes = state_bytes(caller);

    call_in_rounds(world, run, /*rounds=*/120);
    EXPECT_LT(state_bytes(server), server_bytes + max_server_growth)
        << "too many bytes of server state after 1560 calls" << cite("2c.5")
        << "; after 120 calls it had " << server_bytes << about_size(server);
    EXPECT_LT(state_bytes(caller), client_bytes + max_client_growth)
        << "too many bytes of state in client " << mention(caller) << " after 520 calls"
        << cite("2c.5") << "; after 40 calls it had " << client_bytes << about_size(caller);

    // Only one message in 17 is lost, so nearly every call returns before call_timeout. Rule 2c.1
    // tolerates fewer than 60 exceptions among the 1,560 calls.
    constexpr std::size_t min_returned = 1'500;
    EXPECT_GT(run.returned(), min_returned)
        << "too few of 1560 calls have returned" << cite("2c.1") << run.about_missing_result();
  });
}

/// Clients are allowed to persist a record per call, provided that they compact their logs.
GRADED_TEST(Rpc, TheDiskIsBounded, 1,
            "the number of records on a disk does not grow with the number of calls" +
                cite("2c.5")) {
  simulate({}, [](sim::World& world) {
    constexpr std::size_t calls = 3'000;
    RpcRun run(world, {});
    std::size_t peak = 0;
    NodeId fullest = caller;
    for (std::size_t i = 0; i < calls; ++i) {
      run.call(caller, fmt::format("{}", i));
      if (i % 10 == 9) run.await_calls(time_to_end_calls);
      for (const NodeId node : {caller, server}) {
        const std::size_t records = world.durable_records(node).size();
        if (records <= peak) continue;
        peak = records;
        fullest = node;
      }
    }

    EXPECT_LE(peak, max_durable_records)
        << "too many records on the disk of node " << mention(fullest) << " during " << calls
        << " calls" << cite("2c.5");
    run.expect_all_returned();
  });
}

/// The handler finishes each call 100 ms after the client has given up.
GRADED_TEST(Rpc, TimedOutCallsAreForgotten, 1,
            "the server and the client also forget calls that have timed out" + cite("2c.5")) {
  simulate({}, [](sim::World& world) {
    const auto too_slow = [](std::uint64_t, std::string_view) { return 400ms; };
    RpcRun run(world, {.clients = three_clients, .call_timeout = 300ms, .service_time = too_slow});
    const auto state_bytes = [&] {
      return world.node(server).state().size() + world.node(caller).state().size();
    };

    call_in_rounds(world, run, /*rounds=*/5);
    const std::size_t before = state_bytes();
    call_in_rounds(world, run, /*rounds=*/60);
    EXPECT_LT(state_bytes(), before + max_server_growth)
        << "too many bytes of server and client state after 780 calls that timed out"
        << cite("2c.5") << "; after 60 calls they had " << before << about_size(server)
        << about_size(caller);
    EXPECT_GT(run.executions(), 0U)
        << "the requests must reach the handler" << cite("2c.1") << run.about_missing_result();
  });
}

GRADED_TEST(Rpc, OldRepliesAreDiscarded, 1,
            "the server discards the reply to a call once it knows that the call has ended" +
                cite("2c.5")) {
  for (const Duration handler_time : {0s, 30s})
    simulate({}, [&](sim::World& world) { expect_bounded_reply_cache(world, handler_time); });
}

GRADED_TEST(
    Rpc, ASlowCallPinsNoReplies, 1,
    "while one call is slow, the server still forgets the replies of calls that have ended" +
        cite("2c.5")) {
  simulate({}, [](sim::World& world) {
    const auto slow_first = [](std::uint64_t execution, std::string_view) {
      return execution == 1 ? 12s : 0s;
    };
    RpcRun run(world, {.call_timeout = 60s, .service_time = slow_first});
    world.duplicate(grading::every_message, 2s);

    std::size_t peak = 0;
    for (int i = 0; i < 500; ++i) {
      run.call(caller, fmt::format("{} ", i) + std::string(1000, 'x'));
      world.run_for(10ms);
      if (i % 50 == 49) peak = std::max(peak, world.node(server).state().size());
    }

    // Keeping all 500 replies would take 500 kB, whereas 2c.5 allows only the last few.
    constexpr std::size_t max_bytes = 150'000;
    EXPECT_LT(peak, max_bytes) << "too many bytes of server state; one slow call must not keep the "
                                  "replies to finished calls (1000 bytes each) in memory"
                               << cite("2c.5") << about_size(server);

    run.await_calls(60s);
    run.expect_all_returned();
    world.run_for(5s);
  });
}

}  // namespace
}  // namespace octet::rpc::grader
