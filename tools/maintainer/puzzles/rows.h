#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "tools/student/play/table.h"

namespace octet::play {

/// Whether the name of a move matches a shell pattern.
bool fits(const std::string& name, const std::string& pattern);

/// A position of a puzzle, with what is left of each budget.
struct Situation {
  std::vector<Id> hosts;
  std::vector<Id> flight;  // sorted
  std::vector<int> left;

  auto operator<=>(const Situation&) const = default;
};

/// A move from one host, with all that a search needs to know of it.
struct Row {
  Move move;
  std::vector<std::size_t> costs;  // the budgets that pay for it
  Id host = none;                  // afterwards; none if the move only duplicates a message
  std::vector<Id> sent = {};       // without the messages that the puzzle never delivers
};

/// The rules of a puzzle. It runs each handler once, when a search first asks for it, and adds the
/// row to the table.
///
/// Records would make ever new hosts. So two disks count as one if the node restarts alike from
/// both. That is a guess, which random_wins() checks.
class Rows {
 public:
  /// Makes the puzzle's first moves. Throws std::runtime_error if one of them is impossible.
  Rows(const model_checker::Model& model, const lab::Puzzle& puzzle);

  const Situation& start() const { return start_; }

  /// The same with the real disks, and with the messages in the order of sending.
  const Position& real_start() const { return real_start_; }

  /// The moves that the budgets allow. Losses are not among them, because a message that stays in
  /// flight does the same harm. The pointers stay valid when later calls add rows.
  std::vector<const Row*> moves_in(const Situation& situation);
  static Situation after(Situation situation, const Row& row);

  bool is_won(const std::vector<Id>& hosts);

  /// The table so far, with the verdict of each combination of its hosts.
  nlohmann::json table();

  Game& game() { return game_; }
  std::size_t size() const { return size_; }

 private:
  void begin_with(const std::string& pattern, Position& merged);
  void add_rows(Id host, Move move, std::deque<Row>& rows);
  Step record(Id host, const Move& move);
  std::optional<std::vector<std::size_t>> costs_of(const std::vector<std::string>& names) const;
  Id merged(Id host);
  std::size_t number_of(Id host);

  const lab::Puzzle& puzzle_;
  Game game_;
  Table table_;
  Situation start_;
  Position real_start_;
  std::size_t size_ = 0;
  std::map<Id, std::size_t> numbers_;                        // in the table, by host
  std::unordered_map<std::uint64_t, std::deque<Row>> rows_;  // by host and message
  std::map<Bytes, std::vector<Id>> disks_;                   // by what a restart does
  std::map<std::vector<Id>, bool> wins_;
};

}  // namespace octet::play
