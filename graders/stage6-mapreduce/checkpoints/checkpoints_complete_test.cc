#include <fmt/format.h>

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "stage6-mapreduce/api/solution.h"
#include "testing/random.h"

namespace octet::streams::grader {
namespace {

const std::set<std::string> tasks = {"source 1", "source 2", "counter", "sink"};

void expect_latest(const AnyCheckpointCoordinator& checkpoints, std::uint64_t latest,
                   const std::string& why) {
  if (checkpoints.latest() == latest) return;
  grading::fail(
      fmt::format("{}, so latest() must be {}, but it is {}", why, latest, checkpoints.latest()) +
      cite("6f.5"));
}

/// Starts a checkpoint and checks that the number is greater than `last`.
std::uint64_t begin_after(AnyCheckpointCoordinator& checkpoints, std::uint64_t last) {
  const std::uint64_t checkpoint = checkpoints.begin();
  if (checkpoint > last) return checkpoint;
  grading::fail(fmt::format("a new checkpoint must have a greater number than {}, but it has {}",
                            last, checkpoint) +
                cite("6f.5"));
}

GRADED_TEST(Checkpoints, EveryTaskConfirms, 1,
            "a checkpoint is complete when every task has confirmed that checkpoint" +
                cite("6f.5")) {
  const auto checkpoints = make_checkpoint_coordinator(tasks);
  expect_latest(*checkpoints, 0, "no checkpoint has begun");

  std::uint64_t latest = 0;
  std::uint64_t next = begin_after(*checkpoints, 0);
  for (const std::string& last : tasks) {
    const std::uint64_t checkpoint = next;
    next = begin_after(*checkpoints, checkpoint);

    for (const std::string& task : tasks) {
      if (task == last) continue;
      checkpoints->confirmed(task, checkpoint);
      checkpoints->confirmed(task, checkpoint);
      checkpoints->confirmed(last, next);
    }
    expect_latest(*checkpoints, latest,
                  fmt::format("{} has not confirmed checkpoint {}", last, checkpoint));

    checkpoints->confirmed(last, checkpoint);
    latest = checkpoint;
    expect_latest(*checkpoints, latest,
                  fmt::format("all tasks have confirmed checkpoint {}", checkpoint));
  }
}

/// Runs rounds of overlapping checkpoints, most of which lack one confirmation, while the remaining
/// confirmations are reordered and sometimes duplicated.
void confirm_at_random(std::size_t task_count, grading::Random& random) {
  std::set<std::string> names;
  while (names.size() < task_count) names.insert(fmt::format("task {}", names.size()));
  const auto checkpoints = make_checkpoint_coordinator(names);
  std::uint64_t last = 0;
  std::uint64_t latest = 0;

  for (int round = 0; round < 3; ++round) {
    std::vector<std::pair<std::string, std::uint64_t>> sent;
    std::vector<std::pair<std::string, std::uint64_t>> late;
    const std::uint64_t count = 1 + random.below(round == 1 ? 150 : 5);
    for (std::uint64_t i = 0; i < count; ++i) {
      last = begin_after(*checkpoints, last);
      const bool completes = random.below(count + 1) == 0;
      const std::string slow = completes ? "" : fmt::format("task {}", random.below(task_count));
      for (const std::string& name : names) {
        auto& list = name == slow ? late : sent;
        list.insert(list.end(), 1 + random.below(2), {name, last});
      }
      if (completes) latest = last;
    }

    grading::shuffle(sent, random);
    for (const auto& [name, checkpoint] : sent) checkpoints->confirmed(name, checkpoint);
    expect_latest(*checkpoints, latest,
                  fmt::format("checkpoints up to {} have begun, but each one after {} is missing "
                              "one of its {} confirmations",
                              last, latest, task_count));

    if (random.below(2) == 0) continue;
    checkpoints->restarted();
    late.insert(late.end(), sent.begin(), sent.end());
    for (const auto& [name, checkpoint] : late) checkpoints->confirmed(name, checkpoint);
    expect_latest(*checkpoints, latest, "a crash has canceled all later checkpoints");
  }
}

GRADED_TEST(
    Checkpoints, LateConfirmations, 1,
    "late confirmations do not complete a checkpoint that is outdated or was canceled by a crash" +
        cite("6f.5")) {
  grading::Random random(grading::seed(), "confirmations");
  for (std::size_t i = 0; i < 59; ++i) confirm_at_random(/*task_count=*/1 + i % 4, random);
  confirm_at_random(/*task_count=*/70, random);  // too many for a 64-bit mask
}

}  // namespace
}  // namespace octet::streams::grader
