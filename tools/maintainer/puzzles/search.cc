#include "tools/maintainer/puzzles/search.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <unordered_set>

#include "runtime/random.h"

namespace octet::play {
namespace {

constexpr std::size_t usual_situations = 200'000;
constexpr std::size_t max_situations = 2'000'000;
constexpr std::size_t max_rows = 10'000;

void check_size(const Rows& rows, std::size_t situations) {
  if (rows.size() <= max_rows && situations <= max_situations) return;
  throw std::runtime_error(fmt::format(
      "the puzzle is too large ({} rows and {} states so far); allow fewer moves, or begin later",
      rows.size(), situations));
}

std::string key_of(const Situation& situation) {
  std::string key;
  const auto append = [&](const auto& numbers) {
    key.append(reinterpret_cast<const char*>(numbers.data()), numbers.size() * sizeof(numbers[0]));
  };
  append(situation.hosts);
  append(situation.left);
  append(situation.flight);
  return key;
}

/// Like Rows::after(), but treats the messages in flight as a set that delivery doesn't shrink.
Situation saturated(const Situation& before, const Row& row) {
  Situation after = Rows::after(before, row);
  if (row.move.message != none) after.flight.push_back(row.move.message);
  std::ranges::sort(after.flight);
  after.flight.erase(std::ranges::unique(after.flight).begin(), after.flight.end());
  return after;
}

}  // namespace

Solution solve(Rows& rows, bool must_win) {
  // How the breadth-first search reached a situation: by this move, from that entry of `ways`.
  struct Way {
    std::size_t from;
    const Row* by;
  };

  Solution solution;
  std::vector<Way> ways = {{}};
  std::deque<Situation> queue = {rows.start()};
  std::unordered_set<std::string> seen = {key_of(rows.start())};
  for (std::size_t at = 0; !queue.empty(); ++at, queue.pop_front()) {
    if (ways.size() > usual_situations && (solution.moves || !must_win)) return solution;
    check_size(rows, ways.size());
    if (rows.is_won(queue.front().hosts)) continue;

    for (const Row* const row : rows.moves_in(queue.front())) {
      Situation next = Rows::after(queue.front(), *row);
      if (!seen.insert(key_of(next)).second) continue;
      ways.push_back({at, row});
      if (!solution.moves && rows.is_won(next.hosts)) {
        auto& moves = solution.moves.emplace();
        for (std::size_t i = ways.size() - 1; i > 0; i = ways[i].from) moves.push_back(ways[i].by);
        std::ranges::reverse(moves);
      }
      queue.push_back(std::move(next));
    }
  }
  solution.has_seen_all = true;
  return solution;
}

bool saturate(Rows& rows) {
  bool is_won = false;
  std::map<Situation, std::vector<std::vector<Id>>> seen;  // message sets, by hosts and budgets
  std::vector<Situation> stack = {rows.start()};
  for (std::size_t count = 0; !stack.empty();) {
    const Situation situation = std::move(stack.back());
    stack.pop_back();

    // Skip a state whose messages are a subset of an earlier state's, and forget earlier subsets.
    auto& flights = seen[{situation.hosts, {}, situation.left}];
    const auto covers = [&](const auto& flight) {
      return std::ranges::includes(flight, situation.flight);
    };
    if (std::ranges::any_of(flights, covers)) continue;
    std::erase_if(flights, [&](const auto& flight) {
      return std::ranges::includes(situation.flight, flight);
    });
    flights.push_back(situation.flight);

    check_size(rows, ++count);
    if (rows.is_won(situation.hosts)) {
      is_won = true;
      continue;
    }
    for (const Row* const row : rows.moves_in(situation)) {
      if (!row->move.is_copy) stack.push_back(saturated(situation, *row));
    }
  }
  return is_won;
}

std::vector<std::string> replay(Rows& rows, const std::vector<const Row*>& moves) {
  Game& game = rows.game();
  Position position = rows.real_start();
  std::vector<std::string> names;
  for (const Row* const row : moves) {
    const auto key = [](const Move& move) {
      return std::tie(move.index, move.message, move.is_copy, move.event.kind, move.event.bytes);
    };

    const std::vector<Move> possible = game.moves_in(position);
    const auto move = std::ranges::find(possible, key(row->move), key);
    const bool runs = move != possible.end() && move->changes_host();
    const Step step = runs ? game.step(position.hosts[move->index], row->move) : Step();

    if (move == possible.end() ||
        (runs && (game.host(step.host).node != game.host(row->host).node ||
                  game.host(step.host).outputs != game.host(row->host).outputs))) {
      throw std::runtime_error("the table differs from the real nodes at " + row->move.name);
    }

    Game::advance(position, *move, step);
    const auto& cut = row->move.event.crash_after;
    names.push_back(cut ? fmt::format("{}!{}", move->name, *cut) : move->name);
  }
  return names;
}

double random_wins(Rows& rows) {
  constexpr int games = 2'000;
  constexpr int replayed_games = 50;
  constexpr std::size_t max_moves = 30;

  Random random(1, "player");
  int wins = 0;
  for (int game = 0; game < games; ++game) {
    Situation situation = rows.start();
    std::vector<const Row*> made;
    while (made.size() < max_moves && !rows.is_won(situation.hosts)) {
      const std::vector<const Row*> moves = rows.moves_in(situation);
      if (moves.empty()) break;
      made.push_back(moves[random.below(moves.size())]);
      situation = Rows::after(situation, *made.back());
    }

    wins += rows.is_won(situation.hosts);
    if (game < replayed_games) replay(rows, made);
  }
  return static_cast<double>(wins) / games;
}

}  // namespace octet::play
