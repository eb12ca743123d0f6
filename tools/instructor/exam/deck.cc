#include "tools/instructor/exam/deck.h"

#include <algorithm>
#include <set>

#include "testing/random.h"
#include "tools/shared/console/errors.h"

namespace octet::exam {
namespace {

[[noreturn]] void reject_pool() {
  throw lab::UsageError(
      "there are too few exam bugs: each student needs an easy, a medium and a hard one in "
      "unrelated parts, and her neighbor needs others; name a later stage, or add bugs");
}

/// How well a range of sizes suits an exam.
struct Variety {
  bool separates_neighbors = false;
  std::ptrdiff_t bugs = 0;

  auto operator<=>(const Variety&) const = default;
};

}  // namespace

/// What speaks against dealing a hand next, with the most important reason first.
struct Deck::Cost {
  int shared_bugs = 0;  // with the previous hand, like the next two
  int shared_parts = 0;
  int shared_code = 0;
  int latest_seat = 0;  // at which we dealt any of the bugs
  int sum_of_seats = 0;

  auto operator<=>(const Cost&) const = default;
};

bool share_code(const lab::Part& one, const lab::Part& other) {
  return std::ranges::contains(one.links, other.folder) ||
         std::ranges::contains(other.links, one.folder);
}

bool share_code(const std::vector<Question>& one, const std::vector<Question>& other) {
  const auto is_related = [](const Question& left, const Question& right) {
    return share_code(left.part, right.part);
  };
  return std::ranges::find_first_of(one, other, is_related) != one.end();
}

Deck::Deck(std::vector<Question> pool, std::uint64_t seed)
    : pool_(std::move(pool)),
      hands_(of_similar_size(possible_hands())),
      last_seat_(pool_.size()),
      neighbors_parts_(pool_.size()),
      neighbors_code_(pool_.size()) {
  if (hands_.empty()) reject_pool();
  Random random(seed, "exam");
  grading::shuffle(hands_, random);  // breaks the ties in deal()
}

std::vector<Question> Deck::deal() {
  const Hand hand =
      *std::ranges::min_element(hands_, {}, [&](const Hand& each) { return cost_of(each); });
  if (cost_of(hand).shared_bugs > 0) reject_pool();

  ++seat_;
  std::vector<Question> questions;
  for (const std::size_t card : hand) {
    questions.push_back(pool_[card]);
    last_seat_[card] = seat_;
  }

  for (std::size_t card = 0; card < pool_.size(); ++card) {
    neighbors_parts_[card] = neighbors_code_[card] = 0;
    for (const Question& dealt : questions) {
      if (dealt.part.id == pool_[card].part.id) ++neighbors_parts_[card];
      if (share_code(dealt.part, pool_[card].part)) ++neighbors_code_[card];
    }
  }
  return questions;
}

std::vector<Deck::Hand> Deck::possible_hands() const {
  std::array<std::vector<std::size_t>, drill::difficulties.size()> piles;
  for (std::size_t card = 0; card < pool_.size(); ++card) {
    const auto pile = std::ranges::find(drill::difficulties, pool_[card].drill.difficulty);
    piles.at(pile - drill::difficulties.begin()).push_back(card);
  }

  const auto clash = [&](std::size_t one, std::size_t other) {
    return share_code(pool_[one].part, pool_[other].part);
  };
  const auto& [easy_pile, medium_pile, hard_pile] = piles;
  std::vector<Hand> hands;
  for (const std::size_t easy : easy_pile) {
    for (const std::size_t medium : medium_pile) {
      if (clash(easy, medium)) continue;
      for (const std::size_t hard : hard_pile) {
        if (!clash(easy, hard) && !clash(medium, hard)) hands.push_back({easy, medium, hard});
      }
    }
  }

  // A bug isn't easy if it hides in the largest folder, so we avoid that unless we have no choice.
  const auto buries_easy_bug = [&](const Hand& hand) {
    const auto [easy, medium, hard] = hand;
    return pool_[easy].lines > std::max(pool_[medium].lines, pool_[hard].lines);
  };
  if (!std::ranges::all_of(hands, buries_easy_bug)) std::erase_if(hands, buries_easy_bug);
  return hands;
}

/// Slides a window over the sizes, and returns the hands in the one with the most variety.
std::vector<Deck::Hand> Deck::of_similar_size(std::vector<Hand> hands) const {
  constexpr double min_step = 1.02;  // windows that differ by less are hardly worth comparing
  const auto size_of = [&](const Hand& hand) { return lines_of(hand); };
  std::ranges::stable_sort(hands, {}, size_of);

  std::vector<Hand> best;
  Variety best_variety;
  for (auto first = hands.begin(); first != hands.end();) {
    const int smallest = lines_of(*first);
    const auto end =
        std::ranges::upper_bound(hands, static_cast<int>(max_size_ratio * smallest), {}, size_of);
    std::vector<Hand> window = with_possible_neighbor({first, end});
    const bool separates_neighbors = !window.empty();
    if (!separates_neighbors) window.assign(first, end);

    std::vector<bool> is_used(pool_.size());
    for (const Hand& hand : window) {
      for (const std::size_t card : hand) is_used[card] = true;
    }
    const Variety variety{separates_neighbors, std::count(is_used.begin(), is_used.end(), true)};
    if (variety > best_variety) {
      best = std::move(window);
      best_variety = variety;
    }

    first = std::ranges::upper_bound(hands, static_cast<int>(min_step * smallest), {}, size_of);
  }
  return best;
}

/// Keeps the hands that can be followed by another with entirely different parts.
std::vector<Deck::Hand> Deck::with_possible_neighbor(std::vector<Hand> hands) const {
  using Parts = std::array<std::string_view, drill::difficulties.size()>;
  const auto parts_of = [&](const Hand& hand) {
    const auto [easy, medium, hard] = hand;
    return Parts{pool_[easy].part.id, pool_[medium].part.id, pool_[hard].part.id};
  };
  std::set<Parts> all;
  for (const Hand& hand : hands) all.insert(parts_of(hand));

  std::set<Parts> lonely;
  for (const Parts& parts : all) {
    const auto is_disjoint = [&](const Parts& other) {
      return std::ranges::find_first_of(parts, other) == parts.end();
    };
    if (std::ranges::none_of(all, is_disjoint)) lonely.insert(parts);
  }

  if (!lonely.empty())
    std::erase_if(hands, [&](const Hand& hand) { return lonely.contains(parts_of(hand)); });
  return hands;
}

int Deck::lines_of(const Hand& hand) const {
  int lines = 0;
  for (const std::size_t card : hand) lines += pool_[card].lines;
  return lines;
}

Deck::Cost Deck::cost_of(const Hand& hand) const {
  Cost cost;
  for (const std::size_t card : hand) {
    if (seat_ > 0 && last_seat_[card] == seat_) ++cost.shared_bugs;
    cost.shared_parts += neighbors_parts_[card];
    cost.shared_code += neighbors_code_[card];
    cost.latest_seat = std::max(cost.latest_seat, last_seat_[card]);
    cost.sum_of_seats += last_seat_[card];
  }
  return cost;
}

}  // namespace octet::exam
