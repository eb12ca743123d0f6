#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "tools/shared/lessons/runs.h"
#include "tools/student/play/game.h"

namespace octet::lab {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Budget, count, noun, patterns)
}

namespace octet::play {

using lab::Budget;

/// Transition table that tells the browser what each move does to each host, including views,
/// messages, records and outputs but no code. viewer/page/game/table.js describes every
/// field, of which the main ones are:
///
///     nodes     their ids and classes
///     hosts     the states of nodes, each with its view, its role and its moves
///     messages  by id: the receiver, the name of the delivery, and the entries for faults
///     entries   events as in a trace
///     rows      by "HOST MOVE", where a delivery is the id of its message: the next host, the
///               entries, the crash points, and whether the handler draws random numbers
class Table {
 public:
  /// Omits `hidden_fields` from views and payloads, where "term" applies to every type and
  /// "Vote.term" to just one.
  explicit Table(Game& game, std::vector<std::string> hidden_fields = {});

  /// Appends a host, without deduplicating, and returns its index in the table.
  std::size_t add_host(Id host);

  /// `suffix` is what a player adds to the move's name, such as "!2" for a crash after two effects.
  void add_row(std::size_t from, const Move& move, std::string_view suffix, const Step& step,
               std::size_t to);

  std::size_t add_entry(trace::Event entry, Id message = none);

  /// Allows the caller to add fields that describe the whole game.
  nlohmann::json& json() { return json_; }

  /// Removes and returns all fields. Later hosts and entries continue the numbering, so the next
  /// call returns a supplement to this table.
  nlohmann::json take();

 private:
  void add_message(Id message);
  std::string shown(const std::string& json, const std::string& type = {}) const;
  nlohmann::json payload_of(const Move& move) const;

  Game& game_;
  std::vector<std::string> hidden_fields_;
  nlohmann::json json_;
  std::size_t host_count_ = 0;
  std::map<std::string, std::size_t> entries_;  // by their JSON text
};

/// Serializes the table on one line, replacing invalid UTF-8.
std::string to_text(const nlohmann::json& table);

}  // namespace octet::play
