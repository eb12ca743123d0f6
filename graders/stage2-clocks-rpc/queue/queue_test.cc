// Part 2h: a queue that delivers each message at least once, even after a crash. Consumers
// (consumers.h) are the applications, and check every answer. queue_limits_test.cc is about dead
// messages and the size of the queue.

#include <gtest/gtest.h>

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/stage2-clocks-rpc/queue/consumers.h"
#include "runtime/describe.h"

/// A queue that delivers at least once.
namespace octet::queue::trial {
namespace {

struct CrashAt {
  std::size_t earlier;  // crashes before that; each changes which records survive the next crash
  std::size_t step;
  std::size_t effects;  // after this many effects, or after all of them
  bool at_once;         // false: after the disk has finished
};

/// The state of producers and consumers, and what the queue has promised them.
struct Ledger {
  Consumers users;
  std::vector<std::string> promised = {};  // accepted and not acknowledged
  std::optional<Delivery> in_hand = {};

  void enqueue(const std::string& body) {
    if (users.enqueue(body)) promised.push_back(body);
  }
  void receive() { in_hand = users.receive(); }
  void acknowledge() {
    if (!in_hand) return;
    std::erase(promised, in_hand->body);
    users.acknowledge(in_hand->receipt);
  }
};

using Step = std::function<void(World&, Ledger&)>;

std::vector<Step> workload_steps() {
  const auto enqueue = [](const char* body) {
    return [body](World&, Ledger& ledger) { ledger.enqueue(body); };
  };
  const auto receive = [](World&, Ledger& ledger) { ledger.receive(); };
  const auto acknowledge = [](World&, Ledger& ledger) { ledger.acknowledge(); };
  const auto wait = [](World& world, Ledger&) { world.run_for(surely_visible); };
  return {enqueue("a"), enqueue("b"), receive, acknowledge, receive, enqueue("c"),
          receive,      wait,         receive, wait,        receive, acknowledge};
}

/// Receives all messages that are left. None of the promised ones may be missing.
void empty_the_queue(World& world, Ledger& ledger) {
  std::vector<std::string> came;
  for (int i = 0; i < 10; ++i) {
    while (const auto delivery = ledger.users.receive()) {
      came.push_back(delivery->body);
      ledger.users.acknowledge(delivery->receipt);
    }
    world.run_for(surely_visible);
  }
  for (const std::string& body : ledger.promised) {
    const auto& dead = ledger.users.dead();
    if (std::ranges::count(came, body) + std::ranges::count(dead, body) > 0) continue;
    world.fail("no accepted message is lost",
               describe("{} must be delivered, since it was accepted and never "
                        "acknowledged, but it is lost (2h.1)",
                        quote(body)));
  }
}

void play_workload(World& world, const CrashAt& at) {
  Ledger ledger{Consumers(world, 2)};
  for (std::size_t i = 0; i < at.earlier; ++i) ledger.users.restart();
  const std::vector<Step> steps = workload_steps();
  for (std::size_t i = 0; i < steps.size(); ++i) {
    if (i == at.step && at.at_once) world.crash_after_effects(Consumers::id, at.effects);
    steps[i](world, ledger);
    if (i == at.step) world.crash(Consumers::id).run_for(1s).restart(Consumers::id);
  }
  empty_the_queue(world, ledger);
}

std::vector<CrashAt> all_crashes() {
  std::vector<CrashAt> all = {{0, 99, 0, false}};  // none
  for (std::size_t step = 0; step < workload_steps().size(); ++step) {
    all.push_back({0, step, 0, false});
    for (std::size_t earlier = 0; earlier < 12; ++earlier) {
      for (const std::size_t effects : {0U, 1U, 2U, 3U}) {
        all.push_back({earlier, step, effects, true});
      }
    }
  }
  return all;
}

GRADED_TEST(Queue, AcceptedIsNotLost, 1,
            "an accepted message is delivered until it is acknowledged, even after a crash at any "
            "step (2h.1)") {
  simulate_each({}, all_crashes(), play_workload);
  simulate({}, [](World& world) {
    Consumers users(world, 3);
    const std::string binary("\0\r\n\xff", 4);
    const std::string large(300'000, 'x');
    const std::vector<std::string> bodies = {"", binary, large, binary, ""};
    for (const std::string& body : bodies) users.enqueue(body);
    users.restart();
    for (const std::string& body : bodies) {
      users.acknowledge(users.expect_delivery(body, "it was accepted before the crash").receipt);
    }
    users.restart();
    world.run_for(surely_visible);
    users.expect_nothing("all messages were acknowledged before the crash");
    users.expect_dead({}, "all messages were acknowledged");
  });
}

GRADED_TEST(Queue, RedeliveryAfterTimeout, 1,
            "an unacknowledged message is hidden for visibility_timeout and visible within twice "
            "that (2h.2)") {
  simulate_each<bool>({}, {false, true}, [](World& world, bool crashes) {
    Consumers users(world, 5);
    users.expect_nothing("nothing was enqueued");
    users.enqueue("a");
    users.expect_delivery("a", "it is visible");
    users.expect_nothing("it is hidden");
    world.run_for(visibility_timeout / 2);
    if (crashes) world.jump_clock(Consumers::id, 1h);
    if (crashes) users.restart();
    world.run_for(visibility_timeout / 2 - 1s);
    users.expect_nothing("it is hidden for another second");
    world.run_for(surely_visible - visibility_timeout + (crashes ? visibility_timeout / 2 : 0s));
    users.expect_delivery("a", "it was not acknowledged in time (2h.2)");
    users.enqueue("b");
    users.expect_delivery("b", "it was never delivered");
    if (crashes) users.restart();
    users.enqueue("c");
    users.expect_delivery("c", "it was never delivered, and a restart hides nothing new");
    world.run_for(surely_visible);
    users.expect_delivery("a", "it is visible again");
    users.expect_delivery("b", "it is visible again");
    users.expect_delivery("c", "it is visible again");
  });
  simulate({}, [](World& world) {
    Consumers users(world, 5);
    users.enqueue("a");
    users.expect_delivery("a", "it is visible");
    bool is_back = false;
    for (Duration passed{}; passed < surely_visible; passed += visibility_timeout / 4) {
      world.run_for(visibility_timeout / 4);
      users.enqueue("work");
      const auto delivery = users.receive();
      if (delivery && delivery->body == "a") is_back = true;
      if (delivery) users.acknowledge(delivery->receipt);
    }
    EXPECT_TRUE(is_back) << "\"a\" was not acknowledged, so it must be delivered again, even "
                            "on a busy queue (2h.2)";
  });
  simulate({}, [](World& world) {
    log_step("visibility_timeout is an hour");
    Consumers users(world, 5, 1h);
    users.enqueue("a");
    users.expect_delivery("a", "it is visible");
    world.run_for(59min);
    users.expect_nothing("it is hidden for another minute");
    world.run_for(62min);
    users.expect_delivery("a", "it was not acknowledged in time (2h.2)");
  });
}

GRADED_TEST(Queue, OneReceiptPerDelivery, 1,
            "an acknowledgement ends the delivery of its receipt, and no other (2h.3)") {
  simulate_each<bool>({}, {false, true}, [](World& world, bool crashes) {
    Consumers users(world, 9);
    users.enqueue("a");
    users.enqueue("b");
    const auto first = users.expect_delivery("a", "it is visible");
    users.acknowledge(first.receipt + 1'000);
    for (int bit = 0; bit < 64; ++bit) users.acknowledge(first.receipt ^ (std::uint64_t{1} << bit));
    users.acknowledge(0);
    users.acknowledge(UINT64_MAX);
    world.run_for(surely_visible);
    if (!crashes) {
      users.acknowledge(0);
      users.acknowledge(first.receipt);
      log_step("that acknowledgement was too late");
    }
    const auto second =
        users.expect_delivery("a", "its first delivery was not acknowledged (2h.3)");
    users.acknowledge(first.receipt);
    if (crashes) users.restart();
    users.acknowledge(first.receipt);
    world.run_for(surely_visible);
    const auto third =
        users.expect_delivery("a", "its second delivery was not acknowledged (2h.3)");
    users.acknowledge(second.receipt);
    users.acknowledge(third.receipt);
    users.acknowledge(third.receipt);
    if (crashes) users.restart();
    const auto other = users.expect_delivery("b", "it was never delivered");
    users.acknowledge(third.receipt);
    world.run_for(surely_visible);
    users.acknowledge(users.expect_delivery("b", "it was not acknowledged").receipt);
    users.acknowledge(other.receipt);
    world.run_for(surely_visible);
    users.expect_nothing("both were acknowledged");
    users.expect_dead({}, "both were acknowledged");
  });
}

/// Three messages are hidden and five wait, while so many pass that the log is rewritten.
void keep_a_backlog(World& world) {
  Consumers users(world, 9, 1min);
  for (const char* body : {"a", "b", "c", "0", "1", "2", "3", "4"}) users.enqueue(body);
  users.expect_delivery("a", "it was accepted first");
  const auto second = users.expect_delivery("b", "it was accepted next");
  users.expect_delivery("c", "it was accepted next");
  for (int i = 0; i < 200; ++i) {
    users.enqueue(std::to_string(i + 5));
    users.acknowledge(
        users.expect_delivery(std::to_string(i), "it is the oldest visible one (2h.4)").receipt);
    if (i % 3 == 2) users.restart();
  }
  users.acknowledge(second.receipt);
  world.run_for(3min);
  for (const char* body : {"a", "c", "200"})
    users.expect_delivery(body, "only b was acknowledged (2h.3, 2h.4)");
}

GRADED_TEST(Queue, FifoOrder, 1,
            "of the visible messages, the one accepted first is delivered, even if it was hidden "
            "before (2h.4)") {
  simulate_each<bool>({}, {false, true}, [](World& world, bool crashes) {
    Consumers users(world, 9);
    for (const char* body : {"a", "b", "c", "d"}) users.enqueue(body);
    users.expect_delivery("a", "it was accepted first");
    const auto second = users.expect_delivery("b", "it was accepted next");
    if (crashes) users.restart();
    users.acknowledge(second.receipt);
    world.run_for(surely_visible);
    users.enqueue("e");
    users.expect_delivery("a", "a message keeps its place when it is visible again (2h.4)");
    world.run_for(visibility_timeout / 2);
    users.expect_delivery("c", "a is hidden and b was acknowledged");
    world.run_for(surely_visible);
    if (crashes) users.restart();
    if (crashes) world.run_for(surely_visible);
    for (const char* body : {"a", "c", "d", "e"}) {
      users.acknowledge(
          users.expect_delivery(body, "messages come in the order of acceptance (2h.4)").receipt);
    }
    for (int i = 0; i < 12; ++i) users.enqueue(std::to_string(i));
    for (int i = 0; i < 12; ++i)
      users.expect_delivery(std::to_string(i), "messages come in the order of acceptance (2h.4)");
  });
  simulate_each<bool>({}, {false, true}, [](World& world, bool crashes) {
    log_step("the application counts its tags down");
    Consumers users(world, 9);
    for (std::uint64_t tag = 1'000; tag > 990; --tag) users.enqueue(std::to_string(tag), tag);
    if (crashes) users.restart();
    for (std::uint64_t tag = 1'000; tag > 990; --tag) {
      users.expect_delivery(std::to_string(tag),
                            "messages come in the order of acceptance, whatever their tags (2h.4)");
    }
  });
  simulate({}, keep_a_backlog);
}

}  // namespace
}  // namespace octet::queue::trial
