#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/cap/register_pair.h"

namespace octet::sockets::grader {
namespace {

using grading::log_step;

/// Enumerates every sequence of choices, one per run. It works like an odometer that grows a new
/// digit whenever a run needs another choice.
class ChoiceEnumerator {
 public:
  /// Returns a number from 0 to options - 1.
  std::size_t choose(std::size_t options) {
    if (index_ == digits_.size()) digits_.push_back({0, options});
    return digits_[index_++].value;
  }

  /// Repeats the same choices.
  void rewind() { index_ = 0; }

  /// Advances to the next sequence, or returns false if all have been tried.
  bool advance() {
    rewind();
    while (!digits_.empty() && ++digits_.back().value == digits_.back().options) digits_.pop_back();
    return !digits_.empty();
  }

 private:
  struct Digit {
    std::size_t value;
    std::size_t options;
  };
  std::vector<Digit> digits_;
  std::size_t index_ = 0;
};

// Limit per scenario, beyond which any remaining interleavings go unexplored.
constexpr int max_runs = 10'000;

enum class Kind { read, write };

struct Scenario {
  std::string name;
  std::vector<std::pair<Side, Kind>> concurrent;
  bool after_partial_write = false;  // first run a partial write at the right replica
};

/// Starts a request, using a unique value for each write.
Request start(RegisterPair& pair, Side at, Kind kind) {
  if (kind == Kind::read) return pair.begin(at);
  return pair.begin(at, fmt::format("w{}", pair.history().size() + 1));
}

/// Runs one request to completion with no concurrent requests.
void run_alone(RegisterPair& pair, Side at, Kind kind) {
  const Request request = start(pair, at, kind);
  while (!pair.answer(request) && pair.in_flight() > 0) pair.deliver(0);
  if (!pair.answer(request)) pair.report_timeout(request);
}

/// Delivers the first round trip of a write, which determines the version, and drops the rest. Such
/// a write is still allowed to take effect later.
void run_partial_write(RegisterPair& pair, Side at) {
  const Request write = start(pair, at, Kind::write);
  for (int i = 0; i < 2 && pair.in_flight() > 0; ++i) pair.deliver(0);
  pair.drop_all();
  if (!pair.answer(write)) pair.report_timeout(write);
}

std::vector<Request> unanswered(const RegisterPair& pair) {
  std::vector<Request> open;
  for (const Operation& operation : pair.history()) {
    if (!operation.answer) open.push_back(operation.request);
  }
  return open;
}

/// Delivers messages in the order that `choice` selects, allowing at most one premature timeout.
void interleave(RegisterPair& pair, ChoiceEnumerator& choice) {
  bool none_timed_out = true;
  for (auto open = unanswered(pair); !open.empty(); open = unanswered(pair)) {
    const std::size_t messages = pair.in_flight();
    const bool may_time_out = none_timed_out || messages == 0;
    const std::size_t chosen = choice.choose(messages + (may_time_out ? open.size() : 0));
    if (chosen < messages) {
      pair.deliver(chosen);
    } else {
      pair.report_timeout(open[chosen - messages]);
      none_timed_out = false;
    }
  }
}

/// Plays the scenario once, then reads on both sides to reveal what the replicas hold.
RegisterPair run(const Scenario& scenario, RegisterPair::Options options,
                 ChoiceEnumerator& choice) {
  RegisterPair pair(options);
  run_alone(pair, left, Kind::write);
  if (scenario.after_partial_write) run_partial_write(pair, right);

  for (const auto& [at, kind] : scenario.concurrent) start(pair, at, kind);
  interleave(pair, choice);

  enum class Leftovers { dropped, delivered_before_the_reads, delivered_during_the_reads };
  constexpr std::size_t kinds_of_leftovers = 3;
  const auto leftovers =
      static_cast<Leftovers>(pair.in_flight() == 0 ? 0 : choice.choose(kinds_of_leftovers));
  if (leftovers == Leftovers::dropped) pair.drop_all();
  if (leftovers == Leftovers::delivered_before_the_reads) pair.deliver_all();

  const Side first = choice.choose(2) == 0 ? left : right;
  for (const Side at : {first, other(first), first}) run_alone(pair, at, Kind::read);
  return pair;
}

/// Replays a nonlinearizable run with logging enabled and fails the test.
[[noreturn]] void report_counterexample(const Scenario& scenario, RegisterPair::Options options,
                                        ChoiceEnumerator& choice) {
  options.is_logged = true;
  choice.rewind();
  const RegisterPair pair = run(scenario, options, choice);

  std::string lines;
  for (const Operation& each : pair.history()) {
    lines += fmt::format("\n  steps {} to {}: {} \"{}\"{}", each.began, each.ended,
                         each.written ? "write" : "read", each.written.value_or(each.answer->value),
                         each.has_succeeded() ? "" : " (not available)");
  }
  grading::fail(scenario.name +
                ": expected the responses of a single register, but no order of these " +
                "operations explains them" + cite("1e.1") + lines);
}

void expect_every_run_to_be_linearizable(const Scenario& scenario, RegisterPair::Options options) {
  log_step(fmt::format("the left replica has {} vote(s) and the right replica has {}",
                       options.left_votes, options.right_votes));

  int runs = 0;
  // True once some run rejects no request, apart from the partial write.
  bool all_were_answered = false;
  ChoiceEnumerator choice;
  do {
    const RegisterPair pair = run(scenario, options, choice);
    if (!pair.is_linearizable()) report_counterexample(scenario, options, choice);
    const auto refused =
        std::ranges::count_if(pair.history(), std::not_fn(&Operation::has_succeeded));
    all_were_answered |= refused <= (scenario.after_partial_write ? 1 : 0);
  } while (++runs < max_runs && choice.advance());

  log_step(fmt::format("{}: {} runs, all linearizable", scenario.name, runs));
  EXPECT_TRUE(all_were_answered) << scenario.name
                                 << ": expected all requests to succeed in at least one message "
                                    "order, but every order rejected some";
}

GRADED_TEST(Cap, EveryOrderOfMessagesIsLinearizable, 3,
            "with consistency, the register is linearizable for every order of messages" +
                cite("1e.1")) {
  const std::vector<Scenario> scenarios = {
      {"a write on each side", {{left, Kind::write}, {right, Kind::write}}},
      {"two writes on one side", {{right, Kind::write}, {right, Kind::write}}},
      {"a write on the left and a read on the right", {{left, Kind::write}, {right, Kind::read}}},
      {.name = "a partial write, then a write and a read on the right",
       .concurrent = {{right, Kind::write}, {right, Kind::read}},
       .after_partial_write = true},
  };

  for (const Scenario& scenario : scenarios) {
    for (const auto& [left_votes, right_votes] : {std::pair(1u, 1u), {2u, 1u}, {1u, 2u}}) {
      expect_every_run_to_be_linearizable(
          scenario, {.left_votes = left_votes, .right_votes = right_votes, .is_logged = false});
    }
  }
}

}  // namespace
}  // namespace octet::sockets::grader
