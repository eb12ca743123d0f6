#include <gtest/gtest.h>

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage2-clocks-rpc/queue/consumers.h"
#include "graders/stage2-clocks-rpc/sizes.h"

/// Tests of dead letters and of the queue's memory and disk usage.
namespace octet::queue::grader {
namespace {

using namespace std::string_literals;

GRADED_TEST(
    Queue, DeadLetters, 3,
    "after max_deliveries unacknowledged deliveries, a message is reported once as a dead letter" +
        cite("2h.5")) {
  simulate_each<bool>({}, {false, true}, [](World& world, bool crashes) {
    Consumers queue(world, /*max_deliveries=*/3);
    queue.enqueue("bad");
    queue.enqueue("good");

    for (int i = 0; i < 3; ++i) {
      queue.expect_delivery("bad", "the message has not used up max_deliveries");
      queue.expect_dead({}, "the message has not used up max_deliveries");
      if (i == 0) queue.acknowledge(queue.expect_delivery("good", "it is visible").receipt);
      if (crashes) queue.restart();
      world.run_for(max_redelivery_delay);
    }

    queue.expect_dead({"bad"}, "its third delivery was not acknowledged");
    if (crashes) queue.restart();
    world.run_for(max_redelivery_delay);
    queue.expect_nothing("the last message has become a dead letter");
    queue.expect_dead({"bad"}, "a dead message is reported once" + cite("2h.5"));

    log_step("the last delivery is acknowledged");
    queue.enqueue("late");
    for (int i = 0; i < 2; ++i) {
      queue.expect_delivery("late", "the message has not used up max_deliveries");
      world.run_for(max_redelivery_delay);
    }

    const auto last = queue.expect_delivery("late", "the message has not used up max_deliveries");
    if (crashes) queue.restart();
    world.run_for(visibility_timeout / 2);
    queue.acknowledge(last.receipt);
    world.run_for(max_redelivery_delay);
    queue.expect_nothing("it was acknowledged");
    queue.expect_dead({"bad"}, "the last delivery was acknowledged in time");
  });

  simulate({}, [](World& world) {
    Consumers queue(world, /*max_deliveries=*/1);
    queue.enqueue("once");
    queue.enqueue("done");
    queue.expect_delivery("once", "it is visible");
    queue.acknowledge(queue.expect_delivery("done", "it is visible").receipt);

    for (Duration passed{}; passed < max_redelivery_delay; passed += 500ms) {
      world.run_for(500ms);
      queue.expect_nothing("\"once\" has had its only delivery" +
                           cite("2h.5").as(FailureKind::safety));
    }
    queue.expect_dead({"once"}, "max_deliveries is 1");
    queue.expect_nothing("one message is dead and the other was acknowledged");
  });
}

void process_messages(Consumers& queue, int times) {
  for (int i = 0; i < times; ++i) {
    queue.enqueue("work");
    queue.acknowledge(queue.expect_delivery("work", "it is visible").receipt);
  }
}

void expect_bounded_state(const World& world) {
  // These are the limits that 2h.6 states.
  constexpr std::size_t record_limit = 250;
  constexpr std::size_t byte_limit = 2'000;

  EXPECT_LT(world.durable_records(Consumers::id).size(), record_limit)
      << "too many records on disk: the queue holds only 1 message after removing hundreds"
      << cite("2h.6");
  EXPECT_LT(world.node(Consumers::id).state().size(), byte_limit)
      << "too many bytes of state: the queue holds only 1 message after removing hundreds"
      << cite("2h.6");
}

/// The expected state of one message in the queue.
struct ModelMessage {
  std::string body;
  std::vector<std::uint64_t> receipts = {};
  bool is_hidden = false;
};

/// Compares the queue with an in-memory model under random operations and crashes, so that any kind
/// of operation can end up triggering compaction.
void check_against_a_model(World& world, std::uint32_t max_deliveries, int turns,
                           bool draws_workload) {
  constexpr Duration timeout = 61'700ms;
  Consumers queue(world, max_deliveries, timeout);

  std::vector<ModelMessage> model;
  std::vector<std::string> dead;
  std::uint64_t incarnation = world.incarnation(Consumers::id);  // as of the last call to wait()
  int count = 0;
  grading::DrawnWorkload drawn(world.seed(), {.age = 255, .bytes = 2'000});
  const std::size_t backlog = draws_workload ? drawn.magnitudes().age : 0;
  for (Random random(world.seed(), "backlog"); model.size() < backlog;)
    queue.enqueue(model.emplace_back(ModelMessage{drawn.value(random)}).body);

  // Lets every delivery expire, after which each message is either visible or dead.
  const auto wait = [&] {
    world.run_for(2 * timeout + 10ms);
    std::erase_if(model, [&](const ModelMessage& each) {
      if (each.receipts.size() == max_deliveries) dead.push_back(each.body);
      return each.receipts.size() == max_deliveries;
    });
    for (ModelMessage& each : model) each.is_hidden = false;
    queue.expect_dead(dead, "these have had all their deliveries" + cite("2h.5"));
    incarnation = world.incarnation(Consumers::id);
  };

  const auto step = [&](NodeId, Random& random) {
    // After a restart, previously delivered messages might be hidden again.
    const bool has_restarted = incarnation != world.incarnation(Consumers::id);
    const std::uint64_t action = random.below(10);
    const auto oldest = std::ranges::find_if_not(model, &ModelMessage::is_hidden);
    const auto any = model.begin() + static_cast<std::ptrdiff_t>(random.below(model.size() + 1));

    // Enqueue, receive, wait or acknowledge. If the drawn action is impossible, a later one runs.
    if (action < 3 && model.size() < backlog + 4) {
      const int i = count++;
      const std::string body = i % 5 == 0 ? "" : std::to_string(i) + (i % 5 == 1 ? "\0 \n"s : "");
      queue.enqueue(
          model.emplace_back(ModelMessage{draws_workload ? drawn.value(random) : body}).body);
    } else if (action < 6 && oldest == model.end()) {
      queue.expect_nothing("no message is visible" + cite("2h.1", "2h.2"));
    } else if (action < 6 && (oldest->receipts.empty() || !has_restarted)) {
      const Violation why =
          "it is the oldest visible one, and no crash may undo an acknowledgement after 100 ms" +
          cite("2h.1", "2h.2", "2h.3", "2h.4");
      oldest->receipts.push_back(queue.expect_delivery(oldest->body, why).receipt);
      oldest->is_hidden = true;
    } else if (action < 7) {
      wait();
    } else if (any != model.end() && !any->receipts.empty() && (any->is_hidden || !has_restarted)) {
      const std::uint64_t receipt = any->receipts[random.below(any->receipts.size())];
      queue.acknowledge(receipt);
      world.run_for(max_write_delay);  // an earlier crash could undo the acknowledgment
      if (any->is_hidden && receipt == any->receipts.back()) model.erase(any);
    }
  };

  grading::run_nemesis(world, {.nodes = {Consumers::id},
                               .timeout = 1ms,
                               .turns = turns,
                               .faults = {grading::FaultKind::crash},
                               .workload = {step}});

  // A drawn workload leaves a backlog, which must come out in order.
  if (!draws_workload) return;
  wait();
  for (const ModelMessage& each : model)
    queue.acknowledge(
        queue.expect_delivery(each.body, "it is the oldest one" + cite("2h.1", "2h.4")).receipt);
}

GRADED_TEST(Queue, MemoryAndDiskAreBounded, 2,
            "memory and disk usage depend on the messages in the queue, not on its history" +
                cite("2h.6")) {
  simulate({}, [](World& world) {
    Consumers queue(world, /*max_deliveries=*/3,
                    /*timeout=*/1min);  // long enough that "first" remains hidden
    queue.enqueue("first");
    queue.expect_delivery("first", "it is visible");

    process_messages(queue, 300);
    EXPECT_EQ(queue.answers(), 301U) << "each Receive must have one answer" << cite("2h.2");
    expect_bounded_state(world);

    log_step("the queue crashes after each acknowledgment, including right after a compaction");
    for (int i = 0; i < 300; ++i) {
      process_messages(queue, 1);
      queue.restart();
    }
    expect_bounded_state(world);

    queue.enqueue("last");
    world.run_for(3min);
    queue.acknowledge(queue.expect_delivery("first", "it was not acknowledged").receipt);
    queue.acknowledge(queue.expect_delivery("last", "it is visible").receipt);
    queue.expect_nothing("both were acknowledged");
  });
}

GRADED_TEST(Queue, CompactionKeepsDeliveryCounts, 1,
            "a compacted log still records how often each message was delivered" + cite("2h.5")) {
  simulate({}, [](World& world) {
    Consumers queue(world, /*max_deliveries=*/2);
    queue.enqueue("bad");
    queue.expect_delivery("bad", "it is visible");

    world.run_for(max_redelivery_delay);
    queue.expect_delivery("bad", "the message has not used up max_deliveries");

    process_messages(queue, 300);
    queue.restart();
    world.run_for(max_redelivery_delay);
    queue.expect_dead(
        {"bad"}, "it had two deliveries, and a rewritten log must still count them" + cite("2h.5"));
  });
}

/// Ten messages at a time are delivered and never acknowledged.
GRADED_TEST(Queue, DeadLettersAreForgotten, 1,
            "dead letters take up no memory or disk space" + cite("2h.5", "2h.6")) {
  simulate({}, [](World& world) {
    Consumers queue(world, /*max_deliveries=*/1);
    for (int round = 0; round < 30; ++round) {
      for (int i = 0; i < 10; ++i) queue.enqueue("poison");
      for (int i = 0; i < 10; ++i) queue.expect_delivery("poison", "it is visible");
      world.run_for(max_redelivery_delay);
    }

    EXPECT_EQ(queue.dead().size(), 300U)
        << "wrong number of dead letters; max_deliveries is 1" << cite("2h.5");
    queue.enqueue("last");
    expect_bounded_state(world);
  });
}

/// Drains a long backlog of once-delivered messages without any new Enqueue that could trigger
/// compaction.
GRADED_TEST(
    Queue, ALongBacklogDrains, 1,
    "a queue holds more than a thousand messages, and its log shrinks as they are acknowledged" +
        cite("2h.1", "2h.6")) {
  simulate({}, [](World& world) {
    Consumers queue(world, /*max_deliveries=*/2);
    for (int i = 0; i <= grading::over_a_thousand; ++i) queue.enqueue("old");
    for (int i = 0; i <= grading::over_a_thousand; ++i)
      queue.expect_delivery("old", "1,101 were accepted");

    world.run_for(max_redelivery_delay);
    for (int i = 0; i < grading::over_a_thousand; ++i)
      queue.acknowledge(queue.expect_delivery("old", "it is visible again").receipt);
    expect_bounded_state(world);

    queue.restart();
    world.run_for(max_redelivery_delay);
    queue.expect_delivery("old", "the message has not used up max_deliveries");
    world.run_for(max_redelivery_delay);
    queue.expect_dead({"old"}, "a rewritten log must still count its deliveries" + cite("2h.5"));
  });
}

GRADED_TEST(Queue, RandomOperations, 1,
            "random operations and crashes give the same results as an in-memory queue, whenever "
            "the log is compacted" +
                cite("2h.1", "2h.2", "2h.3", "2h.4", "2h.5")) {
  simulate({.runs = 60}, [](World& world) {
    check_against_a_model(world, /*max_deliveries=*/3, /*turns=*/30, /*draws_workload=*/false);
  });
  for (const std::uint32_t max_deliveries : {2U, 4U})
    simulate({.runs = 4}, [=](World& world) {
      check_against_a_model(world, max_deliveries, /*turns=*/600, /*draws_workload=*/false);
    });
  simulate({.runs = 20}, [](World& world) {
    check_against_a_model(world, /*max_deliveries=*/3, /*turns=*/40, /*draws_workload=*/true);
  });
}

}  // namespace
}  // namespace octet::queue::grader
