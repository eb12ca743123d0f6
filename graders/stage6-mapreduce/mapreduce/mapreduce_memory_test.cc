#include <fmt/format.h>

#include <new>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/shared_folder.h"
#include "graders/stage6-mapreduce/mapreduce/attempt.h"
#include "graders/stage6-mapreduce/mapreduce/tasks.h"

namespace octet::mapreduce::grader {
namespace {

using grading::fail;

// 6a.5 allows a task 32 MB in total when `max_memory` is 4 MB. The pairs take twice as much.
constexpr std::size_t memory_limit = 32 << 20;
constexpr std::size_t total_pair_bytes = 2 * memory_limit;

/// Executes map tasks and the first reduce task in a process that cannot hold all pairs.
void expect_bounded_memory(JobRun run) {
  const grading::SharedFolder folder;
  const std::string output = folder.path() / "output";
  run.max_memory = memory_limit / 8;  // the 4 MB of 6a.5

  const auto execute = [&] {
    const char* task = "make_splits() or a map task";
    try {
      const auto files = run_maps(run, folder.path());
      task = "a reduce task";
      run_reduce(run.job, files.front(), output);
    } catch (const std::bad_alloc&) {
      fail(fmt::format("{} must stay within {} MB, but it needs more", task, memory_limit >> 20) +
           cite("6a.5", "6a.1"));
    }
  };

  const Attempt attempt(execute, {.memory = memory_limit});
  if (!attempt.error().empty()) fail(attempt.error());
  expect_output(run, 0, output);
}

/// Returns copies of a 1 kB value that add up to `bytes`.
ValueCounts kilobytes(std::size_t bytes) {
  return {{std::string(1'000, 'x'), bytes / 1'000}};
}

GRADED_TEST(MapReduce, MorePairsThanMemory, 6,
            "a map task handles more pairs than fit in memory, for one partition or many" +
                cite("6a.5")) {
  JobRun run{.job = "checksums", .partitions = 16};
  constexpr std::size_t keys = 500;
  for (std::size_t i = 0; i < keys; ++i) {
    add_key(run, std::to_string(100 + i), kilobytes(total_pair_bytes / keys));
  }
  expect_bounded_memory(std::move(run));

  JobRun long_keys{.job = "checksums", .partitions = 16};
  for (std::size_t i = 0; i < keys; ++i) {
    add_key(long_keys, std::to_string(100 + i) + std::string(1'000, 'x'),
            {{"v", total_pair_bytes / keys / 1'000}});
  }
  expect_bounded_memory(std::move(long_keys));
}

GRADED_TEST(MapReduce, MoreOutputThanMemory, 4,
            "a reduce task handles input and output that do not fit in memory" + cite("6a.5")) {
  JobRun run{.job = "keys", .split_bytes = memory_limit / 8};

  // With 1 kB per key, the keys exceed the memory limit by a quarter.
  for (std::size_t i = 0; i < memory_limit / 800; ++i) {
    const std::string key = fmt::format("{}{}", 10'000 + i, std::string(1'000, 'x'));
    run.input += key + " value 1\n";
    run.output.push_back(key + '\t');
  }
  expect_bounded_memory(std::move(run));
}

GRADED_TEST(MapReduce, OneKeyHasMostValues, 4,
            "a single key can have more values than fit in memory" + cite("6a.5")) {
  JobRun run{.job = "checksums"};
  add_key(run, "first", {{"value", 3}});
  add_key(run, "frequent", {{std::string(100, 'x'), memory_limit / 80}});  // 125% of the limit
  add_key(run, "last", {{"value", 3}});
  expect_bounded_memory(std::move(run));

  const std::string value(10'000, 'x');  // this job's combiner and reducer emit every value
  const std::size_t times = memory_limit / 9'000;  // a ninth more than fits
  expect_bounded_memory({.job = "copies",
                         .input = fmt::format("frequent {} {}\n", value, times),
                         .output = std::vector(times, "frequent\t" + value)});
}

GRADED_TEST(MapReduce, ManyOversizedPairs, 1,
            "when each pair exceeds `max_memory`, a map task holds only one pair at a time" +
                cite("6a.5")) {
  JobRun run{.job = "checksums", .max_memory = 400'000};
  add_key(run, "key", {{std::string(500'000, 'x'), 80}});
  const grading::SharedFolder folder;
  const auto execute = [&] {
    try {
      run_maps(run, folder.path());
    } catch (const std::bad_alloc&) {
      fail("it needs more memory");
    }
  };

  const Attempt attempt(execute, {.memory = memory_limit});
  if (attempt.error().empty()) return;
  fail("a map task must handle 80 pairs of 500 kB in 32 MB" + cite("6a.5") + ", but " +
       attempt.error());
}

}  // namespace
}  // namespace octet::mapreduce::grader
