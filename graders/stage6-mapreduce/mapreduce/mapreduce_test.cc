// Part 6a: map and reduce tasks over files. Start with the helpers in splits_test.cc and
// partitions_test.cc before running the whole jobs in this file. In the remaining tests, attempts
// fail (mapreduce_errors_test.cc), overlap (mapreduce_output_test.cc) or have limited memory
// (mapreduce_memory_test.cc).

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>
#include <vector>

#include "graders/harness/cost.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/shared_folder.h"
#include "graders/stage6-mapreduce/mapreduce/tasks.h"
#include "testing/random.h"

namespace octet::mapreduce::grader {
namespace {

GRADED_TEST(MapReduce, OneTaskOfEachKind, 2,
            "`reduce` receives each key once, in ascending order and with all its values" +
                cite("6a.3", "6a.4")) {
  expect_correct_outputs(
      {.job = "checksums",
       .input = "pear green 1\n"
                "apple red 2\n"
                "plum blue 1\n"
                "apple green 1\n"
                "fig green 3\n",
       .output = {"apple\t" + checksum({{"green", 1}, {"red", 2}}),
                  "fig\t" + checksum({{"green", 3}}), "pear\t" + checksum({{"green", 1}}),
                  "plum\t" + checksum({{"blue", 1}})}});
}

/// Returns the three greatest values, including duplicates.
std::vector<std::string> greatest(const ValueCounts& values) {
  std::vector<std::string> greatest;
  for (const auto& [value, times] : values) greatest.insert(greatest.begin(), times, value);
  greatest.resize(std::min<std::size_t>(greatest.size(), 3));
  return greatest;
}

/// Generates random values for each key and shuffles the input lines.
JobRun random_run(const std::string& job, grading::Random& random) {
  JobRun run{.job = job};
  std::vector<std::string> lines(random.below(8));  // blank lines
  const std::uint64_t keys = 1 + random.below(40);

  // Two-digit keys sort the same way as numbers and as strings.
  for (std::uint64_t key = 10; key < 10 + keys; ++key) {
    ValueCounts values;
    for (std::uint64_t left = random.below(1 + 100 / keys); left > 0; --left) {
      const std::string value = std::to_string(random.below(100));
      const std::uint64_t times = random.below(4);
      lines.push_back(fmt::format("{} {} {}", key, value, times));
      if (times > 0) values[value] += times;
    }

    if (values.empty()) continue;
    for (const std::string& result :
         job == "greatest" ? greatest(values) : std::vector{checksum(values)}) {
      run.output.push_back(fmt::format("{}\t{}", key, result));
    }
  }

  grading::shuffle(lines, random);
  run.input = fmt::format("{}{}", fmt::join(lines, "\n"), random.below(2) == 0 ? "\n" : "");
  return run;
}

GRADED_TEST(MapReduce, AnyNumberOfTasks, 2,
            "the output is independent of the splits, the partitions and the memory limit" +
                cite("6a.3")) {
  grading::Random random(grading::seed(), "jobs");
  for (int i = 0; i < 60; ++i) {
    JobRun run = random_run("checksums", random);
    run.split_bytes = 1 + random.below(200);
    run.partitions = 1 + random.below(9);
    run.max_memory = 1 + random.below(2'000);
    expect_correct_outputs(run);
  }
}

GRADED_TEST(MapReduce, NoInput, 1,
            "a reduce task without input writes an empty file" + cite("6a.3")) {
  expect_correct_outputs({.job = "checksums", .input = "", .partitions = 2});
  expect_correct_outputs({.job = "checksums", .input = "\n\n\n", .partitions = 2});
  expect_correct_outputs({.job = "checksums", .input = "key value 0\n", .partitions = 2});
}

/// See api/jobs.h for the characters that stand for special bytes.
GRADED_TEST(MapReduce, AnyBytes, 1,
            "keys and values can contain any bytes, and keys are compared byte by byte" +
                cite("6a.3", "6a.4")) {
  const std::string sum = checksum(
      {{"", 1}, {"\n", 1}, {std::string(1, '\0'), 1}, {"\t", 1}, {"a\tb\nc", 1}, {"\xff", 1}});
  JobRun run{.job = "checksums", .split_bytes = 300};

  // With one partition, all keys are compared with each other.
  for (const std::string key : {"", "^", "^^", "_", "~", "~^_-", "0", "Z", "a", "a^", "a_b", "a~",
                                "a-b", "ab", "\x7f", "\xc3\xa9", "\xff"}) {
    std::string lines;
    for (const char* const value : {"", "~", "^", "_", "a_b~c", "\xff"}) {
      lines += fmt::format("{} {} 1\n", key, value);
    }
    run.input = lines + run.input;  // the greatest key comes first
    run.output.push_back(key + '\t' + sum);
  }

  for (const std::size_t max_memory : {100U, 1'000'000U}) {
    run.max_memory = max_memory;
    expect_correct_outputs(run);
  }
}

GRADED_TEST(MapReduce, LongKeysAndValues, 1,
            "a key or a value can be very long, even longer than `max_memory`" + cite("6a.3")) {
  JobRun run{.job = "checksums", .max_memory = 100'000};

  add_key(run, "bytes", {{std::string("a\0b\rc", 5), 2}});  // raw bytes in the input file
  add_key(run, std::string(70'000, 'k'), {{"value", 2}});
  add_key(run, "long", {{std::string(2'500'000, 'v'), 2}, {"short", 1}});
  expect_correct_outputs(run);
}

/// The job reads one value of each odd-length key and leaves all other values unread.
GRADED_TEST(MapReduce, UnreadValues, 1,
            "`reduce` receives each key once, even if it leaves values unread" + cite("6a.3")) {
  JobRun run{.job = "keys"};
  for (std::size_t length = 1; length <= 50; ++length) {
    const std::string key(length, 'k');
    run.input += fmt::format("{0}  3\n{0} value 3\n", key);  // three values are empty
    run.output.push_back(key + '\t');
  }
  expect_correct_outputs(run);
  run.split_bytes = 50;
  run.max_memory = 200;
  expect_correct_outputs(run);
}

/// Returns the size of the intermediate files for 10,000 pairs with two distinct keys.
std::uintmax_t shuffled_bytes(const std::string& job) {
  const grading::SharedFolder folder;
  const auto files =
      run_maps({.job = job, .input = "fig red 5000\npear green 5000\n"}, folder.path());
  std::uintmax_t bytes = 0;
  for (const std::string& file : files.front()) {
    if (std::filesystem::is_regular_file(file)) bytes += std::filesystem::file_size(file);
  }
  return bytes;
}

GRADED_TEST(
    MapReduce, Combiners, 2,
    "the values that a combiner receives belong to one key and are replaced by what it emits" +
        cite("6a.7")) {
  grading::Random random(grading::seed(), "combiners");
  for (int i = 0; i < 40; ++i) {
    JobRun run = random_run("greatest", random);
    run.split_bytes = 1 + random.below(500);
    run.partitions = 1 + random.below(3);
    run.max_memory = 1 + random.below(5'000);
    expect_correct_outputs(run);
  }
  grading::log_cost("plain_bytes", shuffled_bytes("checksums"));
  grading::log_cost("combined_bytes", shuffled_bytes("greatest"));
}

GRADED_TEST(MapReduce, CombinersAndEmptyStrings, 1,
            "empty keys and empty values survive the combiner" + cite("6a.3", "6a.7")) {
  expect_correct_outputs({.job = "greatest",
                          .input = " a 1\n b 1\nkey  2\n",
                          .output = {"\tb", "\ta", "key\t", "key\t"}});
}

}  // namespace
}  // namespace octet::mapreduce::grader
