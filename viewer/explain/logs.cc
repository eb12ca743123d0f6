#include "viewer/explain/logs.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "runtime/codec/json.h"

namespace octet::explain {
namespace {

using Json = nlohmann::ordered_json;

struct DrawnLog {
  NodeId node;
  std::map<std::uint64_t, Json> entries = {};  // by index
  std::string remark = {};

  Json at(std::uint64_t index) const {
    return entries.contains(index) ? entries.at(index) : Json();
  }
};

DrawnLog drawn_log(NodeId node, Json state) {
  DrawnLog log{node};
  std::uint64_t index =
      state["first"].is_number_unsigned() ? state["first"].get<std::uint64_t>() : 1;
  for (const Json& entry : state["log"]) {
    if (entry.is_object()) log.entries[index++] = entry;
  }

  if (const Json status = state["status"]; status.is_object()) state.update(status);
  if (state["role"].is_string()) log.remark = state["role"].get<std::string>();
  for (const std::string name : {"term", "epoch", "commit_index", "applied"}) {
    if (!state.contains(name)) continue;
    log.remark += fmt::format("{}{} {}", log.remark.empty() ? "" : ", ", name, state[name].dump());
  }
  return log;
}

/// Returns the term or epoch of a log entry, "#" if it has neither, or "" if there is no entry.
std::string term_text(const Json& entry) {
  if (entry.is_null()) return "";
  const Json term = entry.value("term", entry.value("epoch", Json()));
  return term.is_null() ? "#" : term.dump();
}

/// Returns an index just past the first conflict, or else the end of the longest log (0 if all are
/// empty).
std::uint64_t last_shown_index(const std::vector<DrawnLog>& logs) {
  std::map<std::uint64_t, std::set<std::string>> versions;
  for (const DrawnLog& log : logs) {
    for (const auto& [index, entry] : log.entries) versions[index].insert(entry.dump());
  }

  for (const auto& [index, entries] : versions) {
    if (entries.size() > 1) return std::min(index + 3, versions.rbegin()->first);
  }
  return versions.empty() ? 0 : versions.rbegin()->first;
}

}  // namespace

std::string table_of_logs(const std::map<NodeId, std::string_view>& states) {
  constexpr std::uint64_t room = 18;  // for the terms of one log
  std::vector<DrawnLog> logs;
  for (const auto& [node, text] : states) {
    if (const Json state = Json::parse(text); state.contains("log"))
      logs.push_back(drawn_log(node, state));
  }

  const std::uint64_t last = last_shown_index(logs);
  if (last == 0) return {};

  const std::size_t width = std::max<std::size_t>(3, fmt::formatted_size(" {}", last));
  const std::uint64_t count = std::min(last, std::max<std::uint64_t>(4, room / width));
  std::string table = fmt::format("{:14}", "term at index");
  for (std::uint64_t back = count; back-- > 0;) table += fmt::format("{:>{}}", last - back, width);

  for (const DrawnLog& log : logs) {
    table += fmt::format("\n{:14}", "node " + codec::id_text(log.node));
    for (std::uint64_t back = count; back-- > 0;) {
      table += fmt::format(" {:>{}}", term_text(log.at(last - back)), width - 1);
    }
    table += (log.entries.upper_bound(last) == log.entries.end() ? "     " : " ... ") + log.remark;
  }
  return table;
}

}  // namespace octet::explain
