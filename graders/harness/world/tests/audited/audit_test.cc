#include <gtest/gtest.h>

#include <bit>
#include <csignal>

#include "graders/harness/tests/evil_run.h"
#include "graders/harness/world/incarnation.h"
#include "runtime/random.h"

namespace octet::grading {
namespace {

using Words = std::vector<std::string>;

struct Graded {
  int status = 0;
  std::string scorecard;
};

Graded grade_counters(bool is_sealed, Words variables, const Words& options) {
  Words command = std::move(variables);
  command.emplace_back(is_sealed ? JUDGE : GRADER_UNDER_TEST);
  if (is_sealed) command.emplace_back("--worker=" WORKER);
  command.insert(command.end(), options.begin(), options.end());

  EvilRun run(command, "env");
  const int status = run.wait();
  EXPECT_TRUE(run.wait_until_gone());
  return {status, run.out()};
}

void expect_failure_with(const Graded& graded, const Words& phrases) {
  EXPECT_EQ(graded.status, 1) << graded.scorecard;
  for (const std::string& each : phrases)
    EXPECT_PRED_FORMAT2(testing::IsSubstring, each, graded.scorecard);
}

/// Each of these tests runs both unsealed and sealed.
class Audit : public testing::TestWithParam<bool> {
 protected:
  static void expect_finding(const std::string& design, Words phrases) {
    phrases.emplace_back("depends on more than its own events");
    expect_failure_with(grade_counters(GetParam(), {"DESIGN=" + design}, {"--test=Count.Once"}),
                        phrases);
  }

  /// Grades the honest design once per fault injection point and returns a histogram of the
  /// runner's exit statuses.
  static std::map<int, int> inject_everywhere(const std::string& fault) {
    std::map<int, int> statuses;
    for (std::size_t call = 1;; ++call) {
      const TemporaryFolder folder;
      const Graded graded = grade_counters(
          GetParam(),
          {std::string("LD_PRELOAD=") + FAULTY_MACHINE, "FAULT=" + fault,
           "FAULT_AT=" + std::to_string(call), "FAULT_COUNTER=" + folder.file("calls")},
          {"--test=Count.Honest"});
      if (read_file(folder.file("calls")).size() < call) return statuses;
      EXPECT_TRUE(graded.status == 0 || graded.status == 3 || graded.status == -SIGKILL)
          << "call " << call << ":\n"
          << graded.scorecard;
      ++statuses[graded.status];
    }
  }
};
INSTANTIATE_TEST_SUITE_P(Sealed, Audit, testing::Bool());

TEST_P(Audit, NamesTheEventAndBothEffects) {
  expect_finding("counter", {"when it gets Say{", ", but in the run it emits Emitted{\"number\":"});
}

TEST_P(Audit, ShowsBothViews) {
  expect_finding("view", {"its view() is {\"received\":", "in the run it is {\"received\":"});
}

TEST_P(Audit, ShowsWhereLongRecordsDiffer) {
  expect_finding("compaction", {"Mark{\"number\":1}], but in the run", "Mark{\"number\":2}]"});
}

TEST_P(Audit, AConstantIsComputedAgain) {
  expect_finding("constant", {});
}

TEST_P(Audit, ACoarseClockDoesNotPassByLuck) {
  expect_finding("start time", {});
}

TEST_P(Audit, ChoicesCarryNoSecrets) {
  expect_finding("choices", {"but in the run it calls ctx.choose(1)"});
}

TEST_P(Audit, ACrashInTheReplayIsAFinding) {
  expect_finding("abort", {"when it gets Say{", "it does not return (aborted"});
}

TEST_P(Audit, ANodeCannotFakeAMachineFault) {
  expect_finding("kill", {"it does not return (killed by SIGKILL"});
}

TEST_P(Audit, TheCommandRepeatsTheMode) {
  const std::string mode = GetParam() ? " --sealed\n" : "\n";
  expect_finding("counter", {"again: ./lab grade 9 --test Count.Once --seed 1" + mode});
}

TEST_P(Audit, OneFindingCostsOnlyItsTest) {
  expect_failure_with(
      grade_counters(GetParam(), {"DESIGN=counter"}, {"--test=Count.Honest", "--test=Count.Once"}),
      {"score: 1/2"});
}

TEST_P(Audit, TwoFindingsCostThePartAndCannotWait) {
  const Graded graded =
      grade_counters(GetParam(), {"DESIGN=counter"},
                     {"--step-tests=Count.Honest", "--step-tests=Count.Once,Count.Twice"});
  expect_failure_with(graded, {"0/3\n\nFAILED Count.Once", "alone in a fresh process",
                               "part 9a earns no points.\nscore: 0/3"});
}

TEST_P(Audit, AFailedCallIsRetriedOrGivesNoResult) {
  EXPECT_GT(inject_everywhere("error")[0], 20);
}

TEST_P(Audit, AKilledProcessIsRetriedOrGivesNoResult) {
  EXPECT_GT(inject_everywhere("kill")[0], 10);
}

TEST_P(Audit, AnOutageGivesNoResult) {
  EXPECT_EQ(inject_everywhere("outage")[0], 0);
}

TEST(SealedAudit, FileLocksCarryNoSecrets) {
  expect_failure_with(grade_counters(/*is_sealed=*/true, {"DESIGN=lock"}, {"--test=Count.Once"}),
                      {"it emits Emitted{\"number\":50}"});
}

TEST(SealedAudit, AnEndlessLoopInTheReplayIsAFinding) {
  expect_failure_with(
      grade_counters(/*is_sealed=*/true, {"DESIGN=spin"}, {"--test=Count.Once", "--verdict-only"}),
      {"it does not return (one call of a handler used 2 seconds"});
}

TEST(Incarnation, ALongEffectCannotHideASecretInAHashCollision) {
  const auto timer_with = [](std::uint64_t secret) {
    // The second word cancels out the first in hash_of(), so all secrets have the same hash.
    const std::array words{secret, mix(16 ^ secret)};
    const auto bytes = std::bit_cast<std::array<char, 16>>(words);
    return AnyEffect{.kind = AnyEffect::Kind::set_timer, .bytes = {bytes.begin(), bytes.end()}};
  };

  ASSERT_EQ(hash_of(timer_with(1).bytes), hash_of(timer_with(2).bytes));
  const Incarnation record{.max_value_bytes = 8, .key = Bytes(16, 'k')};
  EXPECT_NE(record.abridged(timer_with(1)).bytes, record.abridged(timer_with(2)).bytes);
}

}  // namespace
}  // namespace octet::grading
