
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/random.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage2-clocks-rpc/ordering/broadcast_group.h"
#include "graders/stage2-clocks-rpc/ordering/lock_clients.h"
#include "runtime/describe.h"

namespace octet::mutual_exclusion::trial {
namespace {

using namespace std::chrono_literals;
using grading::members_of_size;
using grading::simulate;
using sim::Envelope;
using sim::World;

/// Much more than any algorithm needs for an entry, since messages take at most 10 ms.
constexpr Duration enough = 2s;

GRADED_TEST(
    MutualExclusion, OneAndTwoProcesses, 1,
    "a process enters when no other wants to, again and again, even when it is alone (2d.7)") {
  // In the large group, a process that asks one member after the other is too slow.
  for (const std::size_t size : {1U, 2U, 7U}) {
    simulate({.runs = 3}, [&](World& world) {
      LockClients users(world, members_of_size(size));
      for (int i = 0; i < 6; ++i) {
        const NodeId who = users.members()[i % 3 == 0 ? 0 : size - 1];
        users.request(who);
        world.run_for(50ms);
        EXPECT_EQ(users.inside(), who) << "process " << mention(who) << " of " << size
                                       << " must enter within 50 ms, as no other wants to (2d.7)";
        users.release(who);
        world.run_for(i % 2 == 0 ? 1ms : enough);
      }
      EXPECT_EQ(users.entries().size(), 6);
    });
  }
}

/// Each process of a large group is inside once, while the next one waits.
void hand_over_in_a_large_group(World& world) {
  LockClients users(world, members_of_size(70));
  for (const NodeId next : users.members()) {
    users.request(next);
    world.run_for(enough);
    if (users.inside() && users.inside() != next) users.release(*users.inside());
    world.run_for(enough);
  }
  EXPECT_EQ(users.entries().size(), 70) << "entries; each process must enter once";
}

GRADED_TEST(MutualExclusion, SimultaneousRequests, 1,
            "after simultaneous requests, all processes enter, one at a time (2d.5, 2d.7)") {
  for (const std::size_t size : {2U, 3U, 5U, 7U}) {
    simulate({.runs = 5}, [&](World& world) {
      LockClients users(world, members_of_size(size));
      users.run_workload(100ms, 2, 50ms);
      for (const NodeId id : users.members()) users.request(id);
      world.run_for(static_cast<int>(2 * size) * enough);
      EXPECT_EQ(users.entries().size(), 2 * size) << "entries; each process must enter twice";
    });
  }
  simulate({}, hand_over_in_a_large_group);
}

/// Random processes make requests and release, one after the other.
void request_in_order(World& world, std::size_t size) {
  LockClients users(world, members_of_size(size));
  Random random(world.seed(), "requests");
  std::vector<NodeId> line;
  for (int i = 0; i < 60; ++i) {
    const NodeId who = users.members()[random.below(size)];
    if (std::ranges::count(line, who) == 0) {
      line.push_back(who);
      users.request(who);
    } else {
      users.release(line.front());
      line.erase(line.begin());
    }
    world.run_for(enough);
    if (line.empty() || users.inside() == line.front()) continue;
    grading::fail(
        describe("process {} must be inside, since its request is the oldest, but it "
                 "still waits (2d.6)",
                 line.front()));
  }
}

GRADED_TEST(MutualExclusion, GrantsFollowTheOrderOfRequests, 1,
            "processes enter in the order in which they made their requests (2d.6)") {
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

/// A request to one process is delayed, and all later messages overtake it.
void overtake(World& world, NodeId early, NodeId late, NodeId) {
  LockClients users(world, members_of_size(3));
  users.run_workload(3s);
  bool is_slow = true;
  world.delay([&](const Envelope& m) { return is_slow && m.from == early && m.to == late; }, 10min);
  users.request(early);
  is_slow = false;
  world.run_for(50ms);
  users.request(late);
  world.run_for(11min);
  EXPECT_EQ(users.entries().size(), 2) << "entries; both processes must enter";
}

GRADED_TEST(
    MutualExclusion, AnAnswerOvertakesARequest, 1,
    "at most one process is inside, even if an answer overtakes an earlier request (2d.5)") {
  in_every_order(overtake);
}

/// The first process's release reaches the third one very late, after later messages of the first
/// one. Meanwhile the second process enters and leaves.
void release_late(World& world, NodeId first, NodeId second, NodeId third) {
  LockClients users(world, members_of_size(3));
  users.enter(first);
  users.run_workload(1s);
  bool is_release = true;
  const auto takes = [&](const Envelope& m) { return m.from == first && m.to == third; };
  world.delay(takes, 5s);
  world.delay([&](const Envelope& m) { return is_release && takes(m); }, 10s);
  users.release(first);
  is_release = false;
  users.enter(second);
  users.request(third);
  world.run_for(60s);
  EXPECT_EQ(users.entries().size(), 3) << "entries; each process must enter once";
}

GRADED_TEST(MutualExclusion, AReleaseComesLate, 1,
            "a delayed release frees only the entry that it belongs to (2d.7)") {
  in_every_order(release_late);
}

void expect_a_hand_over(World& world, LockClients& users, NodeId inside, NodeId waits) {
  EXPECT_EQ(users.inside(), inside);
  users.release(inside);
  world.run_for(enough);
  EXPECT_EQ(users.inside(), waits)
      << "process " << mention(waits) << " must enter, since no process is inside";
}

/// Process `waits` waits for process `inside`. Meanwhile duplicates arrive from process `gone`,
/// which entered and left earlier and sends nothing new.
void duplicates_while_waiting(World& world, NodeId gone, NodeId inside, NodeId waits) {
  LockClients users(world, members_of_size(3));
  bool is_doubled = true;
  world.duplicate([&](const Envelope& m) { return is_doubled && m.from == gone; }, 5s);
  users.enter(gone);
  users.release(gone);
  is_doubled = false;
  world.run_for(500ms);
  users.enter(inside);
  users.request(waits);
  world.run_for(10s);
  expect_a_hand_over(world, users, inside, waits);
}

/// A process is inside for the second time when duplicates from its first entry arrive.
void duplicates_while_inside(World& world, NodeId inside, NodeId waits, NodeId) {
  LockClients users(world, members_of_size(3));
  world.duplicate([&](const Envelope& m) { return m.from == inside; }, 300ms);
  users.enter(inside);
  users.release(inside);
  world.run_for(50ms);
  users.enter(inside);
  users.request(waits);
  world.run_for(enough);
  expect_a_hand_over(world, users, inside, waits);
}

GRADED_TEST(MutualExclusion, DuplicatesOfOldMessages, 1,
            "duplicates of old messages let no process in and keep none out (2d.5, 2d.7)") {
  for (const Duration later : {Duration(0ms), Duration(60ms), Duration(400ms), Duration(3s)}) {
    simulate({.runs = 5}, [&](World& world) {
      LockClients users(world, members_of_size(3));
      users.run_workload(50ms, 10, 30ms);
      world.duplicate([](const Envelope&) { return true; }, later);
      for (const NodeId id : users.members()) users.request(id);
      world.run_for(30 * enough);
      EXPECT_EQ(users.entries().size(), 30) << "entries; each process must enter ten times";
    });
  }
  in_every_order(duplicates_while_waiting);
  in_every_order(duplicates_while_inside);
}

GRADED_TEST(MutualExclusion, MessageComplexity, 1,
            "an entry among n processes costs at most 9(n - 1) messages, and idle processes send "
            "none (2d.8)") {
  simulate({.options = {.max_events = 100'000}, .runs = 2}, [](World& world) {
    constexpr std::uint64_t size = 12;
    LockClients users(world, members_of_size(size));
    users.run_workload(400ms, 2, 5ms);
    world.run_for(60s);
    EXPECT_EQ(world.delivered(), 0) << "messages before the first request (2d.8)";
    for (const NodeId id : users.members()) {
      users.request(id);
      if (id.value % 2 == 0) world.run_for(5s);
    }
    world.run_for(60s);
    EXPECT_EQ(users.entries().size(), 2 * size) << "entries; each process must enter twice";
    const std::uint64_t most = 3 * 3 * (size - 1);
    EXPECT_LE(world.delivered(), most * users.entries().size())
        << "messages for " << users.entries().size() << " entries of " << size
        << " processes (2d.8)";
    const std::uint64_t before = world.delivered();
    world.run_for(60s);
    EXPECT_EQ(world.delivered(), before)
        << "messages; none may follow long after the last release (2d.8)";
  });
}

/// Applications enter and leave, with random pauses.
void run_workload(World& world, std::size_t size, std::size_t times) {
  LockClients users(world, members_of_size(size));
  Random random(world.seed(), "lock users");
  const std::chrono::milliseconds pause(random.below(1'000));
  users.run_workload(std::chrono::milliseconds(random.below(100)), times, pause);
  for (const NodeId id : users.members()) {
    world.at(std::chrono::milliseconds(random.below(1'000)), [&users, id] { users.request(id); });
  }
  world.run_for(600s);
  EXPECT_EQ(users.entries().size(), times * size)
      << "entries; each process must enter " << times << " times";
}

GRADED_TEST(MutualExclusion, RandomFaults, 1,
            "one process at a time is inside and all requests are granted, despite duplicates, "
            "delays and pauses (2d.5, 2d.7)") {
  const sim::WorldOptions options = {.network = {.max_latency = 300ms,
                                                 .duplication = 20_percent,
                                                 .long_delay = 5_percent,
                                                 .max_delay = 5s},
                                     .max_events = 100'000};
  for (const std::size_t size : {2U, 3U, 5U}) {
    const sim::RandomFaults schedule{.nodes = members_of_size(size), .pauses = 3};
    simulate({.options = options, .faults = schedule, .runs = 15},
             [&](World& world) { run_workload(world, size, 6); });
  }
  // In a short run, no later message repairs a mistake.
  const sim::NetworkOptions wild = {.long_delay = 60_percent, .max_delay = 5s};
  simulate({.options = {.network = wild, .max_events = 100'000}, .runs = 2'000}, [](World& world) {
    const bool is_doubled = world.seed() % 8 == 0;
    world.duplicate([=](const Envelope&) { return is_doubled; }, 1ms * (world.seed() % 9'001));
    run_workload(world, world.seed() % 7 == 0 ? 3 : 2, 2);
  });
}

}  // namespace
}  // namespace octet::mutual_exclusion::trial
