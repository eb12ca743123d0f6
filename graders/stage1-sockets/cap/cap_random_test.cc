#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/cap/register_pair.h"

namespace octet::sockets::grader {
namespace {

using grading::fail;

Side any_side(Random& random) {
  return random.below(2) == 0 ? left : right;
}

/// Takes one random step. Of twelve steps, one reports a timeout, one drops a message, three
/// duplicate one, and the rest deliver one.
void inject_fault(RegisterPair& pair, Random& random) {
  const std::uint64_t event = random.below(12);
  if (event == 0) {
    pair.report_timeout(pair.history()[random.below(pair.history().size())].request);
    return;
  }

  if (pair.in_flight() == 0) return;
  const std::size_t message = random.below(pair.in_flight());
  if (event == 1) {
    pair.drop(message);
  } else if (event < 5) {
    pair.deliver_duplicate(message);
  } else {
    pair.deliver(message);
  }
}

/// Runs six requests to completion under random faults, possibly leaving messages in flight.
void make_requests(RegisterPair& pair, Choice choice, Random& random) {
  for (int i = 1; i <= 6; ++i) {
    const Side at = any_side(random);
    pair.begin(at, random.below(2) == 0 ? std::optional(fmt::format("w{}", i)) : std::nullopt);
    for (std::uint64_t events = random.below(8); events > 0; --events) inject_fault(pair, random);
    if (choice == Choice::availability && random.below(8) == 0) pair.exchange();
  }

  for (const Operation& each : pair.history()) {
    if (!each.answer) pair.report_timeout(each.request);
  }
}

void expect_linearizable(RegisterPair& pair, Random& random) {
  const Side first = any_side(random);
  for (const Side at : {first, other(first)}) {
    if (!pair.read(at).available) {
      fail("expected a value; the replica rejects the read although there is no partition" +
           cite("1e.3"));
    }
  }

  if (pair.is_linearizable()) return;
  fail("expected the responses of a single register, but no order of the requests explains them" +
       cite("1e.1"));
}

/// True if `read` returned a value that an acknowledged write at the same replica had already
/// overwritten.
bool is_stale(const RegisterPair& pair, const Operation& read) {
  const auto& all = pair.history();
  const auto source = std::ranges::find(all, read.answer->value, &Operation::written);
  if (source != all.end() && source->request.at != read.request.at) return false;
  return std::ranges::any_of(all, [&](const Operation& write) {
    return write.written && write.request.at == read.request.at && write.ended < read.began &&
           (source == all.end() || source->ended < write.began);
  });
}

void expect_agreement(RegisterPair& pair, Random& random) {
  for (const Operation& each : pair.history()) {
    if (each.written || !is_stale(pair, each)) continue;
    fail(fmt::format("expected the {} replica to return its last write or a newer one, but request "
                     "{} returned \"{}\"",
                     name(each.request.at), each.request.number, each.answer->value) +
         cite("1e.2"));
  }

  pair.exchange();
  pair.deliver_shuffled(random);
  const Versioned one = pair.stored(left);
  const Versioned another = pair.stored(right);
  if (one == another && one.version >= pair.newest_sent()) return;
  fail(fmt::format("expected both replicas to hold the newest version after exchange(); they hold "
                   "\"{}\" and \"{}\"",
                   one.value, another.value) +
       cite("1e.2"));
}

/// Cycles through a minority, a tie and a majority for the left replica, and through unusual IDs.
RegisterPair::Options options_of_run(Choice choice, int run) {
  const bool has_extreme_ids = run % 5 == 0;
  return {.choice = choice,
          .left_votes = static_cast<std::uint32_t>(1 + run % 3),
          .right_votes = 2,
          .left_id = has_extreme_ids ? 1u << 31 : 3,
          .right_id = has_extreme_ids ? 0u : 7,
          .descending_ids = run % 2 == 1};
}

/// Runs concurrent requests under various vote assignments while dropping, duplicating, delaying
/// and reordering messages, and fails at the first run that violates a rule for `choice`.
void expect_random_runs_to_hold(Choice choice) {
  Random random(grading::seed(), "random runs");
  for (int run = 0; run < 1000; ++run) {
    grading::log_step(fmt::format("random run {} begins", run));
    const RegisterPair::Options options = options_of_run(choice, run);
    RegisterPair pair(options);
    make_requests(pair, choice, random);

    for (const Operation& each : pair.history()) {
      const bool is_majority = each.request.at == left ? options.left_votes > options.right_votes
                                                       : options.right_votes > options.left_votes;
      if (each.has_succeeded() || (choice == Choice::consistency && !is_majority)) continue;
      fail(fmt::format(
               "expected the {} replica to proceed without its peer, but it rejected request {}",
               name(each.request.at), each.request.number) +
           cite("1e.1", "1e.2"));
    }

    if (choice == Choice::consistency) expect_linearizable(pair, random);
    if (choice == Choice::availability) expect_agreement(pair, random);
  }
}

GRADED_TEST(Cap, RandomRunsWithAvailability, 1,
            "with availability, the guarantees hold in random runs" +
                cite("1e.2", "1e.4", "1e.5")) {
  expect_random_runs_to_hold(Choice::availability);
}

GRADED_TEST(Cap, RandomRunsWithConsistency, 1,
            "with consistency, the guarantees hold in random runs" + cite("1e.1", "1e.4", "1e.5")) {
  expect_random_runs_to_hold(Choice::consistency);
}

}  // namespace
}  // namespace octet::sockets::grader
