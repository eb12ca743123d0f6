#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/harness/random.h"
#include "graders/stage2-clocks-rpc/queue/consumers.h"

/// A queue gives up on messages, and forgets its history.
namespace octet::queue::trial {
namespace {

using namespace std::string_literals;

GRADED_TEST(
    Queue, DeadLetters, 1,
    "after max_deliveries unacknowledged deliveries a message is reported dead, once (2h.5)") {
  simulate_each<bool>({}, {false, true}, [](World& world, bool crashes) {
    Consumers users(world, 3);
    users.enqueue("bad");
    users.enqueue("good");
    for (int i = 0; i < 3; ++i) {
      users.expect_delivery("bad", "it has a delivery left");
      users.expect_dead({}, "it has a delivery left");
      if (i == 0) users.acknowledge(users.expect_delivery("good", "it is visible").receipt);
      if (crashes) users.restart();
      world.run_for(surely_visible);
    }
    users.expect_dead({"bad"}, "its third delivery was not acknowledged");
    if (crashes) users.restart();
    world.run_for(surely_visible);
    users.expect_nothing("it is dead");
    users.expect_dead({"bad"}, "a dead message is reported once (2h.5)");
    log_step("the last delivery is acknowledged");
    users.enqueue("late");
    for (int i = 0; i < 2; ++i) {
      users.expect_delivery("late", "it has a delivery left");
      world.run_for(surely_visible);
    }
    const auto last = users.expect_delivery("late", "it has a delivery left");
    if (crashes) users.restart();
    world.run_for(visibility_timeout / 2);
    users.acknowledge(last.receipt);
    world.run_for(surely_visible);
    users.expect_nothing("it was acknowledged");
    users.expect_dead({"bad"}, "the last delivery was acknowledged in time");
  });
  simulate({}, [](World& world) {
    Consumers users(world, 1);
    users.enqueue("once");
    users.enqueue("done");
    users.expect_delivery("once", "it is visible");
    users.acknowledge(users.expect_delivery("done", "it is visible").receipt);
    for (Duration passed{}; passed < surely_visible; passed += 500ms) {
      world.run_for(500ms);
      users.expect_nothing("\"once\" has had its only delivery (2h.5)");
    }
    users.expect_dead({"once"}, "max_deliveries is 1");
    users.expect_nothing("one message is dead and the other was acknowledged");
  });
}

void work(Consumers& users, int times) {
  for (int i = 0; i < times; ++i) {
    users.enqueue("work");
    users.acknowledge(users.expect_delivery("work", "it is visible").receipt);
  }
}

void expect_small(const World& world) {
  EXPECT_LT(world.durable_records(Consumers::id).size(), 250U)
      << "records on disk, with 1 message in the queue, after 300 others (2h.6)";
  EXPECT_LT(world.node(Consumers::id).state().size(), 2'000U)
      << "bytes of state, with 1 message in the queue, after 300 others (2h.6)";
}

/// Ten messages at a time are delivered and never acknowledged.
void make_dead_letters(World& world) {
  Consumers users(world, 1);
  for (int round = 0; round < 30; ++round) {
    for (int i = 0; i < 10; ++i) users.enqueue("poison");
    for (int i = 0; i < 10; ++i) users.expect_delivery("poison", "it is visible");
    world.run_for(surely_visible);
  }
  EXPECT_EQ(users.dead().size(), 300U) << "dead messages; max_deliveries is 1 (2h.5)";
  users.enqueue("last");
  expect_small(world);
}

/// The queue is long at first, and then gets no new messages. Each message has had one delivery.
void work_off_a_backlog(World& world) {
  Consumers users(world, 2);
  for (int i = 0; i <= 330; ++i) users.enqueue("old");
  for (int i = 0; i <= 330; ++i) users.expect_delivery("old", "it is visible");
  world.run_for(surely_visible);
  for (int i = 0; i < 330; ++i)
    users.acknowledge(users.expect_delivery("old", "it is visible again").receipt);
  expect_small(world);
  users.restart();
  world.run_for(surely_visible);
  users.expect_delivery("old", "it has a delivery left");
  world.run_for(surely_visible);
  users.expect_dead({"old"}, "a rewritten log must still count its deliveries (2h.5)");
}

/// What the consumers know of a message in the queue.
struct ModelMessage {
  std::string body;
  std::vector<std::uint64_t> receipts = {};
  bool is_hidden = false;
};

/// Random inputs, so that any of them may make the queue rewrite its log. A restart follows one in
/// `odds` of them.
void play_random_inputs(World& world, std::uint32_t max_deliveries, std::uint64_t odds, int steps) {
  constexpr Duration timeout = 61'700ms;
  Consumers users(world, max_deliveries, timeout);
  grading::Random random(world.seed(), "inputs");
  std::vector<ModelMessage> known;
  std::vector<std::string> dead;
  bool has_restarted = false;  // since the last wait; then delivered messages may be hidden again
  const auto wait = [&] {
    world.run_for(2 * timeout + 10ms);
    std::erase_if(known, [&](const ModelMessage& each) {
      if (each.receipts.size() == max_deliveries) dead.push_back(each.body);
      return each.receipts.size() == max_deliveries;
    });
    for (ModelMessage& each : known) each.is_hidden = false;
    users.expect_dead(dead, "these have had all their deliveries (2h.5)");
    has_restarted = false;
  };
  for (int i = 0; i < steps && world.failure().empty(); ++i) {
    const std::uint64_t what = random.below(10);
    const auto oldest = std::ranges::find(known, false, &ModelMessage::is_hidden);
    const auto any = known.begin() + static_cast<std::ptrdiff_t>(random.below(known.size() + 1));
    if (what < 3 && known.size() < 4) {
      const std::string body = i % 5 == 0 ? "" : std::to_string(i) + (i % 5 == 1 ? "\0 \n"s : "");
      users.enqueue(known.emplace_back(ModelMessage{body}).body);
    } else if (what < 6 && oldest == known.end()) {
      users.expect_nothing("no message is visible (2h.1, 2h.2)");
    } else if (what < 6 && (oldest->receipts.empty() || !has_restarted)) {
      const char* why = "it is the oldest visible one (2h.1 to 2h.4)";
      oldest->receipts.push_back(users.expect_delivery(oldest->body, why).receipt);
      oldest->is_hidden = true;
    } else if (what < 7) {
      wait();
      continue;
    } else if (any != known.end() && !any->receipts.empty() && (any->is_hidden || !has_restarted)) {
      const std::uint64_t receipt = any->receipts[random.below(any->receipts.size())];
      users.acknowledge(receipt);
      if (any->is_hidden && receipt == any->receipts.back()) known.erase(any);
    }
    if (random.below(odds) > 0) continue;
    users.restart();
    has_restarted = true;
  }
}

GRADED_TEST(Queue, MemoryAndDiskAreBounded, 1,
            "memory and disk hold the messages in the queue, not its history (2h.6)") {
  simulate({}, [](World& world) {
    Consumers users(world, 3, 1min);  // so "first" stays hidden
    users.enqueue("first");
    users.expect_delivery("first", "it is visible");
    work(users, 300);
    EXPECT_EQ(users.answers(), 301U);
    expect_small(world);
    log_step("a crash after each acknowledgement, so also soon after the log was rewritten");
    for (int i = 0; i < 300; ++i) {
      work(users, 1);
      users.restart();
    }
    expect_small(world);
    users.enqueue("last");
    world.run_for(3min);
    users.acknowledge(users.expect_delivery("first", "it was not acknowledged").receipt);
    users.acknowledge(users.expect_delivery("last", "it is visible").receipt);
    users.expect_nothing("both were acknowledged");
  });
  simulate({}, [](World& world) {
    Consumers users(world, 2);
    users.enqueue("bad");
    users.expect_delivery("bad", "it is visible");
    world.run_for(surely_visible);
    users.expect_delivery("bad", "it has a delivery left");
    work(users, 300);
    users.restart();
    world.run_for(surely_visible);
    users.expect_dead({"bad"},
                      "it had two deliveries, and a rewritten log must still count them (2h.5)");
  });
  simulate({}, make_dead_letters);
  simulate({}, work_off_a_backlog);
  simulate({.runs = 100}, [](World& world) { play_random_inputs(world, 3, 15, 60); });
  simulate({}, [](World& world) { play_random_inputs(world, 2, 1, 5'000); });
  simulate({}, [](World& world) { play_random_inputs(world, 4, 15, 3'000); });
}

}  // namespace
}  // namespace octet::queue::trial
