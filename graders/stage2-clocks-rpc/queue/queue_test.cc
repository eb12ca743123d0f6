// Tests for part 2h, a durable queue with at-least-once delivery. The fixture in consumers.h plays
// the applications and checks every response. See queue_limits_test.cc for dead letters and space
// bounds.

#include <gtest/gtest.h>

#include <algorithm>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/stage2-clocks-rpc/queue/consumers.h"
#include "runtime/describe.h"

namespace octet::queue::grader {
namespace {

struct CrashAt {
  // Number of restarts before the workload begins. Varying it changes which records survive the
  // crash.
  std::size_t prior_crashes;
  std::size_t step;
  std::size_t effects;  // effects that the handler performs before crashing
  bool mid_handler;     // if false, crash after the step's writes are durable
};

/// The state of producers and consumers, and what the queue has promised them.
struct Workload {
  Consumers queue;
  std::vector<std::string> unacknowledged = {};  // accepted and not acknowledged
  std::optional<Delivery> current_delivery = {};

  void enqueue(const std::string& body) {
    if (queue.enqueue(body)) unacknowledged.push_back(body);
  }
  void receive() { current_delivery = queue.receive(); }
  void acknowledge() {
    if (!current_delivery) return;
    std::erase(unacknowledged, current_delivery->body);
    queue.acknowledge(current_delivery->receipt);
  }
};

using Step = std::function<void(World&, Workload&)>;

std::vector<Step> workload_steps() {
  const auto enqueue = [](const char* body) {
    return [body](World&, Workload& workload) { workload.enqueue(body); };
  };
  const auto receive = [](World&, Workload& workload) { workload.receive(); };
  const auto acknowledge = [](World&, Workload& workload) { workload.acknowledge(); };
  const auto wait = [](World& world, Workload&) { world.run_for(max_redelivery_delay); };
  return {enqueue("a"), enqueue("b"), receive, acknowledge, receive, enqueue("c"),
          receive,      wait,         receive, wait,        receive, acknowledge};
}

/// Drains the queue and checks that every unacknowledged message is delivered or dead-lettered.
void drain_queue(World& world, Workload& workload) {
  std::vector<std::string> received;
  for (int i = 0; i < 10; ++i) {
    while (const auto delivery = workload.queue.receive()) {
      received.push_back(delivery->body);
      workload.queue.acknowledge(delivery->receipt);
    }
    world.run_for(max_redelivery_delay);
  }

  for (const std::string& body : workload.unacknowledged) {
    const auto& dead = workload.queue.dead();
    if (std::ranges::contains(received, body) || std::ranges::contains(dead, body)) continue;
    world.fail(
        "no accepted message is lost",
        describe(
            "{} must be delivered, since it was accepted and never acknowledged, but it is lost",
            quote(body)) +
            cite("2h.1"));
  }
}

void play_workload(World& world, const CrashAt& at) {
  Workload workload{Consumers(world, /*max_deliveries=*/2)};
  for (std::size_t i = 0; i < at.prior_crashes; ++i) workload.queue.restart();

  const std::vector<Step> steps = workload_steps();
  for (std::size_t i = 0; i < steps.size(); ++i) {
    if (i == at.step && at.mid_handler) world.crash_after_effects(Consumers::id, at.effects);
    steps[i](world, workload);
    if (i == at.step) {
      world.crash(Consumers::id);
      world.run_for(1s);
      world.restart(Consumers::id);
    }
  }
  drain_queue(world, workload);
}

/// Runs random operations while the nemesis injects crashes and wall clock jumps.
void consume_with_faults(World& world) {
  using enum grading::FaultKind;
  const bool is_endless = world.seed() % 2 == 0;  // no message is ever dead-lettered
  const auto max_deliveries = static_cast<std::uint32_t>(is_endless ? 900 : 1 + world.seed() % 3);
  Workload workload{Consumers(world, max_deliveries)};

  std::map<std::string, std::vector<Duration>> deliveries;
  int count = 0;
  const auto step = [&](NodeId, Random& random) {
    if (grading::one_in(random, 3)) {
      workload.enqueue(std::to_string(++count));
      return;
    }
    workload.receive();
    if (!workload.current_delivery) return;

    std::vector<Duration>& times = deliveries[workload.current_delivery->body];
    EXPECT_LT(times.size(), max_deliveries)
        << "a message was delivered more than max_deliveries times"
        << cite("2h.5").as(FailureKind::safety);
    if (!times.empty() && world.now() - times.back() < visibility_timeout)
      grading::fail("a message was redelivered before its visibility_timeout had passed" +
                    cite("2h.2").as(FailureKind::safety));
    if (!times.empty()) grading::mark("a message is delivered again");
    times.push_back(world.now());
  };

  grading::run_nemesis(world,
                       {.nodes = {Consumers::id},
                        .timeout = visibility_timeout / 3,
                        .faults = {crash, crash_in_handler, clock_jump},
                        .has_silences = true,
                        .workload = {step, [&](NodeId, Random&) { workload.acknowledge(); }}});

  // We check for lost messages only in runs without dead letters, because a crash can lose a
  // DeadLetter output (2h.5).
  if (is_endless) drain_queue(world, workload);
}

std::vector<CrashAt> all_crashes() {
  constexpr std::size_t never = 99;  // beyond the last step
  std::vector<CrashAt> all = {
      {.prior_crashes = 0, .step = never, .effects = 0, .mid_handler = false}};
  for (std::size_t step = 0; step < workload_steps().size(); ++step) {
    all.push_back({.prior_crashes = 0, .step = step, .effects = 0, .mid_handler = false});
    for (std::size_t prior_crashes = 0; prior_crashes < 12; ++prior_crashes) {
      for (const std::size_t effects : {0U, 1U, 2U, 3U}) {
        all.push_back({.prior_crashes = prior_crashes,
                       .step = step,
                       .effects = effects,
                       .mid_handler = true});
      }
    }
  }
  return all;
}

GRADED_TEST(
    Queue, AcceptedIsNotLost, 3,
    "an accepted message is delivered until it is acknowledged, even after a crash at any step" +
        cite("2h.1")) {
  simulate_each({}, all_crashes(), play_workload);
}

GRADED_TEST(
    Queue, ARestartKeepsBodiesAndAcknowledgments, 1,
    "a restart preserves the exact body of every message, and brings back no acknowledged one" +
        cite("2h.1")) {
  simulate({}, [](World& world) {
    Consumers queue(world, /*max_deliveries=*/3);
    const std::string binary("\0\r\n\xff", 4);
    const std::string large(300'000, 'x');
    const std::vector<std::string> bodies = {"", binary, large, binary, ""};
    for (const std::string& body : bodies) queue.enqueue(body);

    queue.restart();
    for (const std::string& body : bodies) {
      queue.acknowledge(queue.expect_delivery(body, "it was accepted before the crash").receipt);
    }

    queue.restart();
    world.run_for(max_redelivery_delay);
    queue.expect_nothing("all messages were acknowledged 100 ms before the crash" + cite("2h.1"));
    queue.expect_dead({}, "all messages were acknowledged");
  });
}

GRADED_TEST(Queue, RandomFaults, 2,
            "despite random crashes and clock jumps, no message is lost or redelivered too early" +
                cite("2h.1", "2h.2", "2h.5")) {
  grading::expect_marks({"a message is delivered again"});
  simulate({.runs = 150}, consume_with_faults);
}

GRADED_TEST(Queue, RedeliveryAfterTimeout, 3,
            "an unacknowledged message stays hidden for visibility_timeout, and is visible again "
            "within twice that time" +
                cite("2h.2")) {
  simulate_each<bool>({}, {false, true}, [](World& world, bool crashes) {
    Consumers queue(world, /*max_deliveries=*/5);
    queue.expect_nothing("nothing was enqueued");

    queue.enqueue("a");
    queue.expect_delivery("a", "it is visible");
    queue.expect_nothing("the only message is hidden");

    world.run_for(visibility_timeout / 2);
    if (crashes) {
      world.jump_clock(Consumers::id, 1h);
      queue.restart();
    }
    world.run_for(visibility_timeout / 2 - 1s);
    queue.expect_nothing("the only message is hidden for another second");

    // A restart may begin the timeout anew, so we then count from the restart.
    world.run_for(max_redelivery_delay - visibility_timeout +
                  (crashes ? visibility_timeout / 2 : 0s));
    queue.expect_delivery("a", "it was not acknowledged in time" + cite("2h.2"));

    queue.enqueue("b");
    queue.expect_delivery("b", "it was never delivered");
    if (crashes) queue.restart();
    queue.enqueue("c");
    queue.expect_delivery("c", "it was never delivered, and a restart hides nothing new");

    world.run_for(max_redelivery_delay);
    queue.expect_delivery("a", "it is visible again");
    queue.expect_delivery("b", "it is visible again");
    queue.expect_delivery("c", "it is visible again");
  });

  simulate({}, [](World& world) {
    log_step("visibility_timeout is an hour");
    Consumers queue(world, /*max_deliveries=*/5, /*timeout=*/1h);
    queue.enqueue("a");
    queue.expect_delivery("a", "it is visible");
    world.run_for(59min);
    queue.expect_nothing("the only message is hidden for another minute");
    world.run_for(62min);
    queue.expect_delivery("a", "it was not acknowledged in time" + cite("2h.2"));
  });
}

GRADED_TEST(Queue, RedeliveryOnABusyQueue, 1,
            "other deliveries do not postpone the redelivery of an unacknowledged message" +
                cite("2h.2")) {
  simulate({}, [](World& world) {
    Consumers queue(world, /*max_deliveries=*/5);
    queue.enqueue("a");
    queue.expect_delivery("a", "it is visible");

    bool redelivered = false;
    for (Duration passed{}; passed < max_redelivery_delay; passed += visibility_timeout / 4) {
      world.run_for(visibility_timeout / 4);
      queue.enqueue("work");
      const auto delivery = queue.receive();
      if (delivery && delivery->body == "a") redelivered = true;
      if (delivery) queue.acknowledge(delivery->receipt);
    }
    EXPECT_TRUE(redelivered)
        << "\"a\" was not acknowledged, so it must be delivered again, even on a busy queue"
        << cite("2h.2");
  });
}

GRADED_TEST(Queue, OneReceiptPerDelivery, 3,
            "an acknowledgment ends only the delivery that its receipt identifies" + cite("2h.3")) {
  simulate_each<bool>({}, {false, true}, [](World& world, bool crashes) {
    Consumers queue(world, /*max_deliveries=*/9);
    queue.enqueue("a");
    queue.enqueue("b");
    const auto first = queue.expect_delivery("a", "it is visible");

    // 1. Receipts that were never issued, or have expired, must not remove "a".
    queue.acknowledge(first.receipt + 1'000);
    for (int bit = 0; bit < 64; ++bit) queue.acknowledge(first.receipt ^ (std::uint64_t{1} << bit));
    queue.acknowledge(0);
    queue.acknowledge(UINT64_MAX);
    world.run_for(max_redelivery_delay);
    if (!crashes) {
      queue.acknowledge(0);
      queue.acknowledge(first.receipt);
      log_step("that acknowledgement was too late");
    }

    // 2. The first receipt must not acknowledge the second delivery, even after a restart.
    const auto second =
        queue.expect_delivery("a", "its first delivery was not acknowledged" + cite("2h.3"));
    queue.acknowledge(first.receipt);
    if (crashes) queue.restart();
    queue.acknowledge(first.receipt);
    world.run_for(max_redelivery_delay);
    const auto third =
        queue.expect_delivery("a", "its second delivery was not acknowledged" + cite("2h.3"));

    // 3. The current receipt does remove "a".
    queue.acknowledge(second.receipt);
    queue.acknowledge(third.receipt);
    queue.acknowledge(third.receipt);
    if (crashes) queue.restart();
    const auto other = queue.expect_delivery("b", "it was never delivered");
    queue.acknowledge(third.receipt);
    world.run_for(max_redelivery_delay);

    // 4. Reusing a spent receipt must not have removed "b".
    queue.acknowledge(queue.expect_delivery("b", "it was not acknowledged").receipt);
    queue.acknowledge(other.receipt);
    world.run_for(max_redelivery_delay);
    queue.expect_nothing("both were acknowledged");
    queue.expect_dead({}, "both were acknowledged");
  });
}

GRADED_TEST(Queue, FifoOrder, 2,
            "the oldest visible message is delivered first, even if it was hidden before" +
                cite("2h.4")) {
  simulate_each<bool>({}, {false, true}, [](World& world, bool crashes) {
    Consumers queue(world, /*max_deliveries=*/9);
    for (const char* body : {"a", "b", "c", "d"}) queue.enqueue(body);
    queue.expect_delivery("a", "it was accepted first");
    const auto second = queue.expect_delivery("b", "it was accepted next");

    if (crashes) queue.restart();
    queue.acknowledge(second.receipt);
    world.run_for(max_redelivery_delay);

    queue.enqueue("e");
    queue.expect_delivery("a", "a message keeps its place when it is visible again" + cite("2h.4"));
    world.run_for(visibility_timeout / 2);
    queue.expect_delivery("c", "a is hidden and b was acknowledged");

    world.run_for(max_redelivery_delay);
    if (crashes) {
      queue.restart();
      world.run_for(max_redelivery_delay);
    }
    for (const char* body : {"a", "c", "d", "e"}) {
      queue.acknowledge(
          queue.expect_delivery(body, "messages come in the order of acceptance" + cite("2h.4"))
              .receipt);
    }

    for (int i = 0; i < 12; ++i) queue.enqueue(std::to_string(i));
    for (int i = 0; i < 12; ++i)
      queue.expect_delivery(std::to_string(i),
                            "messages come in the order of acceptance" + cite("2h.4"));
  });
}

GRADED_TEST(Queue, TagsDoNotAffectTheOrder, 1,
            "messages are delivered in the order of acceptance, regardless of their tags" +
                cite("2h.4")) {
  simulate_each<bool>({}, {false, true}, [](World& world, bool crashes) {
    log_step("the application counts its tags down");
    Consumers queue(world, /*max_deliveries=*/9);
    for (std::uint64_t tag = 1'000; tag > 990; --tag) queue.enqueue(std::to_string(tag), tag);
    if (crashes) queue.restart();
    for (std::uint64_t tag = 1'000; tag > 990; --tag) {
      queue.expect_delivery(
          std::to_string(tag),
          "messages come in the order of acceptance, whatever their tags" + cite("2h.4"));
    }
  });
}

/// Keeps three messages hidden and five waiting while enough others pass through to force
/// compaction.
GRADED_TEST(Queue, ABacklogKeepsItsOrder, 1,
            "hidden and waiting messages keep their order across restarts and compactions" +
                cite("2h.3", "2h.4")) {
  simulate({}, [](World& world) {
    Consumers queue(world, /*max_deliveries=*/9, /*timeout=*/1min);
    for (const char* body : {"a", "b", "c", "0", "1", "2", "3", "4"}) queue.enqueue(body);
    queue.expect_delivery("a", "it was accepted first");
    const auto second = queue.expect_delivery("b", "it was accepted next");
    queue.expect_delivery("c", "it was accepted next");

    for (int i = 0; i < 200; ++i) {
      queue.enqueue(std::to_string(i + 5));
      queue.acknowledge(
          queue.expect_delivery(std::to_string(i), "it is the oldest visible one" + cite("2h.4"))
              .receipt);
      if (i % 3 == 2) queue.restart();
    }

    queue.acknowledge(second.receipt);
    world.run_for(3min);
    for (const char* body : {"a", "c", "200"})
      queue.expect_delivery(body, "only b was acknowledged" + cite("2h.3", "2h.4"));
  });
}

}  // namespace
}  // namespace octet::queue::grader
