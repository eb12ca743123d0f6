#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "tools/shared/project/runs.h"
#include "tools/student/play/game.h"

namespace octet::lab {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Budget, count, noun, patterns)
}

namespace octet::play {

using lab::Budget;

/// All that the page knows of a game: what each move does to each host. It has views, messages,
/// records and outputs, but no code. tools/shared/view/page/game.js reads these fields:
///
///     nodes     their ids and classes
///     hosts     is_up, view, role, what it has told its application, and its labeled moves
///     messages  by id: its receiver, the name of its delivery, and the entries of its faults
///     entries   events as in a trace, each with its sentence and its label
///     rows      by "HOST MOVE", where a delivery is the id of its message: the next host, the
///               entries, the places for a crash, and whether the handler draws random numbers
class Table {
 public:
  /// Views and contents lose the fields with these names: "term", or "Vote.term" for one type.
  explicit Table(Game& game, std::vector<std::string> hidden_fields = {});

  /// Returns its number in the table, which is a new one with every call.
  std::size_t add_host(Id host);

  /// `suffix` is what a player adds to the move's name, such as "!2" for a crash after two effects.
  void add_row(std::size_t from, const Move& move, std::string_view suffix, const Step& step,
               std::size_t to);

  std::size_t add_entry(trace::Event entry, Id message = none);

  /// The caller adds what is about the whole game.
  nlohmann::json& json() { return json_; }

 private:
  void add_message(Id message);
  std::string shown(const std::string& json, const std::string& type = {}) const;
  std::string to_string(trace::Event entry) const;

  Game& game_;
  std::vector<std::string> hidden_fields_;
  nlohmann::json json_;
  std::map<nlohmann::json, std::size_t> entries_;
};

/// On one line. Replaces bytes that are no UTF-8.
std::string to_text(const nlohmann::json& table);

}  // namespace octet::play
