
#include <cstdint>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage3-partitioning/placement/placement_ranges.h"

namespace octet::grading::placing {
namespace {

using namespace std::string_literals;

const std::vector<std::string> words = {"",  "a",  "b",  "c",  "d", "da", "dz", "e",  "l",
                                        "m", "ma", "mm", "mz", "n", "t",  "u",  "zz", "\xff"};

GRADED_TEST(Ranges, EveryKeyIsInOneRange, 2,
            "every key is in exactly one range, which includes its start but not its end" +
                cite("3a.2", "3a.7")) {
  CheckedRanges map(/*first_owner=*/7);
  map.look_up(words);

  map.split("m", 3);
  map.look_up(words);
  map.split("d", 5);
  map.look_up(words);
  map.split("t", 3);
  map.look_up(words);

  map.merge("m");
  map.look_up(words);
  map.merge("d");
  map.merge("t");
  map.look_up(words);
}

GRADED_TEST(
    Ranges, SplitMergeAndMove, 2,
    "split, merge and move assign the right owners, or else return false and change nothing" +
        cite("3a.11")) {
  CheckedRanges map(/*first_owner=*/7);

  log_step("calling split, merge and move where they cannot apply");
  map.split("", 9);
  map.merge("");
  map.merge("m");
  map.move("m", 9);
  map.look_up(words);

  log_step("changing a range that lies between other ranges");
  map.split("m", 3);
  map.split("d", 5);
  map.split("t", 4'000'000'000);
  map.split("d", 9);
  map.split("", 9);
  map.merge("");
  map.merge("da");
  map.move("da", 9);
  map.move("c", 9);
  map.look_up(words);

  log_step("changing the first range, a middle range and the last range");
  map.move("", 11);
  map.move("m", 12);
  map.move("t", 13);
  map.merge("m");
  map.merge("m");
  map.move("m", 9);
  map.merge("d");
  map.split("m", 3);
  map.merge("t");
  map.merge("m");
  map.look_up(words);
}

GRADED_TEST(Ranges, BytewiseOrder, 2,
            "keys are compared byte by byte, with each byte treated as unsigned" + cite("3a.7")) {
  const std::vector<std::string> in_order = {"",
                                             "\0"s,
                                             "\0\0"s,
                                             "\0a"s,
                                             "\x01",
                                             "A",
                                             "a",
                                             "a\0"s,
                                             "a\0\0"s,
                                             "a\0b"s,
                                             "aa",
                                             "b",
                                             std::string(300, 'b'),
                                             std::string(300, 'b') + "c",
                                             std::string(299, 'b') + "c",
                                             "b\x7f",
                                             "b\x80",
                                             "b\xff",
                                             "\x7f",
                                             "\x7f\xff",
                                             "\x80",
                                             "\x80\x01",
                                             "\xc3\xa4",
                                             "\xfe\xff",
                                             "\xff",
                                             "\xff\0"s,
                                             "\xff\xff",
                                             std::string(300, '\xff')};

  CheckedRanges upwards(/*first_owner=*/1);
  for (std::uint32_t i = 1; i < in_order.size(); ++i) upwards.split(in_order[i], i + 1);
  upwards.look_up(in_order);
  for (std::size_t i = 2; i < in_order.size(); i += 2) upwards.merge(in_order[i]);
  upwards.look_up(in_order);

  CheckedRanges each(/*first_owner=*/1);
  for (std::uint32_t i = 1; i < in_order.size(); ++i) {
    each.split(in_order[i], 2);
    each.look_up(in_order);
    each.move(in_order[i], 3);
    each.merge(in_order[i]);
  }
}

GRADED_TEST(Ranges, EpochsRise, 2,
            "a changed range gets a higher epoch than the ranges it came from, while other ranges "
            "keep theirs" +
                cite("3a.7")) {
  CheckedRanges map(/*first_owner=*/1, CheckedRanges::Epochs::checked);
  map.split("m", 2);
  map.split("d", 3);  // the range above "m" is now older than the one below
  map.merge("m");
  map.split("m", 2);
  map.split("t", 2);  // this time, the range below "m" is older
  map.merge("m");
  map.merge("d");

  log_step("a range that is often moved is merged with one that is not");
  for (std::uint32_t owner = 10; owner < 20; ++owner) map.move("t", owner);
  map.merge("t");
  map.split("t", 30);
  for (std::uint32_t owner = 10; owner < 20; ++owner) map.move("", owner);
  map.merge("t");

  log_step("the same ranges appear again and again");
  for (int i = 0; i < 100; ++i) {
    map.split("k", 1);
    map.split("x", 1);
    map.merge("k");
    map.merge("x");
  }

  log_step("rejected calls change nothing");
  map.split("", 5);
  map.merge("q");
  map.move("q", 5);
}

void change_at_random(Random& random) {
  std::vector<std::string> keys = edge_case_keys(random);
  for (const char* word : {"a", "aa", "ab", "b", "ba", "x"}) keys.emplace_back(word);

  CheckedRanges map(/*first_owner=*/1, CheckedRanges::Epochs::checked);
  for (std::uint32_t i = 0; i < 60; ++i) {
    const std::string& key = keys[random.below(keys.size())];
    const std::vector<Range> before = map.ranges();
    const Range& range = before[random.below(before.size())];

    switch (random.below(3)) {
      case 0:
        map.split(key, 1 + i % 3);  // with three owners, neighbors often share one
        break;
      case 1:
        map.merge(key);
        break;
      default:
        map.move(range.begin, 1 + range.owner.value % 3);
    }

    map.look_up({key, keys[random.below(keys.size())]});
  }
  map.look_up(keys);
}

GRADED_TEST(Ranges, RandomChangesFollowTheRules, 2,
            "after random changes, every key is in the right range with the right owner" +
                cite("3a.2", "3a.7", "3a.11")) {
  Random random(seed(), "changes");
  for (int run = 0; run < 20; ++run) {
    std::vector<std::string> test_log;  // printed only if this run fails
    try {
      const LogRedirect here([&](const std::string& line) { test_log.push_back(line); });
      change_at_random(random);
    } catch (const Failed&) {
      for (const std::string& line : test_log) log_step(line);
      throw;
    }
  }
}

}  // namespace
}  // namespace octet::grading::placing
