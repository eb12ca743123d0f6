#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/stage6-mapreduce/checkpoints/external_system.h"
#include "runtime/text/count_of.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::streams::grader {
namespace {

/// Checks that the external system contains exactly these lines, in any order.
void expect_lines(const ExternalSystem& external, std::vector<std::string> expected,
                  const std::string& when) {
  std::vector<std::string> lines = external.lines();
  std::ranges::sort(lines);
  std::ranges::sort(expected);
  std::vector<std::string> wrong;
  std::ranges::set_symmetric_difference(lines, expected, std::back_inserter(wrong));
  if (wrong.empty()) return;
  grading::fail(fmt::format("{}, the external system must have {} with the text \"{}\", but has {}",
                            when, count_of(std::ranges::count(expected, wrong[0]), "line"),
                            wrong[0], std::ranges::count(lines, wrong[0])) +
                cite("6f.6"));
}

GRADED_TEST(
    Checkpoints, OutputWaitsForTheCheckpoint, 1,
    "the sink writes a line as soon as a checkpoint that includes it is complete, and no earlier" +
        cite("6f.6")) {
  const auto sink = make_sink();
  ExternalSystem external;

  sink->write("a");
  sink->write("b");
  sink->barrier(1);
  sink->write("c");
  expect_lines(external, {}, "before checkpoint 1 is complete");

  external.write(sink->completed(1));
  expect_lines(external, {"a", "b"}, "when checkpoint 1 is complete");

  for (const std::uint64_t checkpoint : {2U, 3U, 4U}) {
    sink->barrier(checkpoint);
    sink->write("d" + std::to_string(checkpoint));
  }
  external.write(sink->completed(3));
  expect_lines(external, {"a", "b", "c", "d2"},
               "when checkpoint 3 completes although checkpoint 2 never did");

  external.write(sink->completed(3));
  external.write(sink->completed(4));
  expect_lines(external, {"a", "b", "c", "d2", "d3"}, "when checkpoint 4 is complete");
}

GRADED_TEST(Checkpoints, EqualLinesAreKept, 1,
            "the sink writes every line, even if it is empty or equal to an earlier one" +
                cite("6f.6")) {
  const auto sink = make_sink();
  ExternalSystem external;
  sink->write("a");
  sink->barrier(1);
  external.write(sink->completed(1));
  for (const char* const line : {"a", "a", ""}) sink->write(line);
  sink->barrier(2);
  external.write(sink->completed(2));
  expect_lines(external, {"", "a", "a", "a"},
               "when checkpoint 2, with equal lines and an empty one, is complete");
}

GRADED_TEST(Checkpoints, ManyPendingCheckpoints, 1,
            "a line is written even if more than a thousand checkpoints in a row never complete" +
                cite("6f.6")) {
  const auto sink = make_sink();
  ExternalSystem external;
  sink->write("a");
  sink->barrier(1);
  external.write(sink->completed(1));

  sink->write("b");
  std::uint64_t checkpoint = 5'000'000'000;  // exceeds 32 bits
  sink->barrier(checkpoint);
  for (int i = 1; i < grading::large_count; ++i) sink->barrier(checkpoint += 10);
  external.write(sink->completed(checkpoint));
  expect_lines(
      external, {"a", "b"},
      "when many checkpoints have begun and only the last one, which has no lines, completes");
}

enum class CrashPoint { before_completion, before_writing, after_writing };

/// Of the three checkpoints in each round, the first completes normally, the second completes but
/// the sink crashes at `point`, and the third is lost in that crash.
void crash_each_time(CrashPoint point, const std::string& when) {
  auto sink = make_sink();
  ExternalSystem external;
  std::vector<std::string> lines;
  for (std::uint64_t checkpoint = 10; checkpoint < 100; checkpoint += 10) {
    for (const std::uint64_t number : {checkpoint, checkpoint + 1}) {
      const bool is_last = number == 91;
      const int line_count = is_last ? grading::large_count : 1;
      for (int i = 0; i < line_count; ++i)
        sink->write(lines.emplace_back(fmt::format("line {}.{}", number, i)));
      sink->barrier(number);
    }

    const std::string state = sink->save();
    sink->write("a line that the restarted job repeats");
    sink->barrier(checkpoint + 2);
    external.write(sink->completed(checkpoint));

    if (point != CrashPoint::before_completion) {
      const std::vector<Batch> batches = sink->completed(checkpoint + 1);
      if (point == CrashPoint::after_writing) external.write(batches);
    }

    sink = make_sink();
    sink->restore(state);
    external.write(sink->completed(checkpoint + 1));
    expect_lines(external, lines,
                 fmt::format("when the sink crashes {}, and restarts from checkpoint {}", when,
                             checkpoint + 1));
  }
}

GRADED_TEST(Checkpoints, CrashesAroundCompletion, 1,
            "each line reaches the external system once, even if the sink crashes while writing" +
                cite("6f.6")) {
  crash_each_time(CrashPoint::before_completion, "before it knows that the checkpoint is complete");
  crash_each_time(CrashPoint::before_writing, "before its lines are written");
  crash_each_time(CrashPoint::after_writing, "after its lines are written");
}

}  // namespace
}  // namespace octet::streams::grader
