#pragma once

#include <fmt/format.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/node.h"

namespace octet::membership::demo {

/// One node's membership list, including the node itself, grouped by status.
struct Beliefs {
  std::vector<NodeId> alive;
  std::vector<NodeId> suspect;
  std::vector<NodeId> failed;
  std::vector<NodeId> left;
};

/// State of a member's process, as observed by the operator console.
struct ProcessStatus {
  bool is_up = false;
  std::optional<Beliefs> beliefs = {};  // empty if the process is unresponsive
  bool is_spare = false;                // has never been started
};

/// Formats a membership list as one letter per member, optionally in color.
inline std::string format_row(const Beliefs& beliefs, std::size_t columns, bool has_colors) {
  std::vector<std::string> cells(columns, " ");
  const auto fill = [&](const std::vector<NodeId>& members, char letter, int color) {
    for (const NodeId id : members) {
      cells.at(id.value - 1) =
          has_colors ? fmt::format("\x1b[{}m{}\x1b[0m", color, letter) : std::string(1, letter);
    }
  };

  fill(beliefs.alive, 'a', 32);    // green
  fill(beliefs.suspect, 'S', 93);  // yellow
  fill(beliefs.failed, 'F', 91);   // red
  fill(beliefs.left, 'L', 90);     // gray

  std::string row;
  for (const std::string& cell : cells) row += " " + cell;
  return row;
}

/// Formats a matrix in which row i, column j shows what member i believes about member j. Members
/// must be numbered consecutively from 1.
inline std::string format_table(const std::map<NodeId, ProcessStatus>& members, bool has_colors) {
  std::string table = "             of";
  for (const auto& [id, status] : members) table += fmt::format(" {}", id.value);
  for (const auto& [id, status] : members) {
    table += fmt::format("\nnode {} ", id.value);
    if (status.is_spare) {
      table += fmt::format("is a spare; to start it, type: join {}", id.value);
    } else if (!status.is_up) {
      table += "is down";
    } else if (!status.beliefs) {
      table += "does not answer";
    } else {
      table += "believes" + format_row(*status.beliefs, members.size(), has_colors);
    }
  }
  return table + "\na alive   S suspected   F failed   L left";
}

}  // namespace octet::membership::demo
