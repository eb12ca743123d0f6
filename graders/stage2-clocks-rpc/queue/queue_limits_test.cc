#include <fmt/format.h>
#include <gtest/gtest.h>

#include <deque>

#include "graders/dsl/graded_test.h"
#include "graders/dsl/random.h"
#include "graders/stage2-clocks-rpc/queue/consumers.h"

/// A queue gives up on messages, and forgets its history.
namespace octet::queue::trial {
namespace {

GRADED_TEST(
    Queue, GivenUpOnce, 1,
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
    tell("the last delivery is acknowledged");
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
void let_many_die(World& world) {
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

/// Any input may be the one that makes the queue rewrite its log. A restart follows each of them.
void restart_after_each_input(World& world) {
  Consumers users(world, 9, 1h);
  grading::Random random(world.seed(), "inputs");
  int enqueued = 0;
  int delivered = 0;
  std::deque<Delivery> in_hand;
  while (enqueued < 400) {
    const std::uint64_t what = random.below(3);
    if (what == 0 && enqueued < delivered + 2) {
      users.enqueue(std::to_string(enqueued++));
    } else if (what == 1 && delivered < enqueued && in_hand.size() < 2) {
      in_hand.push_back(users.expect_delivery(std::to_string(delivered++),
                                              "it is the oldest visible one (2h.1, 2h.4)"));
    } else if (what == 2 && !in_hand.empty()) {
      users.acknowledge(in_hand.front().receipt);
      in_hand.pop_front();
    } else {
      continue;
    }
    users.restart();
  }
  for (const Delivery& delivery : in_hand) users.acknowledge(delivery.receipt);
  world.run_for(3h);
  users.expect_delivery(std::to_string(delivered), "all older ones were acknowledged (2h.1)");
}

GRADED_TEST(Queue, StaysSmall, 1,
            "memory and disk hold the messages in the queue, not its history (2h.6)") {
  simulate({}, [](World& world) {
    Consumers users(world, 3, 1min);  // so "first" stays hidden
    users.enqueue("first");
    users.expect_delivery("first", "it is visible");
    work(users, 300);
    EXPECT_EQ(users.answers(), 301U);
    expect_small(world);
    tell("a crash after each acknowledgement, so also soon after the log was rewritten");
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
  simulate({}, let_many_die);
  simulate({}, restart_after_each_input);
}

}  // namespace
}  // namespace octet::queue::trial
