// Tests for part 2a, which covers three kinds of logical clock. Start here, then read
// vector_test.cc, hybrid_test.cc and hybrid_messages_test.cc. We check timestamps against the
// happened-before relation that execution.h computes independently.

#include <fmt/format.h>

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage2-clocks-rpc/clocks/execution.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::clocks::grader {
namespace {

using grading::fail;
using grading::log_step;

std::string text(const LamportTimestamp& timestamp) {
  return fmt::format("time {} of process {}", timestamp.time, timestamp.process.value);
}

std::uint32_t drawn_id() {
  return static_cast<std::uint32_t>(10 + grading::seed() % 10'000);
}

/// Wraps a Lamport clock, checking each timestamp and logging each event for the counterexample.
class LamportProcess {
 public:
  explicit LamportProcess(NodeId id) : id_(id), clock_(make_lamport_clock(id)) {}

  LamportTimestamp tick() { return check_stamp("takes a step", clock_->tick()); }

  LamportTimestamp receive(const LamportTimestamp& message) {
    const LamportTimestamp timestamp =
        check_stamp("receives " + text(message), clock_->receive(message));
    if (timestamp.time <= message.time) {
      fail(fmt::format("the time of a receive must be above {}, the time of its send, but it is {}",
                       message.time, timestamp.time) +
           cite("2a.1"));
    }
    return timestamp;
  }

 private:
  LamportTimestamp check_stamp(const std::string& what, LamportTimestamp timestamp) {
    log_step(fmt::format("process {} {}: {}", id_.value, what, text(timestamp)));

    if (timestamp.process != id_) {
      fail(fmt::format(
               "the timestamp of an event of process {} must name that process, but it names {}",
               id_.value, timestamp.process.value) +
           cite("2a.1"));
    }
    if (last_ && timestamp.time <= last_->time) {
      fail(fmt::format(
               "the time of this event must be above {}, the last one of process {}, but it is {}",
               last_->time, id_.value, timestamp.time) +
           cite("2a.1"));
    }
    last_ = timestamp;
    return timestamp;
  }

  NodeId id_;
  std::unique_ptr<AnyLamportClock> clock_;
  std::optional<LamportTimestamp> last_;
};

GRADED_TEST(Lamport, LocalTimesIncrease, 1,
            "the events of one process have increasing times and carry its id" + cite("2a.1")) {
  for (const std::uint32_t id : {1U, 7U, drawn_id(), 4'000'000'000U}) {
    LamportProcess process(id);
    for (int i = 0; i < 5; ++i) process.tick();
  }
}

GRADED_TEST(Lamport, AReceiveComesAfterItsSend, 2,
            "a receive has a larger time than its send and than earlier events of its process" +
                cite("2a.1")) {
  log_step("--- the first event of a process is a receive");
  LamportProcess sender(3);
  LamportProcess idle(9);
  idle.receive(sender.tick());

  log_step("--- a message from a process with more events");
  for (int i = 0; i < 10; ++i) sender.tick();
  idle.receive(sender.tick());
  idle.tick();

  log_step("--- a message from a process with fewer events");
  for (int i = 0; i < 10; ++i) idle.tick();
  LamportProcess beginner(drawn_id());
  idle.receive(beginner.tick());

  log_step("--- equal times");
  LamportProcess left(1);
  LamportProcess right(2);
  const LamportTimestamp from_left = left.tick();
  right.tick();
  right.receive(from_left);

  log_step("--- the same message arrives again, much later");
  right.tick();
  right.receive(from_left);

  log_step("--- a process sends to itself");
  right.receive(right.tick());

  log_step("--- large times");
  for (const int bits : {16, 31, 32, 53, 63}) {
    right.receive({.time = (std::uint64_t{1} << bits) + 5, .process = 1});
    right.receive(from_left);
    right.tick();
  }
}

CheckResult check_lamport(const Execution& execution) {
  const auto timestamps = timestamps_of<LamportTimestamp>(
      execution, make_lamport_clock,
      [](AnyLamportClock& clock, const Event&, const LamportTimestamp* message) {
        return message == nullptr ? clock.tick() : clock.receive(*message);
      });

  CheckResult result;
  for (const LamportTimestamp& timestamp : timestamps) result.timestamps.push_back(text(timestamp));

  const auto pasts = causal_pasts(execution);
  for (std::size_t i = 0; i < timestamps.size(); ++i) {
    for (std::size_t j = 0; j < timestamps.size(); ++j) {
      if (!pasts[j].contains(i) || timestamps[i].time < timestamps[j].time) continue;
      result.violation = fmt::format(
          "{} happened before {}, so its time must be smaller, but {} is not below {}",
          name_of(execution, i), name_of(execution, j), timestamps[i].time, timestamps[j].time);
    }
  }
  return result;
}

GRADED_TEST(Lamport, ClockCondition, 2,
            "if a happened before b, then a has the smaller time, despite lost, late and "
            "duplicated messages" +
                cite("2a.1")) {
  expect_sound_in_random_executions(check_lamport);
}

std::vector<LamportTimestamp> many_stamps() {
  std::vector<LamportTimestamp> timestamps;
  for (const std::uint64_t time : {0ULL, 1ULL, 2ULL, 10ULL, 0x1'0000'0000ULL, 0x1'0000'0001ULL,
                                   0x7fff'ffff'ffff'ffffULL, 0x8000'0000'0000'0000ULL}) {
    for (const std::uint32_t process :
         {0U, 1U, 2U, 10U, 0x7fff'ffffU, 0x8000'0000U, 0xffff'ffffU}) {
      timestamps.push_back({.time = time, .process = process});
    }
  }
  return timestamps;
}

void expect_ordered(const LamportTimestamp& left, const LamportTimestamp& right) {
  const bool before = lamport_comes_before(left, right);
  const bool after = lamport_comes_before(right, left);
  const std::string pair = text(left) + " and " + text(right);

  const std::array<LamportTimestamp, 2> elsewhere = {right, left};
  if (lamport_comes_before(elsewhere[1], elsewhere[0]) != before) {
    fail("the order of two timestamps must not depend on where they are in memory" + cite("2a.2") +
         ": " + pair);
  }

  if (before && after)
    fail("comes_before() says that each of these timestamps comes before the other" + cite("2a.2") +
         ": " + pair);
  if (left == right && before)
    fail("a timestamp must not come before itself" + cite("2a.2") + ": " + text(left));
  if (left != right && !before && !after)
    fail("one of two different timestamps must come before the other, but neither does" +
         cite("2a.2") + ": " + pair);
  if (left.time < right.time && !before)
    fail("the smaller time must come first, but comes_before() puts it last" + cite("2a.2") + ": " +
         pair);
}

void expect_transitive(const std::vector<LamportTimestamp>& timestamps) {
  const std::size_t size = timestamps.size();
  std::vector<std::vector<bool>> before(size, std::vector<bool>(size));
  for (std::size_t a = 0; a < size; ++a) {
    for (std::size_t b = 0; b < size; ++b) {
      before[a][b] = lamport_comes_before(timestamps[a], timestamps[b]);
    }
  }

  for (std::size_t a = 0; a < size; ++a) {
    for (std::size_t b = 0; b < size; ++b) {
      for (std::size_t c = 0; c < size; ++c) {
        if (!before[a][b] || !before[b][c] || before[a][c]) continue;
        fail("the first of these must come before the last, since each comes before the next" +
             cite("2a.2") + ": " + text(timestamps[a]) + ", " + text(timestamps[b]) + ", " +
             text(timestamps[c]));
      }
    }
  }
}

GRADED_TEST(Lamport, TheOrderIsStrictAndTotal, 1,
            "any two different timestamps are ordered one way or the other, by time first" +
                cite("2a.2")) {
  const std::vector<LamportTimestamp> timestamps = many_stamps();
  for (const LamportTimestamp& a : timestamps) {
    for (const LamportTimestamp& b : timestamps) expect_ordered(a, b);
  }
  expect_transitive(timestamps);
}

}  // namespace
}  // namespace octet::clocks::grader
