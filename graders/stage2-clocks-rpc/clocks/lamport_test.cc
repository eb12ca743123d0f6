// Part 2a: three kinds of clocks, each a little richer. Begin with this file, then read
// vector_test.cc, hybrid_test.cc and hybrid_messages_test.cc. execution.h knows which event
// happened before which, without any clock, and the stamps must agree with it.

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

std::string text(const LamportStamp& stamp) {
  return fmt::format("time {} of process {}", stamp.time, stamp.process.value);
}

/// A process with its clock. It checks each stamp, and notes each event in the counterexample.
class LamportProcess {
 public:
  explicit LamportProcess(NodeId id) : id_(id), clock_(make_lamport_clock(id)) {}

  LamportStamp tick() { return check_stamp("takes a step", clock_->tick()); }

  LamportStamp receive(const LamportStamp& message) {
    const LamportStamp stamp = check_stamp("receives " + text(message), clock_->receive(message));
    if (stamp.time <= message.time) {
      fail(fmt::format("the time of a receive must be above {}, the time of its send, but it is {}",
                       message.time, stamp.time));
    }
    return stamp;
  }

 private:
  LamportStamp check_stamp(const std::string& what, LamportStamp stamp) {
    log_step(fmt::format("process {} {}: {}", id_.value, what, text(stamp)));
    if (stamp.process != id_) {
      fail(
          fmt::format("the stamp of an event of process {} must name that process, but it names {}",
                      id_.value, stamp.process.value));
    }
    if (last_ && stamp.time <= last_->time) {
      fail(fmt::format(
          "the time of this event must be above {}, the last one of process {}, but it is {}",
          last_->time, id_.value, stamp.time));
    }
    last_ = stamp;
    return stamp;
  }

  NodeId id_;
  std::unique_ptr<AnyLamportClock> clock_;
  std::optional<LamportStamp> last_;
};

GRADED_TEST(Lamport, LocalTimesIncrease, 1,
            "the events of one process have increasing times and carry its id (2a.1)") {
  for (const std::uint32_t id : {1U, 7U, 4'000'000'000U}) {
    LamportProcess process(id);
    for (int i = 0; i < 5; ++i) process.tick();
  }
}

GRADED_TEST(
    Lamport, AReceiveComesAfterItsSend, 2,
    "a receive has a larger time than its send and than earlier events of its process (2a.1)") {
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
  LamportProcess beginner(5);
  idle.receive(beginner.tick());
  log_step("--- equal times");
  LamportProcess left(1);
  LamportProcess right(2);
  const LamportStamp from_left = left.tick();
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
  const auto stamps = stamps_of<LamportStamp>(
      execution, make_lamport_clock,
      [](AnyLamportClock& clock, const Event&, const LamportStamp* message) {
        return message == nullptr ? clock.tick() : clock.receive(*message);
      });
  CheckResult result;
  for (const LamportStamp& stamp : stamps) result.stamps.push_back(text(stamp));
  const auto pasts = causal_pasts(execution);
  for (std::size_t i = 0; i < stamps.size(); ++i) {
    for (std::size_t j = 0; j < stamps.size(); ++j) {
      if (!pasts[j].contains(i) || stamps[i].time < stamps[j].time) continue;
      result.violation = fmt::format(
          "\"{}\" happened before \"{}\", so its time must be smaller, but {} is not below {}",
          text(execution[i]), text(execution[j]), stamps[i].time, stamps[j].time);
    }
  }
  return result;
}

GRADED_TEST(Lamport, ClockCondition, 2,
            "if a happened before b, then a has the smaller time, despite lost, late and "
            "duplicated messages (2a.1)") {
  expect_sound_in_random_executions(check_lamport);
}

std::vector<LamportStamp> many_stamps() {
  std::vector<LamportStamp> stamps;
  for (const std::uint64_t time : {0ULL, 1ULL, 2ULL, 10ULL, 0x1'0000'0000ULL, 0x1'0000'0001ULL,
                                   0x7fff'ffff'ffff'ffffULL, 0x8000'0000'0000'0000ULL}) {
    for (const std::uint32_t process :
         {0U, 1U, 2U, 10U, 0x7fff'ffffU, 0x8000'0000U, 0xffff'ffffU}) {
      stamps.push_back({.time = time, .process = process});
    }
  }
  return stamps;
}

void expect_ordered(const LamportStamp& left, const LamportStamp& right) {
  const bool before = lamport_comes_before(left, right);
  const bool after = lamport_comes_before(right, left);
  const std::string pair = text(left) + " and " + text(right);
  const std::array<LamportStamp, 2> elsewhere = {right, left};
  if (lamport_comes_before(elsewhere[1], elsewhere[0]) != before) {
    fail("the order of two stamps must not depend on where they are in memory: " + pair);
  }
  if (before && after) fail("only one may come before the other, but both do: " + pair);
  if (left == right && before) fail("a stamp must not come before itself: " + text(left));
  if (left != right && !before && !after)
    fail("one of two different stamps must come before the other, but neither does: " + pair);
  if (left.time < right.time && !before)
    fail("the smaller time must come first, but it does not: " + pair);
}

void expect_transitive(const std::vector<LamportStamp>& stamps) {
  const std::size_t size = stamps.size();
  std::vector<std::vector<bool>> before(size, std::vector<bool>(size));
  for (std::size_t a = 0; a < size; ++a) {
    for (std::size_t b = 0; b < size; ++b) {
      before[a][b] = lamport_comes_before(stamps[a], stamps[b]);
    }
  }
  for (std::size_t a = 0; a < size; ++a) {
    for (std::size_t b = 0; b < size; ++b) {
      for (std::size_t c = 0; c < size; ++c) {
        if (!before[a][b] || !before[b][c] || before[a][c]) continue;
        fail("the first of these must come before the last, since each comes before the next: " +
             text(stamps[a]) + ", " + text(stamps[b]) + ", " + text(stamps[c]));
      }
    }
  }
}

GRADED_TEST(
    Lamport, TheOrderIsStrictAndTotal, 1,
    "of two different stamps exactly one comes before the other, ordered by time first (2a.2)") {
  const std::vector<LamportStamp> stamps = many_stamps();
  for (const LamportStamp& a : stamps) {
    for (const LamportStamp& b : stamps) expect_ordered(a, b);
  }
  expect_transitive(stamps);
}

}  // namespace
}  // namespace octet::clocks::grader
