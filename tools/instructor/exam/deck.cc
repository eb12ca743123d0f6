#include "tools/instructor/exam/deck.h"

#include <algorithm>
#include <numeric>

#include "graders/harness/random.h"
#include "runtime/contains.h"
#include "tools/shared/system/errors.h"

namespace octet::exam {

Deck::Deck(std::vector<Question> pool, std::uint64_t seed)
    : pool_(std::move(pool)), order_(pool_.size()) {
  std::iota(order_.begin(), order_.end(), 0);
  Random random(seed, "exam");
  grading::shuffle(order_, random);
}

std::vector<Question> Deck::deal() {
  Cards hand;
  if (!complete(hand))
    throw lab::UsageError("these parts have too few exam bugs; name a later stage");

  std::vector<Question> questions;
  for (const std::size_t card : hand) {
    questions.push_back(pool_[card]);
    std::erase(order_, card);
    order_.push_back(card);
  }
  previous_hand_ = hand;
  return questions;
}

/// Fills the hand with the topmost cards that fit, backtracking if it reaches a dead end.
bool Deck::complete(Cards& hand) const {
  if (hand.size() == drill::difficulties.size()) return true;
  for (const std::size_t card : order_) {
    if (!fits(card, hand)) continue;
    hand.push_back(card);
    if (complete(hand)) return true;
    hand.pop_back();
  }
  return false;
}

bool Deck::fits(std::size_t card, const Cards& hand) const {
  const auto shares_code = [&](std::size_t other) {
    return contains(pool_[card].part.links, pool_[other].part.folder) ||
           contains(pool_[other].part.links, pool_[card].part.folder);
  };
  return pool_[card].drill.difficulty == drill::difficulties[hand.size()] &&
         !contains(previous_hand_, card) && std::ranges::none_of(hand, shares_code);
}

}  // namespace octet::exam
