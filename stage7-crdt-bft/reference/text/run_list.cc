#include "run_list.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <stdexcept>
#include <utility>

#include "runtime/check.h"

namespace octet::crdt {

void RunList::move_to(std::size_t index) {
  while (index_ > index) step_left();
  while (index_ < index) {
    OCTET_CHECK(!right_.empty(), "the index must be within the text");
    if (!right_.back().is_erased()) split(index - index_);
    step_right();
  }
}

void RunList::move_to_child(CharacterId child, CharacterId parent, Side side) {
  move_before(parent);
  if (side == Side::left && left_.empty()) {
    throw std::invalid_argument(
        "a change is forged: it inserts text before the start of the document");
  }

  if (side == Side::right) {
    split(1);
    step_right();
  }
  move(side, newer_siblings(child, side));
}

/// Returns the number of runs that belong between a parent and the new `child`, namely the subtrees
/// of newer siblings on the same side.
std::size_t RunList::newer_siblings(CharacterId child, Side side) const {
  const std::vector<Run>& ahead = side == Side::left ? left_ : right_;
  std::optional<CharacterId> orphan;  // run whose parent the scan has not reached yet
  std::size_t count = 0;
  for (std::size_t i = 0; i < ahead.size(); ++i) {
    const Run& run = ahead[ahead.size() - 1 - i];
    if (run.id < child) break;
    if (orphan && run.id > *orphan) continue;  // a descendant of the orphan
    if (run.side == side) {
      count = i + 1;
      orphan.reset();
    } else {
      orphan = run.id;
    }
  }
  return count;
}

/// Searches outward in both directions, because a change is often close to the previous one.
void RunList::move_before(CharacterId character) {
  const auto is_at = [&](const std::vector<Run>& runs, std::size_t distance) {
    return distance < runs.size() && runs[runs.size() - 1 - distance].contains(character);
  };
  std::size_t distance = 0;
  while (!is_at(left_, distance) && !is_at(right_, distance)) {
    if (++distance < std::max(left_.size(), right_.size())) continue;
    throw std::invalid_argument(
        "a change is forged: it refers to a character that was never inserted");
  }

  if (is_at(right_, distance)) {
    move(Side::right, distance);
  } else {
    move(Side::left, distance + 1);
  }

  const std::uint64_t before = character.clock - right_.back().id.clock;
  if (before == 0) return;
  split(before);
  step_right();
}

void RunList::skip_tombstones() {
  while (!right_.empty() && right_.back().is_erased()) step_right();
  OCTET_CHECK(!right_.empty(), "the erased range must be within the text");
}

void RunList::move_before_tombstones() {
  while (left_.size() > 1 && left_.back().is_erased()) step_left();
}

void RunList::insert(Run run) {
  index_ += run.text.size();
  if (left_.empty() || !left_.back().try_append(run)) left_.push_back(std::move(run));
}

Erasure RunList::erase(std::uint64_t count) {
  split(count);
  const Run erased = std::move(right_.back());
  right_.pop_back();
  insert({.id = erased.id, .side = erased.side, .length = erased.length});
  return {erased.id, erased.length};
}

void RunList::move(Side side, std::size_t runs) {
  for (; runs > 0; --runs) {
    if (side == Side::left) {
      step_left();
    } else {
      step_right();
    }
  }
}

void RunList::step_left() {
  Run run = std::move(left_.back());
  left_.pop_back();
  index_ -= run.text.size();
  if (!right_.empty() && run.try_append(right_.back())) right_.pop_back();
  right_.push_back(std::move(run));
}

void RunList::step_right() {
  Run run = std::move(right_.back());
  right_.pop_back();
  insert(std::move(run));
}

/// Splits the next run if it is longer than `length` characters.
void RunList::split(std::uint64_t length) {
  if (right_.back().length <= length) return;
  Run rest = right_.back().split(length);
  right_.insert(std::prev(right_.end()), std::move(rest));
}

}  // namespace octet::crdt
