#include "graders/stage6-mapreduce/mapreduce/tasks.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/shared_folder.h"
#include "graders/harness/text.h"
#include "runtime/random.h"

namespace octet::mapreduce::grader {
namespace {

namespace fs = std::filesystem;
using grading::fail;
using grading::log_step;

using Lines = std::vector<std::string>;

Lines lines_of(std::istream& text) {
  Lines lines;
  for (std::string line; std::getline(text, line);) lines.push_back(line);
  return lines;
}

/// We call the solution only once per key, since an inconsistent partition_of() could otherwise
/// exclude a key from every partition's expected output.
std::size_t cached_partition_of(const std::string& key, std::size_t partitions) {
  static std::map<std::pair<std::string, std::size_t>, std::size_t> cache;
  const auto [cached, is_new] = cache.try_emplace(std::pair(key, partitions));
  if (is_new) cached->second = partition_of(key, partitions);
  if (cached->second < partitions) return cached->second;
  fail(fmt::format("partition_of() returned {}, but the result must be less than {}",
                   cached->second, partitions) +
       cite("6a.2").as(FailureKind::safety));
}

Lines lines_of_partition(const JobRun& run, std::size_t partition) {
  Lines lines = run.output;
  std::erase_if(lines, [&](const std::string& line) {
    return cached_partition_of(line.substr(0, line.find('\t')), run.partitions) != partition;
  });
  return lines;
}

std::string line_at(const Lines& lines, std::size_t index) {
  return index < lines.size() ? quoted(lines[index]) : "the end of the file";
}

}  // namespace

std::string quoted(const std::string& text) {
  static const std::map<char, std::string> escapes{{'\n', "\\n"}, {'\t', "\\t"}, {'\0', "\\0"}};
  std::string line;
  for (const char byte : grading::shortened(text, 60)) {
    const auto escape = escapes.find(byte);
    line += escape == escapes.end() ? std::string(1, byte) : escape->second;
  }
  return '"' + line + '"';
}

std::string checksum(const ValueCounts& values) {
  std::size_t count = 0;
  std::uint64_t sum = 0;
  for (const auto& [value, times] : values) {
    count += times;
    sum += times * hash_of(value);
  }
  return fmt::format("{} values {}", count, sum);
}

void add_key(JobRun& run, const std::string& key, const ValueCounts& values) {
  for (const auto& [value, times] : values) {
    run.input += fmt::format("{} {} {}\n", key, value, times);
  }
  run.output.push_back(key + '\t' + checksum(values));
}

std::vector<std::vector<std::string>> run_maps(const JobRun& run, const fs::path& folder) {
  const fs::path input = folder / "input";
  grading::write_file(input, run.input);

  constexpr std::size_t max_quoted_bytes = 10'000;  // a larger copy could need too much memory
  log_step(fmt::format(
      "the input has {} bytes and begins with {}", run.input.size(),
      quoted(run.input.size() < max_quoted_bytes ? run.input : run.input.substr(0, 50))));

  std::vector<std::vector<std::string>> partitions(run.partitions);
  for (const Split& split : make_splits(input, run.split_bytes)) {
    log_step(
        fmt::format("a map task of \"{}\" reads from {} to {}", run.job, split.begin, split.end));

    const fs::path task_folder = folder / fmt::format("map-{}", partitions.front().size());
    fs::create_directory(task_folder);
    const auto files = run_map(run.job, split, {task_folder, run.partitions, run.max_memory});

    if (files.size() != run.partitions) {
      fail(fmt::format("a map task must return a file for each of {} partitions, but returns {}",
                       run.partitions, files.size()) +
           cite("6a.3"));
    }
    for (std::size_t i = 0; i < files.size(); ++i) partitions[i].push_back(files[i]);
  }
  return partitions;
}

void expect_output(const JobRun& run, std::size_t partition, const fs::path& file) {
  const auto text = grading::read_shared_file(file);
  if (!text) fail("a reduce task has returned, but its output does not exist" + cite("6a.6"));

  if (!text->empty() && !text->ends_with('\n')) {
    fail(fmt::format(
             "each line must end with a line feed, but the output of partition {} ends with {:?}",
             partition, text->back()) +
         cite("6a.4"));
  }

  std::istringstream output(*text);
  const Lines actual = lines_of(output);
  const Lines expected = lines_of_partition(run, partition);
  const auto [actual_line, expected_line] = std::ranges::mismatch(actual, expected);
  if (actual_line == actual.end() && expected_line == expected.end()) return;

  const auto index = static_cast<std::size_t>(actual_line - actual.begin());
  fail(fmt::format("line {} of partition {} must be {}, but is {}", index + 1, partition,
                   line_at(expected, index), line_at(actual, index)) +
       cite("6a.3", "6a.4"));
}

void expect_correct_outputs(const JobRun& run) {
  const grading::SharedFolder folder;
  const auto files = run_maps(run, folder.path());
  for (std::size_t partition = 0; partition < run.partitions; ++partition) {
    const fs::path output = folder.path() / fmt::format("output-{}", partition);
    run_reduce(run.job, files[partition], output);
    expect_output(run, partition, output);
  }
}

}  // namespace octet::mapreduce::grader
