#include <fmt/format.h>

#include <map>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/mapreduce/tasks.h"
#include "runtime/text/count_of.h"
#include "testing/random.h"

/// These tests build the input from known word counts.
namespace octet::mapreduce::grader {
namespace {

using grading::fail;
using namespace std::string_literals;

constexpr const char* job = "word count";

using Counts = std::map<std::string, std::uint64_t>;

std::vector<std::string> values_of(const std::string& word, const Pairs& pairs) {
  std::vector<std::string> values;
  for (const auto& [key, value] : pairs) {
    if (key == word) values.push_back(value);
  }
  return values;
}

/// Calls the job's combiner. Without one, the counts are still right, so that isn't unsafe.
Pairs combine(const std::string& word, const std::vector<std::string>& values) {
  if (!has_combiner(job)) {
    fail("word_count() must set Job::combine, but leaves it empty" +
         cite("6a.7").as(FailureKind::cost));
  }
  return call_combine(job, word, values);
}

/// Passes about half of a word's values through the combiner.
std::vector<std::string> combine_some(const std::string& word,
                                      const std::vector<std::string>& values,
                                      grading::Random& random) {
  std::vector<std::string> chosen;
  std::vector<std::string> others;
  for (const std::string& value : values) {
    (random.below(2) == 0 ? chosen : others).push_back(value);
  }

  if (chosen.empty()) return others;
  for (const auto& [key, value] : combine(word, chosen)) {
    others.push_back(value);
    if (key == word) continue;
    fail(fmt::format("the combiner was called for the key {}, but emitted a different key, {}",
                     quoted(word), quoted(key)) +
         cite("6a.7"));
  }
  return others;
}

void expect_count(const std::string& word, std::uint64_t count,
                  const std::vector<std::string>& values) {
  const Pairs results = values.empty() ? Pairs() : call_reduce(job, word, values);
  if (results == Pairs{{word, std::to_string(count)}}) return;

  std::string found;
  if (values.empty()) {
    found = "the job emits no value for it";
  } else if (results.size() != 1) {
    found = fmt::format("`reduce` emits {} pairs for it instead of one", results.size());
  } else if (results.front().first != word) {
    found = "`reduce` emits the key " + quoted(results.front().first);
  } else {
    found = "the job says " + quoted(results.front().second);
  }
  fail(fmt::format("{} occurs {}, but {}", quoted(word), count_of(count, "time"), found) +
       cite("6a.9"));
}

void expect_only(const Counts& counts, const Pairs& pairs) {
  for (const auto& [word, value] : pairs) {
    if (counts.contains(word)) continue;
    fail(
        fmt::format("the map function emitted {}, which is not a word of the input", quoted(word)) +
        cite("6a.9"));
  }
}

void expect_counts(const std::string& text, const Counts& counts) {
  const Pairs pairs = call_map(job, text);
  expect_only(counts, pairs);
  for (const auto& [word, count] : counts) expect_count(word, count, values_of(word, pairs));
}

GRADED_TEST(WordCount, FindsWords, 2,
            "a word consists of bytes above 32, and all other bytes separate words" +
                cite("6a.9")) {
  expect_counts("to be, or not\tto be?\r\n\n  Na\xc3\xafve \xe2\x82\xac 5 zero\0byte\x1f\x7f \n"s,
                {{"to", 2},
                 {"be,", 1},
                 {"or", 1},
                 {"not", 1},
                 {"be?", 1},
                 {"Na\xc3\xafve", 1},
                 {"\xe2\x82\xac", 1},
                 {"5", 1},
                 {"zero", 1},
                 {"byte", 1},
                 {"\x7f", 1}});

  // Words of many lengths that differ only in their last byte.
  std::string text;
  Counts counts;
  for (std::size_t length = 0; length < 39; ++length) {
    const std::string begin(length, 'x');
    const std::string blanks(1 + length % 3, ' ');
    for (const char* const end : {"a", "b", "a", "\xff"}) text += begin + end + blanks;
    counts.insert({{begin + "a", 2}, {begin + "b", 1}, {begin + "\xff", 1}});
    expect_counts(begin + "a", {{begin + "a", 1}});
  }

  const std::string longest(100'000, 'x');
  counts.insert({{longest, 1}, {"last", 1}});
  expect_counts(text + longest + " last", counts);

  // Every byte either belongs to a word or separates two.
  for (int byte = 0; byte < 256; ++byte) {
    const std::string word = fmt::format("a{}b", static_cast<char>(byte));
    expect_counts(word, byte > 32 ? Counts{{word, 1}} : Counts{{"a", 1}, {"b", 1}});
  }

  for (const char* const nothing : {"", "\n", " "}) expect_counts(nothing, {});
  for (const char* const small : {"x", " x", "x\n"}) expect_counts(small, {{"x", 1}});

  // Thousands of distinct words, half of which occur twice.
  std::string many;
  Counts many_counts;
  for (int i = 0; i < 3'000; ++i) {
    const std::string word = fmt::format("w{}", i % 2'000);
    many += word + (i % 10 == 9 ? '\n' : ' ');
    ++many_counts[word];
  }
  expect_counts(many, many_counts);
}

GRADED_TEST(WordCount, CombinesAnyNumberOfTimes, 1,
            "the counts do not depend on how often the combiner runs, even on its own output" +
                cite("6a.7")) {
  grading::Random random(grading::seed(), "words");

  Counts counts;
  std::vector<std::string> lines(30);
  for (std::uint64_t i = 1; i <= 50; ++i) {
    const std::string word = fmt::format("w{}", i);
    counts[word] = 1 + random.below(1 + 300 / i);
    for (std::uint64_t left = counts[word]; left > 0; --left) {
      lines[random.below(lines.size())] += word + ' ';
    }
  }

  Pairs pairs;
  for (const std::string& line : lines) {
    const Pairs more = call_map(job, line + '\n');
    pairs.insert(pairs.end(), more.begin(), more.end());
  }
  expect_only(counts, pairs);

  for (int passes = 0; passes <= 5; ++passes) {
    for (const auto& [word, count] : counts) {
      std::vector<std::string> values = values_of(word, pairs);
      for (int pass = 0; pass < passes; ++pass) values = combine_some(word, values, random);
      expect_count(word, count, values);
    }
  }
}

GRADED_TEST(WordCount, LargeCounts, 1, "a word can occur a trillion times" + cite("6a.9")) {
  std::vector<std::string> values = values_of("word", call_map(job, "word\n"));
  std::uint64_t count = 1;
  for (; count < 1'000'000'000'000; count *= 2) {
    std::vector<std::string> twice = values;
    twice.insert(twice.end(), values.begin(), values.end());
    values = values_of("word", combine("word", twice));
  }
  expect_count("word", count, values);
}

GRADED_TEST(WordCount, ManyDistinctWords, 1,
            "the counts are correct for a text with half a million distinct words" + cite("6a.9")) {
  std::string text;
  for (int i = 0; i < 540'000; ++i) text.append(std::to_string(i % 530'000)).push_back('\n');
  const Pairs pairs = call_map(job, text);
  expect_count("7", 2, values_of("7", pairs));
  expect_count("529999", 1, values_of("529999", pairs));
}

}  // namespace
}  // namespace octet::mapreduce::grader
