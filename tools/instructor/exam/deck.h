#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "tools/student/drill/drills.h"

namespace octet::exam {

struct Question {
  lab::StageFolder stage;
  lab::Part part;
  drill::Drill drill;
  int lines = 0;  // of all the code in the bug's folder
};

/// The largest hand of an exam has at most this many times the lines of the smallest.
inline constexpr double max_size_ratio = 1.5;

/// Whether a student who has one of these parts can see the correct code of the other.
bool share_code(const lab::Part& one, const lab::Part& other);

/// Whether any question of one hand shares code with any of the other.
bool share_code(const std::vector<Question>& one, const std::vector<Question>& other);

/// Deals hands of similar size. A hand has one question of each difficulty, easiest first, and no
/// two of them share code, since diffing them would reveal the bugs.
class Deck {
 public:
  /// Throws lab::UsageError if the pool has no such hand.
  Deck(std::vector<Question> pool, std::uint64_t seed);

  /// Returns the hand for the next seat. It shares as few parts with the previous hand as the pool
  /// allows, and otherwise has the bugs that we dealt longest ago. Throws lab::UsageError if it
  /// would have to repeat one of the previous hand's bugs.
  std::vector<Question> deal();

 private:
  using Hand = std::array<std::size_t, drill::difficulties.size()>;  // indexes into pool_
  struct Cost;

  std::vector<Hand> possible_hands() const;
  std::vector<Hand> of_similar_size(std::vector<Hand> hands) const;
  std::vector<Hand> with_possible_neighbor(std::vector<Hand> hands) const;
  int lines_of(const Hand& hand) const;
  Cost cost_of(const Hand& hand) const;

  std::vector<Question> pool_;
  std::vector<Hand> hands_;
  std::vector<int> last_seat_;  // where we last dealt each question, counting from 1
  int seat_ = 0;
  std::vector<int> neighbors_parts_;  // for each question, how often the previous hand had its part
  std::vector<int> neighbors_code_;   // likewise, for any of its code
};

}  // namespace octet::exam
