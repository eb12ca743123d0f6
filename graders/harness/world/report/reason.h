#pragma once

namespace octet::grading {

/// The reason for including a line in a story. The enumerator's value is the rank of the last line
/// with that reason, and the rank grows by `rank_step` for each earlier one. Lower ranks are chosen
/// first.
enum Reason : int {
  decisive = 0,
  origin = 1,       // an input or a step that led to the violation
  fault = 2,        // or another anomaly, such as a duplicate or a value that disappears
  named_state = 3,  // a change to the state that the failure is about
  final_state = 6,
  clue = 7,
  nearby = 9,
  application = 10,
  traffic = 22
};

inline constexpr int rank_step = 4;

}  // namespace octet::grading
