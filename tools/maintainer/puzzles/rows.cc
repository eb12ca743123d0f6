#include "tools/maintainer/puzzles/rows.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>

#include "tools/maintainer/puzzles/verdicts.h"

namespace octet::play {
namespace {

using model_checker::Host;

std::string suffix_of(const Move& move) {
  return move.event.crash_after ? fmt::format("!{}", *move.event.crash_after) : "";
}

}  // namespace

bool fits(const std::string& name, const std::string& pattern) {
  return fnmatch(pattern.c_str(), name.c_str(), 0) == 0 ||
         fnmatch((pattern + ".[0-9]*").c_str(), name.c_str(), 0) == 0;
}

Rows::Rows(const model_checker::Model& model, const lab::Puzzle& puzzle)
    : puzzle_(puzzle),
      game_(model),
      table_(game_, puzzle.hide),
      real_start_(game_.first_position()) {
  Position position = real_start_;
  for (const Id host : position.hosts) number_of(host);
  for (const NodeId id : model.nodes) begin_with(fmt::format("start.{}", id.value), position);
  for (const std::string& pattern : puzzle.begin) begin_with(pattern, position);

  start_ = {position.hosts, position.flight, {}};
  std::ranges::sort(start_.flight);
  for (const Budget& budget : puzzle.budgets) start_.left.push_back(budget.count);
}

/// Plays the named move or, if the pattern contains a star, matching moves until none is left.
void Rows::begin_with(const std::string& pattern, Position& merged) {
  const bool repeats = pattern.contains('*');
  for (int made = 0; made < (repeats ? 100 : 1); ++made) {
    const std::vector<Move> moves = game_.moves_in(merged);
    const auto move = std::ranges::find_if(moves, [&](const Move& each) {
      return repeats ? fits(each.name, pattern) : each.name == pattern;
    });
    if (move == moves.end() && made > 0) return;
    if (move == moves.end()) {
      std::string names;
      for (const Move& each : moves) names += " " + each.name;
      throw std::runtime_error(
          fmt::format("no move matches {}; the possible moves are:{}", pattern, names));
    }

    const bool runs = move->changes_host();
    Game::advance(merged, *move, runs ? record(merged.hosts[move->index], *move) : Step());
    Game::advance(real_start_, *move,
                  runs ? game_.step(real_start_.hosts[move->index], *move) : Step());
    table_.json()["begin"].push_back(move->name);
  }
}

/// Returns a host like `id`, but with the first disk we saw that leads to the same restart. Merging
/// such disks keeps the table small.
Id Rows::merged(Id id) {
  Host host = game_.host(id);
  Host down = host;
  down.crash();
  const Id crashed = game_.catalog().hosts.id_of(down);
  const Step restart = game_.step(crashed, game_.moves_of(crashed).front());

  Bytes behavior = encode(host.index) + encode(game_.host(restart.host).node);
  for (const auto& [entry, message] : restart.lines) behavior += entry.name + entry.json;
  host.records = disks_.try_emplace(behavior, host.records).first->second;
  return game_.catalog().hosts.id_of(host);
}

std::size_t Rows::number_of(Id host) {
  if (!numbers_.contains(host)) numbers_[host] = table_.add_host(host);
  return numbers_[host];
}

Step Rows::record(Id host, const Move& move) {
  Step step = game_.step(host, move);
  if (!step.failure.empty())
    throw std::runtime_error("a move that the puzzle allows makes a node fail: " + step.failure);
  if (!puzzle_.crash_in_handlers) step.cuts.clear();
  step.has_drawn = false;  // a recorded game can't redraw random numbers
  step.host = merged(step.host);
  table_.add_row(number_of(host), move, suffix_of(move), step, number_of(step.host));
  ++size_;
  return step;
}

/// Returns the budgets to charge, or nullopt if any of the moves is forbidden.
std::optional<std::vector<std::size_t>> Rows::costs_of(
    const std::vector<std::string>& names) const {
  std::vector<std::size_t> costs;
  for (const std::string& name : names) {
    const auto budget = std::ranges::find_if(puzzle_.budgets, [&](const Budget& each) {
      return std::ranges::any_of(each.patterns, std::bind_front(fits, name));
    });
    if (budget == puzzle_.budgets.end()) continue;
    if (budget->count == 0) return std::nullopt;
    costs.push_back(static_cast<std::size_t>(budget - puzzle_.budgets.begin()));
  }
  return costs;
}

/// Adds placeholder rows, which moves_in() will evaluate once the budgets allow the move.
void Rows::add_rows(Id host, Move move, std::deque<Row>& rows) {
  const auto costs = costs_of({move.name});
  if (!costs) return;
  if (move.message == none || game_.host(host).is_up()) rows.push_back({move, *costs});
  if (move.message == none) return;
  move.name.replace(0, move.name.find('.'), "duplicate");
  move.is_copy = true;
  if (const auto of_copy = costs_of({move.name})) rows.push_back({move, *of_copy});
}

std::vector<const Row*> Rows::moves_in(const Situation& situation) {
  std::vector<const Row*> allowed;
  const auto is_allowed = [&](const Row& row) {
    return std::ranges::all_of(row.costs, [&](std::size_t i) { return situation.left[i] > 0; });
  };

  const auto add = [&](Id host, Id message) {
    const auto [known, is_new] = rows_.try_emplace(std::uint64_t{host} << 32 | message);
    std::deque<Row>& rows = known->second;
    if (is_new) {
      const auto moves =
          message == none ? game_.moves_of(host) : std::vector{game_.delivery_of(message)};
      for (const Move& move : moves) add_rows(host, move, rows);
    }

    // Evaluate the rows that have become possible. Each point at which the node can crash adds
    // another row, so the loop uses an index.
    for (std::size_t i = 0; i < rows.size(); ++i) {
      if (rows[i].host != none || rows[i].move.is_copy || !is_allowed(rows[i])) continue;
      const Step step = record(host, rows[i].move);
      rows[i].host = step.host;
      std::ranges::copy_if(step.sent(), std::back_inserter(rows[i].sent), [&](Id sent) {
        return costs_of({game_.delivery_of(sent).name}).has_value();
      });

      Move cut = rows[i].move;
      const auto costs = costs_of({cut.name, fmt::format("crash.{}", cut.event.node.value)});
      for (const Step::Cut& place : costs ? step.cuts : std::vector<Step::Cut>()) {
        cut.event.crash_after = place.effects;
        rows.push_back({cut, *costs});
      }
    }

    for (const Row& row : rows) {
      if (is_allowed(row)) allowed.push_back(&row);
    }
  };

  for (const Id host : situation.hosts) add(host, none);
  Id last = none;
  for (const Id message : situation.flight) {
    const Id receiver = game_.catalog().messages[message].receiver;
    if (std::exchange(last, message) != message) add(situation.hosts[receiver], message);
  }
  return allowed;
}

Situation Rows::after(Situation situation, const Row& row) {
  std::vector<Id>& flight = situation.flight;
  const auto add = [&](Id sent) { flight.insert(std::ranges::lower_bound(flight, sent), sent); };
  for (const std::size_t budget : row.costs) --situation.left[budget];
  if (row.move.is_copy) {
    add(row.move.message);
    return situation;
  }

  if (row.move.message != none) flight.erase(std::ranges::find(flight, row.move.message));
  situation.hosts[row.move.index] = row.host;
  std::ranges::for_each(row.sent, add);
  return situation;
}

bool Rows::is_won(const std::vector<Id>& hosts) {
  const auto [known, is_new] = wins_.try_emplace(hosts);
  if (is_new) known->second = !game_.verdict({hosts}, puzzle_.goal).empty();
  return known->second;
}

nlohmann::json Rows::table() {
  std::set<Id> reached;
  for (const auto& [hosts, is_won] : wins_) reached.insert(hosts.begin(), hosts.end());
  const Verdicts verdicts = verdicts_of(game_, reached, puzzle_.goal);
  nlohmann::json table = table_.json();
  for (const auto& [host, look] : verdicts.looks) table["hosts"][numbers_.at(host)]["look"] = look;
  table["verdicts"] = {{"branches", verdicts.branches}, {"words", verdicts.words}};
  table["budgets"] = puzzle_.budgets;
  return table;
}

}  // namespace octet::play
