#include "graders/stage3-partitioning/placement/placement_ranges.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

#include "graders/harness/graded_test.h"

namespace octet::grading::placing {
namespace {

std::string bounds(const Range& range) {
  return fmt::format("[{}, {}) of {}", quote_key(range.begin),
                     range.end ? quote_key(*range.end) : std::string("no end"),
                     to_text(range.owner));
}

std::string all_bounds(const std::vector<Range>& ranges) {
  std::string all;
  for (const Range& range : ranges) all += "\n  " + bounds(range);
  return all;
}

bool has_same_bounds(const Range& left, const Range& right) {
  return left.begin == right.begin && left.end == right.end && left.owner == right.owner;
}

bool is_in(std::string_view key, const Range& range) {
  return range.begin <= key && (!range.end || key < *range.end);
}

bool overlap(const Range& left, const Range& right) {
  return is_in(left.begin, right) || is_in(right.begin, left);
}

/// Returns the elements of `ranges` that aren't in `others`, ignoring epochs.
std::vector<Range> without(const std::vector<Range>& others, std::vector<Range> ranges) {
  std::erase_if(ranges, [&](const Range& range) {
    return std::ranges::any_of(others,
                               [&](const Range& other) { return has_same_bounds(range, other); });
  });
  return ranges;
}

void expect_all_keys(const std::vector<Range>& ranges, const std::string& when) {
  bool has_all = !ranges.empty() && ranges.front().begin.empty() && !ranges.back().end;
  for (std::size_t i = 1; i < ranges.size(); ++i) {
    const bool is_above = ranges[i - 1].begin < ranges[i].begin;
    has_all = has_all && is_above && ranges[i - 1].end == ranges[i].begin;
  }
  if (has_all) return;
  fail(fmt::format("{} each key must be in exactly one range, in order", when) + cite("3a.7") +
       ", but the ranges are" + all_bounds(ranges));
}

std::string with_epoch(const Range& range) {
  return fmt::format("{}, epoch {}", bounds(range), range.epoch);
}

void expect_later_epochs(const std::vector<Range>& before, const std::vector<Range>& after,
                         const std::string& what) {
  for (const Range& now : after) {
    for (const Range& then : before) {
      if (!overlap(now, then)) continue;
      const bool has_changed = !has_same_bounds(now, then);
      if (has_changed ? now.epoch > then.epoch : now.epoch == then.epoch) continue;
      fail(fmt::format(
               "{}: {}\nbecomes {},\nwhich must have {}", what, with_epoch(then), with_epoch(now),
               has_changed ? "a later epoch" : "the same epoch, because it has not changed") +
           cite("3a.7"));
    }
  }
}

}  // namespace

/// One call to the RangeMap, together with the expected outcome.
struct CheckedRanges::Change {
  std::string call;
  std::string_view key;
  std::function<bool(std::string_view key)> make;
  bool is_possible;
  std::string rule;
  /// Checks `rule`, given the ranges that the call removed and added.
  std::function<bool(const std::vector<Range>& old, const std::vector<Range>& now)> holds;
};

CheckedRanges::CheckedRanges(NodeId first_owner, Epochs epochs)
    : map_(placement::make_range_map(first_owner)), epochs_(epochs) {
  const std::vector<Range> first = ranges();
  const Range all_keys = {.begin = {}, .end = {}, .owner = first_owner};
  if (first.size() == 1 && has_same_bounds(first[0], all_keys)) return;
  fail(fmt::format("at first {} must have all keys in one range", to_text(first_owner)) +
       cite("3a.7") + ", but the ranges are" + all_bounds(first));
}

void CheckedRanges::split(std::string_view at, NodeId upper_owner) {
  make({.call = fmt::format("split({}, {})", quote_key(at), upper_owner.value),
        .key = at,
        .make = [&](std::string_view key) { return map_->split(key, upper_owner); },
        .is_possible = !has_begin(at),
        .rule = fmt::format(
            "leave the keys below the split point with their owner and give the rest to {}",
            to_text(upper_owner)),
        .holds =
            [&](const auto& old, const auto& now) {
              return old.size() == 1 && now.size() == 2 && now[0].owner == old[0].owner &&
                     now[1].begin == at && now[1].owner == upper_owner;
            }});
}

void CheckedRanges::merge(std::string_view at) {
  make({.call = fmt::format("merge({})", quote_key(at)),
        .key = at,
        .make = [&](std::string_view key) { return map_->merge(key); },
        .is_possible = has_begin(at) && !at.empty(),
        .rule = "join this range with the one below and leave both to the owner of the lower one",
        .holds =
            [&](const auto& old, const auto& now) {
              return old.size() == 2 && now.size() == 1 && old[1].begin == at &&
                     now[0].owner == old[0].owner;
            }});
}

void CheckedRanges::move(std::string_view begin, NodeId to) {
  make({.call = fmt::format("move({}, {})", quote_key(begin), to.value),
        .key = begin,
        .make = [&](std::string_view key) { return map_->move(key, to); },
        .is_possible = has_begin(begin),
        .rule = fmt::format("give this range to {}", to_text(to)),
        .holds =
            [&](const auto& old, const auto& now) {
              return old.size() == 1 && now.size() == 1 && old[0].begin == begin &&
                     now[0].owner == to;
            }});
}

/// We overwrite the key after the call to catch solutions that store a string_view of it.
void CheckedRanges::make(const Change& change) {
  const std::vector<Range> before = ranges();
  std::string key(change.key);
  const bool result = change.make(key);
  std::ranges::fill(key, '?');
  log_step(change.call);

  if (result != change.is_possible) {
    fail(fmt::format("{} must return {}, but it returns {}", change.call, change.is_possible,
                     result) +
         cite("3a.11"));
  }

  const std::vector<Range> after = ranges();
  expect_all_keys(after, "after " + change.call);
  if (epochs_ == Epochs::checked) expect_later_epochs(before, after, change.call);

  const std::vector<Range> old = without(after, before);
  const std::vector<Range> now = without(before, after);
  if (change.is_possible ? change.holds(old, now) : old.empty() && now.empty()) return;
  fail(fmt::format(
           "{} must {}", change.call,
           change.is_possible ? change.rule + ", and change nothing else" : "change nothing") +
       cite("3a.11") +
       fmt::format(", but the ranges were{}\nand now they are{}", all_bounds(before),
                   all_bounds(after)));
}

bool CheckedRanges::has_begin(std::string_view key) const {
  return std::ranges::contains(ranges(), key, &Range::begin);
}

void CheckedRanges::look_up(const std::vector<std::string>& keys) const {
  const std::vector<Range> all = ranges();
  for (const std::string& key : keys) {
    const Range got = map_->range_of(key);
    if (is_in(key, got) && std::ranges::contains(all, got)) continue;
    fail(fmt::format("range_of({}) must return the range that contains this key, but it returns "
                     "{}; the ranges are{}",
                     quote_key(key), with_epoch(got), all_bounds(all)) +
         cite("3a.7"));
  }
}

}  // namespace octet::grading::placing
