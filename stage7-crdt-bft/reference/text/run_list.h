#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "changes.h"
#include "run.h"

namespace octet::crdt {

/// All runs of a text in order, even erased ones, and a cursor between two of them:
///
///     left_   "The "  "quick "  |  "fox "  "jumps"   right_, whose last run is next to the cursor
///
/// All edits happen at the cursor. People mostly go on where they typed last: in a recorded session
/// of 260,000 edits, only 2 of 100 begin elsewhere. So the cursor rarely has far to go, and two
/// stacks are enough.
///
/// The characters form a tree, which nobody stores. A child stands on one side of its parent, with
/// all its descendants, and newer children stand closer to the parent. So the parent of a right
/// child is the nearest older character to its left, and that of a left child the nearest older one
/// to its right.
class RunList {
 public:
  /// Moves the cursor to this index of the shown text.
  void move_to(std::size_t index);

  /// Moves the cursor to the place of a new child of this character. This and move_before() throw
  /// std::invalid_argument if no replica can have asked for it.
  void move_to_child(CharacterId child, CharacterId parent, Side side);

  /// Moves the cursor to the left of this character.
  void move_before(CharacterId character);

  /// The characters next to the cursor. At the end of the text, the right one has the oldest id.
  CharacterId left() const { return left_.back().last(); }
  CharacterId right() const { return right_.empty() ? CharacterId{} : right_.back().id; }

  /// Moves the cursor to the right over characters that are erased already.
  void skip_tombstones();

  /// Moves the cursor to the left, up to a visible character or the start.
  void move_before_tombstones();

  /// Inserts a run. The cursor is behind it then.
  void insert(Run run);

  /// Erases characters of the next run, `count` at most. The cursor is behind them then.
  Erasure erase(std::uint64_t count);

  template <class Visit>
  void for_each(Visit visit) const {
    for (const Run& run : left_) visit(run);
    for (auto run = right_.rbegin(); run != right_.rend(); ++run) visit(*run);
  }

 private:
  std::size_t newer_siblings(CharacterId child, Side side) const;
  void move(Side side, std::size_t runs);
  void step_left();
  void step_right();
  void split(std::uint64_t length);

  std::vector<Run> left_;
  std::vector<Run> right_;
  std::size_t index_ = 0;  // of the cursor in the shown text
};

}  // namespace octet::crdt
