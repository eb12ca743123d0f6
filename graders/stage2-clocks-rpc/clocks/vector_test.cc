#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage2-clocks-rpc/clocks/execution.h"
#include "graders/stage2-clocks-rpc/sizes.h"
#include "stage2-clocks-rpc/api/solution.h"
#include "testing/random.h"

namespace octet::clocks::grader {
namespace {

using grading::fail;
using grading::log_step;

using Entries = std::map<NodeId, std::uint64_t>;

constexpr std::uint64_t max_count = UINT64_MAX;

std::string text(const VectorTimestamp& timestamp) {
  if (timestamp.entries.size() > 20)
    return fmt::format("a timestamp of {} entries", timestamp.entries.size());
  std::string entries;
  for (const auto& [process, events] : timestamp.entries) {
    entries += fmt::format("{}{}:{}", entries.empty() ? "" : ", ", process.value, events);
  }
  return "{" + entries + "}";
}

std::string text(Order order) {
  switch (order) {
    case Order::before:
      return "before";
    case Order::after:
      return "after";
    case Order::equal:
      return "equal to";
    case Order::concurrent:
      return "concurrent with";
  }
  return fmt::format("Order({}), which does not exist, to", static_cast<int>(order));
}

/// Returns the order that rule 2a.4 defines.
Order correct_order(const VectorTimestamp& left, const VectorTimestamp& right) {
  const auto is_ahead = [](const VectorTimestamp& one, const VectorTimestamp& other) {
    return std::ranges::any_of(one.entries, [&](const auto& entry) {
      const auto theirs = other.entries.find(entry.first);
      return entry.second > (theirs == other.entries.end() ? 0 : theirs->second);
    });
  };

  if (is_ahead(left, right)) return is_ahead(right, left) ? Order::concurrent : Order::after;
  return is_ahead(right, left) ? Order::before : Order::equal;
}

void expect_order(const VectorTimestamp& left, const VectorTimestamp& right, Order expected) {
  const Order got = compare_vectors(left, right);
  if (got == expected) return;

  const Violation cause = got == correct_order(left, right)
                              ? "a clock has produced the wrong timestamp" + cite("2a.3")
                              : "compare() is wrong" + cite("2a.4");
  fail(fmt::format("{} must be {} {}, but is {} it: ", text(left), text(expected), text(right),
                   text(got)) +
       cause);
}

void expect_symmetric(const Entries& left, const Entries& right, Order expected) {
  const Order mirrored = expected == Order::before  ? Order::after
                         : expected == Order::after ? Order::before
                                                    : expected;
  expect_order({left}, {right}, expected);
  expect_order({right}, {left}, mirrored);
}

GRADED_TEST(
    Vector, ComparisonHasFourResults, 1,
    "compare() tells whether a timestamp is before, after, equal to or concurrent with another" +
        cite("2a.4")) {
  expect_symmetric({{1, 1}}, {{1, 2}}, Order::before);
  expect_symmetric({{1, 3}, {5, 4}}, {{1, 3}, {5, 4}}, Order::equal);
  expect_symmetric({{1, 3}, {5, 4}}, {{1, 3}, {5, 5}}, Order::before);
  expect_symmetric({{1, 3}, {5, 4}}, {{1, 4}, {5, 4}}, Order::before);
  expect_symmetric({{1, 3}, {5, 4}}, {{1, 4}, {5, 5}}, Order::before);
  expect_symmetric({{1, 3}, {5, 4}}, {{1, 4}, {5, 3}}, Order::concurrent);
  expect_symmetric({{1, 1}, {2, 9}, {3, 1}}, {{1, 2}, {2, 1}, {3, 2}}, Order::concurrent);

  expect_symmetric({{7, max_count - 1}}, {{7, max_count}}, Order::before);
  for (int bits = 1; bits < 64; ++bits)
    expect_symmetric({{7, 1}}, {{7, (std::uint64_t{1} << bits) + 5}}, Order::before);
  expect_symmetric({{7, 1}}, {{7, std::uint64_t{1} << 32}}, Order::before);
  expect_symmetric({{7, 1}, {9, max_count}}, {{7, max_count}, {9, 1}}, Order::concurrent);
}

GRADED_TEST(Vector, AMissingEntryIsZero, 1,
            "a process without an entry counts as 0, on either side" + cite("2a.4")) {
  log_step("entries that only one side has");
  expect_symmetric({{1, 1}, {2, 1}}, {{2, 1}, {3, 1}, {4, 1}}, Order::concurrent);
  expect_symmetric({}, {}, Order::equal);
  expect_symmetric({}, {{4, 1}}, Order::before);
  expect_symmetric({{1, 1}}, {{2, 1}}, Order::concurrent);
  expect_symmetric({{2, 1}}, {{1, 1}, {2, 1}}, Order::before);
  expect_symmetric({{2, 1}}, {{2, 1}, {3, 1}}, Order::before);
  expect_symmetric({{2, 2}}, {{2, 1}, {3, 1}}, Order::concurrent);
  expect_symmetric({{1, 5}, {9, 1}}, {{1, 6}}, Order::concurrent);
  expect_symmetric({{4'000'000'000, 1}}, {{3, 1}, {4'000'000'000, 1}}, Order::before);

  log_step("entries of 0");
  expect_symmetric({}, {{1, 0}}, Order::equal);
  expect_symmetric({{1, 0}, {2, 3}}, {{2, 3}, {8, 0}}, Order::equal);
  expect_symmetric({{1, 0}}, {{2, 1}}, Order::before);
  expect_symmetric({{1, 0}, {2, 1}}, {{1, 1}, {2, 0}}, Order::concurrent);
  expect_symmetric({{2, 1}, {3, 0}}, {{2, 2}}, Order::before);
}

/// Sets an entry, randomly omitting it if the count is 0.
void put(Entries& entries, NodeId process, std::uint64_t events, Random& random) {
  if (events > 0 || random.below(2) == 0) entries[process] = events;
}

/// Returns two random timestamps, of which the first is smaller in `below` entries, larger in
/// `above` entries and equal in the rest.
std::pair<Entries, Entries> random_stamps(std::size_t below, std::size_t above, Random& random) {
  std::vector<NodeId> processes = {1, 2, 30, 31, 4'000'000'000};
  grading::shuffle(processes, random);

  std::pair<Entries, Entries> timestamps;
  for (std::size_t i = 0; i < processes.size(); ++i) {
    const std::uint64_t smaller = random.below(3);
    const std::uint64_t larger = smaller + 1 + random.below(2);
    const bool is_below = i < below;
    const bool is_above = !is_below && i < below + above;
    put(timestamps.first, processes[i], is_above ? larger : smaller, random);
    put(timestamps.second, processes[i], is_below ? larger : smaller, random);
  }
  return timestamps;
}

GRADED_TEST(Vector, RandomComparisons, 1,
            "compare() returns the right result for any two timestamps" + cite("2a.4")) {
  Random random(grading::seed(), "vectors");
  const auto some = [&] { return 1 + random.below(2); };
  for (int i = 0; i < 750; ++i) {
    const auto expect_random = [&](std::size_t below, std::size_t above, Order expected) {
      const auto [left, right] = random_stamps(below, above, random);
      expect_order({left}, {right}, expected);
    };
    expect_random(/*below=*/0, /*above=*/0, Order::equal);
    expect_random(/*below=*/some(), /*above=*/0, Order::before);
    expect_random(/*below=*/0, /*above=*/some(), Order::after);
    expect_random(/*below=*/some(), /*above=*/some(), Order::concurrent);
  }
}

/// Wraps a vector clock, checking each timestamp and logging each event for the counterexample.
class VectorProcess {
 public:
  explicit VectorProcess(NodeId id) : id_(id), clock_(make_vector_clock(id)) {}

  VectorTimestamp tick() { return check_stamp("takes a step", clock_->tick()); }

  VectorTimestamp receive(const VectorTimestamp& message) {
    const VectorTimestamp timestamp =
        check_stamp("receives " + text(message), clock_->receive(message));
    expect_order(message, timestamp, Order::before);
    return timestamp;
  }

 private:
  VectorTimestamp check_stamp(const std::string& what, VectorTimestamp timestamp) {
    log_step(fmt::format("process {} {}: {}", id_.value, what, text(timestamp)));
    if (last_) expect_order(*last_, timestamp, Order::before);
    last_ = timestamp;
    return timestamp;
  }

  NodeId id_;
  std::unique_ptr<AnyVectorClock> clock_;
  std::optional<VectorTimestamp> last_;
};

GRADED_TEST(Vector, AReceiveIsAnEvent, 1,
            "the timestamp of a receive is after its send and after earlier events of its process" +
                cite("2a.3")) {
  log_step("--- the first event of a process is a receive");
  VectorProcess sender(3);
  VectorProcess idle(9);
  const VectorTimestamp message = sender.tick();
  const VectorTimestamp first = idle.receive(message);

  log_step("--- two processes receive the same message: two events");
  VectorProcess other(20);
  expect_order(first, other.receive(message), Order::concurrent);

  log_step("--- the same message arrives again");
  const VectorTimestamp again = idle.receive(message);

  log_step("--- the sender takes a step without having heard from the receiver");
  expect_order(again, sender.tick(), Order::concurrent);

  log_step("--- a message that brings nothing new");
  sender.receive(other.tick());
  sender.receive(message);
  sender.receive(sender.tick());
}

GRADED_TEST(Vector, AMergeForgetsNothing, 1,
            "after a receive, a process knows what it knew before and what the message knew" +
                cite("2a.3")) {
  VectorProcess a(1);
  VectorProcess b(65'537);
  VectorProcess c(4'000'000'000);
  const VectorTimestamp early = a.tick();
  const VectorTimestamp late = a.tick();
  const VectorTimestamp other = b.tick();
  expect_order(other, late, Order::concurrent);
  c.receive(late);

  log_step("--- an older message arrives after a newer one");
  const VectorTimestamp after_early = c.receive(early);
  expect_order(late, after_early, Order::before);

  log_step("--- a message without an entry for process 1");
  const VectorTimestamp after_other = c.receive(other);
  expect_order(late, after_other, Order::before);

  log_step("--- process 65537 learns what process 4000000000 knows");
  const VectorTimestamp last = b.receive(c.tick());
  expect_order(late, last, Order::before);
  expect_order(after_other, last, Order::before);

  log_step("--- a message from a process with more than 2^32 events");
  b.receive({{{7, (std::uint64_t{1} << 40) + 5}}});

  log_step("--- a message that knows of 1,100 processes; its receivers must keep every entry");
  VectorTimestamp crowd;
  for (std::uint32_t process = 100; process < 100 + grading::over_a_thousand; ++process)
    crowd.entries[process] = 1;
  a.receive(b.receive(crowd));
}

CheckResult check_vector(const Execution& execution) {
  const auto timestamps = timestamps_of<VectorTimestamp>(
      execution, make_vector_clock,
      [](AnyVectorClock& clock, const Event&, const VectorTimestamp* message) {
        return message == nullptr ? clock.tick() : clock.receive(*message);
      });

  CheckResult result;
  for (const VectorTimestamp& timestamp : timestamps) result.timestamps.push_back(text(timestamp));

  const auto pasts = causal_pasts(execution);
  for (std::size_t i = 0; i < timestamps.size(); ++i) {
    for (std::size_t j = 0; j < timestamps.size(); ++j) {
      Order expected = i == j ? Order::equal : Order::concurrent;
      if (pasts[j].contains(i)) expected = Order::before;
      if (pasts[i].contains(j)) expected = Order::after;
      const Order got = compare_vectors(timestamps[i], timestamps[j]);
      if (got == expected) continue;
      result.violation = fmt::format("{} is {} {}, but compare() returns that {} is {} {}",
                                     name_of(execution, i), text(expected), name_of(execution, j),
                                     text(timestamps[i]), text(got), text(timestamps[j]));
    }
  }
  return result;
}

GRADED_TEST(
    Vector, StrongClockCondition, 2,
    "V(a) < V(b) exactly when a happened before b, despite lost, late and duplicated messages" +
        cite("2a.3")) {
  expect_sound_in_random_executions(check_vector);
}

}  // namespace
}  // namespace octet::clocks::grader
