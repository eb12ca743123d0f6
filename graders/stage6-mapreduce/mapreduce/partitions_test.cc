#include <fmt/format.h>

#include <iostream>
#include <sstream>

#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/mapreduce/tasks.h"
#include "graders/stage6-mapreduce/other_process.h"
#include "testing/random.h"

namespace octet::mapreduce::grader {
namespace {

using grading::fail;

std::vector<std::string> sample_keys() {
  std::vector<std::string> keys{"", std::string(1, '\0'), "\n", "\xff", std::string(5'000, 'x')};
  for (int i = 0; i < 500; ++i) keys.push_back("user" + std::to_string(i));
  return keys;
}

/// Calls partition_of() for each key in order and formats the results.
std::string partitions_of(const std::vector<std::string>& keys, std::size_t partitions) {
  std::string text;
  for (const std::string& key : keys) text += std::to_string(partition_of(key, partitions)) + " ";
  return text;
}

/// Names the first key for which two results of partitions_of() differ.
std::string first_difference(const std::vector<std::string>& keys, const std::string& here,
                             const std::string& there) {
  std::istringstream ours(here);
  std::istringstream theirs(there.substr(there.rfind('\n') + 1));
  for (const std::string& key : keys) {
    std::size_t one = 0;
    std::size_t other = 0;
    if (!(ours >> one) || !(theirs >> other)) break;
    if (one == other) continue;
    return fmt::format("one process puts the key {} into partition {}, but another puts it into {}",
                       quoted(key), one, other);
  }
  return "a second process must compute the same partitions, but its output is " + quoted(there);
}

GRADED_TEST(Partitions, EqualInEveryProcess, 1,
            "every process assigns a key to the same partition" + cite("6a.2")) {
  std::vector<std::string> keys = sample_keys();
  if (grading::is_other_process()) {
    partitions_of({keys.rbegin(), keys.rend()}, 13);  // expose any dependence on earlier calls
    std::cout << '\n' << partitions_of(keys, 7) << std::flush;
    return;
  }

  const std::string here = partitions_of(keys, 7);
  const std::string there = grading::output_of_other_process();
  if (there.ends_with('\n' + here)) return;  // ignore the solution's own output
  fail(first_difference(keys, here, there) + cite("6a.2"));
}

void expect_even_load(const std::string& prefix, const std::string& suffix,
                      std::size_t partitions) {
  const std::size_t keys = 200 * partitions;
  std::vector<std::size_t> loads(partitions);

  const std::size_t first = Random(grading::seed(), "keys").below(1'000'000);
  for (std::size_t i = first; i < first + keys; ++i) {
    const std::size_t partition = partition_of(prefix + std::to_string(i) + suffix, partitions);
    if (partition >= partitions) {
      fail(fmt::format("partition_of() returned {}, but the result must be less than {}", partition,
                       partitions) +
           cite("6a.2").as(FailureKind::safety));
    }
    ++loads[partition];
  }

  for (std::size_t i = 0; i < partitions; ++i) {
    // With random partitions, a load of twice the mean occurs less than once in 10^30 cases.
    if (loads[i] * partitions <= 2 * keys) continue;
    fail(fmt::format(
             "partition {} of {} gets {} of {} keys like {}, which is more than twice its share", i,
             partitions, loads[i], keys, quoted(prefix + "17" + suffix)) +
         cite("6a.2"));
  }
}

GRADED_TEST(Partitions, KeysAreSpread, 5,
            "given many keys, no partition receives more than twice its share" + cite("6a.2")) {
  for (const std::size_t partitions : {1U, 2U, 3U, 8U, 30U, 64U}) {
    expect_even_load("", "", partitions);
    expect_even_load("https://example.org/page/", "", partitions);
    expect_even_load("", "@example.org", partitions);
    expect_even_load(std::string(300, '\0'), std::string(300, '\xff'), partitions);
  }
}

}  // namespace
}  // namespace octet::mapreduce::grader
