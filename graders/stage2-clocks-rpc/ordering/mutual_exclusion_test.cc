
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "graders/harness/coverage.h"
#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/harness/world/about.h"
#include "graders/harness/world/simulate.h"
#include "graders/harness/world/witnesses.h"
#include "graders/stage2-clocks-rpc/ordering/broadcast_group.h"
#include "graders/stage2-clocks-rpc/ordering/lock_clients.h"
#include "runtime/describe.h"

namespace octet::mutual_exclusion::grader {
namespace {

using namespace std::chrono_literals;
using grading::about_messages;
using grading::members_of_size;
using grading::simulate;
using sim::Envelope;
using sim::World;

/// Much longer than any algorithm needs to grant a free lock, since messages take at most 10 ms.
constexpr Duration settle_time = 2s;

/// The time within which a process must get a lock that no other process wants (2d.7).
constexpr Duration max_entry_latency = 50ms;

/// Each entry may cost this many messages per peer, three times Lamport's algorithm (2d.8).
constexpr std::uint64_t max_messages_per_peer = 9;

/// Lets the first and the last member take the lock in turns, without ever competing for it.
void take_turns(World& world, std::size_t size) {
  LockClients clients(world, members_of_size(size));
  for (int i = 0; i < 6; ++i) {
    const NodeId who = clients.members()[i % 3 == 0 ? 0 : size - 1];
    clients.request(who);
    world.run_for(max_entry_latency);
    if (clients.inside() != who) {
      grading::fail(
          describe("process {} must get the lock within 50 ms, since no other process wants it",
                   who) +
          cite("2d.7").as_timeout());
    }

    clients.release(who);
    world.run_for(i % 2 == 0 ? 1ms : settle_time);
  }
  EXPECT_EQ(clients.entries().size(), 6)
      << "each request must lead to one entry" << cite("2d.7", "2d.5");
}

GRADED_TEST(MutualExclusion, AnUncontendedLock, 1,
            "without contention and on FIFO links, a process enters every time it asks" +
                cite("2d.7")) {
  for (const std::size_t size : {2U, 3U}) {
    simulate({.options = grading::fifo_links}, [&](World& world) { take_turns(world, size); });
  }
}

GRADED_TEST(MutualExclusion, OneAndTwoProcesses, 1,
            "without contention, a process enters every time it asks, even in a group of one" +
                cite("2d.7")) {
  // The group of 7 catches solutions that query their peers sequentially, which takes too long.
  for (const std::size_t size : {1U, 2U, 7U}) {
    simulate({.runs = 3}, [&](World& world) { take_turns(world, size); });
  }
}

void request_simultaneously(World& world, std::size_t size) {
  LockClients clients(world, members_of_size(size));
  clients.run_workload(/*hold_time=*/100ms, /*times=*/2, /*pause=*/50ms);
  for (const NodeId id : clients.members()) clients.request(id);
  world.run_for(static_cast<int>(2 * size) * settle_time);

  clients.expect_none_waiting();
  EXPECT_EQ(clients.entries().size(), 2 * size)
      << "wrong number of entries: each process must enter twice" << cite("2d.7");
}

GRADED_TEST(MutualExclusion, ContentionOnFifoLinks, 1,
            "after simultaneous requests on FIFO links, all processes enter, one at a time" +
                cite("2d.5", "2d.7")) {
  for (const std::size_t size : {2U, 3U, 5U}) {
    simulate({.options = grading::fifo_links, .runs = 5}, [&](World& world) {
      grading::vary_link_delays(world, members_of_size(size));
      request_simultaneously(world, size);
    });
  }
}

GRADED_TEST(MutualExclusion, SimultaneousRequests, 1,
            "after simultaneous requests, all processes enter, one at a time" +
                cite("2d.5", "2d.7")) {
  for (const std::size_t size : {2U, 3U, 5U, 7U}) {
    simulate({.runs = 5}, [&](World& world) { request_simultaneously(world, size); });
  }
}

/// Passes the lock through a large group, with each process requesting it while the previous one
/// holds it.
GRADED_TEST(MutualExclusion, ALargeGroup, 1,
            "in a group of 70 processes, each enters only after the previous one has left" +
                cite("2d.5", "2d.7")) {
  simulate({}, [](World& world) {
    LockClients clients(world, members_of_size(70));
    for (const NodeId next : clients.members()) {
      clients.request(next);
      world.run_for(settle_time);
      if (clients.inside() && clients.inside() != next) clients.release(*clients.inside());
      world.run_for(settle_time);
    }
    clients.expect_none_waiting();
    EXPECT_EQ(clients.entries().size(), 70)
        << "wrong number of entries: each process must enter once" << cite("2d.7");
  });
}

/// Issues random requests and releases, far enough apart that the order of requests is unambiguous.
void request_in_order(World& world, std::size_t size) {
  LockClients clients(world, members_of_size(size));
  Random random(world.seed(), "requests");
  std::vector<NodeId> queue;
  for (int i = 0; i < 60; ++i) {
    const NodeId who = clients.members()[random.below(size)];
    if (!std::ranges::contains(queue, who)) {
      queue.push_back(who);
      clients.request(who);
    } else {
      clients.release(queue.front());
      queue.erase(queue.begin());
    }

    world.run_for(settle_time);
    if (queue.empty() || clients.inside() == queue.front()) continue;

    const Description demand =
        describe("process {} must hold the lock, since its request is the oldest", queue.front());
    const std::optional<NodeId> holder = clients.inside();
    if (!holder) grading::fail(demand + ", but no process is inside" + cite("2d.7"));
    grading::fail(demand + describe(", but process {} has entered", *holder) + cite("2d.6") +
                  grading::witnessed_by({clients.entered_in()}));
  }
}

GRADED_TEST(MutualExclusion, GrantsFollowTheOrderOfRequests, 1,
            "processes enter in the order in which they made their requests" + cite("2d.6")) {
  for (const std::size_t size : {3U, 5U, 7U})
    simulate({.runs = 2}, [&](World& world) { request_in_order(world, size); });
}

/// Plays a scenario with three processes in all six assignments of roles.
void in_every_order(const std::function<void(World&, NodeId, NodeId, NodeId)>& play) {
  auto roles = members_of_size(3);
  std::ranges::sort(roles);
  do {
    simulate({}, [&](World& world) { play(world, roles[0], roles[1], roles[2]); });
  } while (std::ranges::next_permutation(roles).found);
}

/// Delays the request from `early` to `late` so that later messages, including an acknowledgment,
/// overtake it.
void overtake(World& world, NodeId early, NodeId late, NodeId) {
  LockClients clients(world, members_of_size(3));
  clients.run_workload(/*hold_time=*/3s);

  bool is_slow = true;
  world.delay([&](const Envelope& m) { return is_slow && m.from == early && m.to == late; }, 10min);
  clients.request(early);
  is_slow = false;
  world.run_for(50ms);

  clients.request(late);
  world.run_for(11min);  // a minute beyond the delay
  clients.expect_none_waiting();
  EXPECT_EQ(clients.entries().size(), 2)
      << "wrong number of entries: both processes must enter" << cite("2d.7");
}

GRADED_TEST(
    MutualExclusion, AnAnswerOvertakesARequest, 1,
    "at most one process is inside, even if an acknowledgment overtakes an earlier request" +
        cite("2d.5")) {
  in_every_order(overtake);
}

/// Delays the release from `first` to `third` until after later messages on that link, while
/// `second` enters and leaves.
void release_late(World& world, NodeId first, NodeId second, NodeId third) {
  LockClients clients(world, members_of_size(3));
  clients.enter(first);
  clients.run_workload(/*hold_time=*/1s);

  bool is_release = true;
  const auto on_slow_link = [&](const Envelope& m) { return m.from == first && m.to == third; };
  world.delay(on_slow_link, 5s);
  world.delay([&](const Envelope& m) { return is_release && on_slow_link(m); }, 10s);
  clients.release(first);
  is_release = false;

  clients.enter(second);
  clients.request(third);
  world.run_for(60s);
  clients.expect_none_waiting();
  EXPECT_EQ(clients.entries().size(), 3)
      << "wrong number of entries: each process must enter once" << cite("2d.7");
}

GRADED_TEST(MutualExclusion, AReleaseComesLate, 1,
            "a delayed release frees only the entry that it belongs to" + cite("2d.7")) {
  in_every_order(release_late);
}

GRADED_TEST(MutualExclusion, DuplicatesOfOldMessages, 1,
            "duplicates of old messages neither let a process in nor keep one out" +
                cite("2d.5", "2d.7")) {
  for (const Duration later : {Duration(0ms), Duration(60ms), Duration(400ms), Duration(3s)}) {
    simulate({.runs = 5}, [&](World& world) {
      LockClients clients(world, members_of_size(3));
      clients.run_workload(/*hold_time=*/50ms, /*times=*/10, /*pause=*/30ms);
      world.duplicate([](const Envelope&) { return true; }, later);
      for (const NodeId id : clients.members()) clients.request(id);
      world.run_for(30 * settle_time);
      clients.expect_none_waiting();
      EXPECT_EQ(clients.entries().size(), 30)
          << "wrong number of entries: each process must enter ten times" << cite("2d.7");
    });
  }
}

GRADED_TEST(
    MutualExclusion, MessageComplexity, 1,
    "an entry among n processes costs at most 9(n - 1) messages, and idle processes send none" +
        cite("2d.8")) {
  simulate({.options = {.max_events = 100'000}, .runs = 2}, [](World& world) {
    constexpr std::uint64_t size = 12;
    LockClients clients(world, members_of_size(size));
    clients.run_workload(/*hold_time=*/400ms, /*times=*/2, /*pause=*/5ms);
    world.run_for(60s);
    EXPECT_EQ(world.delivered(), 0)
        << "processes sent messages before the first request" << cite("2d.8") << about_messages({});

    for (const NodeId id : clients.members()) {
      clients.request(id);
      if (id.value % 2 == 0) world.run_for(5s);
    }
    world.run_for(60s);
    EXPECT_EQ(clients.entries().size(), 2 * size)
        << "wrong number of entries: each process must enter twice" << cite("2d.7")
        << clients.about_oldest_request();

    const std::uint64_t max_messages_per_entry = max_messages_per_peer * (size - 1);
    EXPECT_LE(world.delivered(), max_messages_per_entry * clients.entries().size())
        << "too many messages for " << clients.entries().size() << " lock acquisitions among "
        << size << " processes" << cite("2d.8") << about_messages({});

    const std::uint64_t before = world.delivered();
    world.run_for(60s);
    EXPECT_EQ(world.delivered(), before)
        << "processes still send messages long after the last release" << cite("2d.8")
        << about_messages({.since = world.now() - 60s});
  });
}

/// Returns a nemesis whose workload requests and releases the lock at random.
grading::Nemesis nemesis_of(LockClients& clients, int turns) {
  using enum grading::FaultKind;
  const auto step = [&](NodeId at, Random&) {
    if (clients.inside() != at && !clients.waiting().contains(at)) {
      clients.request(at);
      return;
    }
    if (clients.inside()) clients.release(*clients.inside());
  };
  return {.nodes = clients.members(),
          .timeout = turns < 10 ? 2s : 100ms,
          .turns = turns,
          .faults = {pause, delay, duplication},
          .workload = {step}};
}

/// Lets every holder release the lock, and checks that no process is left waiting.
void expect_all_granted(World& world, LockClients& clients) {
  if (clients.waiting().size() > 1) grading::mark("several processes wait when the faults end");

  clients.run_workload(/*hold_time=*/50ms);
  if (clients.inside()) clients.release(*clients.inside());
  world.run_for(10min);
  clients.expect_none_waiting();
}

void lock_with_faults(World& world, std::size_t max_size, int turns) {
  LockClients clients(world, members_of_size(2 + world.seed() % (max_size - 1)));
  run_nemesis(world, nemesis_of(clients, turns));
  expect_all_granted(world, clients);
}

GRADED_TEST(MutualExclusion, RandomFaults, 1,
            "one process at a time is inside and all requests are granted, despite duplicates, "
            "delays and pauses" +
                cite("2d.5", "2d.7")) {
  grading::require_further_seeds(1);
  grading::expect_marks({"several processes wait when the faults end"});
  simulate({.runs = 200},
           [](World& world) { lock_with_faults(world, /*max_size=*/5, /*turns=*/30); });

  // We also need short runs, in which later messages can't mask a bug.
  const sim::NetworkOptions heavy_delays = {.long_delay = 60_percent, .max_delay = 5s};
  simulate({.options = {.network = heavy_delays, .max_events = 100'000}, .runs = 2'000},
           [](World& world) { lock_with_faults(world, /*max_size=*/3, /*turns=*/4); });
}

/// Ends with one more entry, whose latency and cost no fault can excuse.
void lock_in_a_drawn_group(World& world) {
  Random random(world.seed(), "configuration");
  const std::size_t size = grading::log_uniform(random, 70);
  LockClients clients(world, members_of_size(size));

  // Large groups get fewer turns and a shorter history, since each entry costs more messages.
  run_nemesis(world, nemesis_of(clients, size < 16 ? 15 : 3),
              grading::DrawnWorkload(world.seed(), {.age = 600 / size}));
  expect_all_granted(world, clients);

  const std::uint64_t before = world.delivered();
  const Duration requested_at = world.now();
  const NodeId who = grading::one_of(random, clients.members());
  clients.request(who);
  EXPECT_TRUE(world.run_until([&] { return clients.inside() == who; }, max_entry_latency))
      << "process " << mention(who) << " must get the free lock within 50 ms" << cite("2d.7");

  world.run_for(1min);
  EXPECT_LE(world.delivered() - before, max_messages_per_peer * size)
      << "too many messages for one entry among " << size << " processes" << cite("2d.8")
      << about_messages({.since = requested_at});
}

GRADED_TEST(MutualExclusion, RandomWorkloads, 1,
            "the lock stays safe, fast and cheap in groups of any size and age" +
                cite("2d.5", "2d.7", "2d.8")) {
  grading::require_further_seeds(8);
  simulate({.runs = 30}, lock_in_a_drawn_group);
}

}  // namespace
}  // namespace octet::mutual_exclusion::grader
