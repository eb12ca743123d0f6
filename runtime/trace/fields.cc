#include "runtime/trace/fields.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <span>

#include "runtime/codec/json.h"
#include "runtime/random.h"
#include "runtime/text/count_of.h"
#include "runtime/text/description.h"
#include "runtime/text/utf8.h"
#include "runtime/trace/changes.h"
#include "runtime/trace/digests.h"
#include "runtime/trace/text.h"

namespace octet::trace {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t min_limit = 12;

Json parse_or_null(std::string_view json) {
  const Json value = Json::parse(json, nullptr, /*allow_exceptions=*/false);
  return value.is_discarded() ? Json() : value;
}

/// Whether a reader can only compare the value with others, as with encoded bytes or a random id.
bool is_opaque(const Json& value) {
  if (value.is_number_unsigned()) return value > 1ULL << 56 && value < UINT64_MAX - UINT32_MAX;
  const auto* const text = value.get_ptr<const std::string*>();
  return text != nullptr && std::ranges::count(*text, '\0') > 1;
}

/// Replaces each opaque value by a short hash, and each variant field by its alternative.
Json condensed(const Json& value, const std::set<std::string>& omitted) {
  if (is_opaque(value)) {
    std::uint64_t hash = 0;
    for (const unsigned char c : value.dump()) hash = mix(hash ^ c);
    return {{"#", fmt::format("#{:04x}", hash & 0xffff)}};
  }
  if (!value.is_structured() || value.contains("bytes")) return value;

  Json rest(value.type());
  for (const auto& [name, inner] : value.items()) {
    const bool is_variant = inner.is_object() && inner.size() == 1 && inner.front().is_object() &&
                            std::isupper(static_cast<unsigned char>(inner.begin().key()[0])) != 0;
    if (value.is_array()) {
      rest.push_back(condensed(inner, omitted));
    } else if (is_variant && !rest.contains(inner.begin().key())) {
      rest.update(condensed(inner, omitted));
    } else if (!omitted.contains(name)) {
      rest[name] = condensed(inner, omitted);
    }
  }
  return rest.empty() && !value.empty() ? condensed(value, {}) : rest;
}

void collect_fields(const Json& value, std::map<std::string, std::vector<std::string>>& values) {
  if (!value.is_structured()) return;
  for (const auto& [name, inner] : value.items()) {
    if (value.is_object() && !inner.is_boolean()) values[name].push_back(inner.dump());
    collect_fields(inner, values);
  }
}

/// Quotes a map's key if it would be invisible or ambiguous otherwise.
std::string key_text(const std::string& key) {
  const auto is_blank = [](unsigned char c) { return c <= ' '; };
  return key.empty() || std::ranges::any_of(key, is_blank) ? Json(key).dump() : key;
}

/// Abbreviates each string, list or map longer than `limit`, but preserves a struct's fields except
/// at the lowest limit.
std::string value_text(const Json& value, std::size_t limit, std::string_view clue) {
  constexpr std::size_t max_fields = 8;
  if (value.is_null()) return "none";

  if (!value.is_structured()) {
    std::string text = value.dump();
    if (!value.is_string() || text.size() <= limit + 6) return text;
    return text.substr(0, character_boundary(text, limit)) + "...\"";
  }

  if (value.size() == 1 && value.contains("#") && value.front().is_string()) return value.front();
  if (value.size() == 1 && value.contains("variant")) return value_text(value.front(), limit, clue);
  if (value.size() == 1 && value.contains("bytes")) {
    std::string digest = with_short_digests(value.dump(-1, ' ', /*ensure_ascii=*/true));
    if (!digest.starts_with('{')) return digest;
  }

  const bool is_struct = value.is_object() && value.size() <= (limit > min_limit ? max_fields : 1);
  std::string text;
  for (const auto& [name, inner] : value.items()) {
    if (value.is_object() && !is_struct && text.size() > limit / 2) return "{" + text + ", ...}";
    text += text.empty() ? "" : ", ";
    text += (value.is_object() ? key_text(name) + " " : "") + value_text(inner, limit, clue);
    if (value.is_object() || text.size() <= limit) continue;

    text = count_of(value.size(), "item");
    if (!clue.empty() && value.dump().find(clue) != text.npos) text.append(" with ").append(clue);
    break;
  }
  return value.is_object() ? "{" + text + "}" : "[" + text + "]";
}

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

std::string action_of(const Event& event) {
  const std::string actor = actor_of(event);
  const std::string peer = codec::id_text(event.peer);
  switch (event.kind) {
    case Event::Kind::deliver:
      return fmt::format("{} gets {} from {}", actor, event.name, peer);
    case Event::Kind::send:
      return fmt::format("{} sends {} to {}", actor, event.name, peer);
    case Event::Kind::fire:
      return fmt::format("{}'s {} fires", actor, event.name);
    case Event::Kind::input:
      return actor + " gets input " + event.name;
    case Event::Kind::emit:
      return actor + " outputs " + event.name;
    default:
      const std::string words = to_sentence(
          Event{.kind = event.kind, .peer = event.peer, .name = event.name, .text = event.text});
      return actor + (words.starts_with("its ") ? "'s" + words.substr(3) : " " + words);
  }
}

std::string fields_of(std::string_view json, std::size_t room, std::string_view clue) {
  if (json.empty()) return {};
  const Json value = parse_or_null(json);

  std::string text;
  for (const std::size_t limit : {100UL, 50UL, 25UL, min_limit + 1, min_limit}) {
    text.clear();
    if (!value.is_object() || value.contains("bytes")) text = value_text(value, limit, clue);
    for (const Json fields = text.empty() ? value : Json();
         const auto& [name, inner] : fields.items()) {
      text += fmt::format("{}{} {}", text.empty() ? "" : ", ", key_text(name),
                          value_text(inner, limit, clue));
    }
    if (text.size() <= room) break;
  }
  return text;
}

std::set<std::string> constant_fields(const Events& events, std::string_view failure) {
  constexpr std::size_t max_events = 1'000;  // parsing is slow
  constexpr std::size_t max_bytes = 1'000;
  constexpr std::size_t min_count = 3;

  std::set<std::string_view> seen;
  std::map<std::string, std::vector<std::string>> values;
  for (const Event& event : std::span(events).last(std::min(events.size(), max_events))) {
    if (!event.is_client_event() && event.json.size() < max_bytes && seen.insert(event.json).second)
      collect_fields(parse_or_null(event.json), values);
  }

  std::set<std::string> names;
  for (const auto& [name, all] : values) {
    const bool is_constant = std::ranges::count(all, all[0]) == std::ssize(all);
    const auto is_quoted = [&](const std::string& text) {
      return !text.empty() && failure.find(quote(text)) != failure.npos;
    };
    const bool is_known = failure.find(quote(name) + ":" + all[0]) != failure.npos;
    const bool is_irrelevant =
        is_known || std::ranges::none_of(describe_json(all[0]).mentions.values, is_quoted);
    if (is_constant && all.size() >= min_count && is_irrelevant) names.insert(name);
  }
  return names;
}

std::string condense(std::string_view json, const std::set<std::string>& omitted) {
  return json.empty() ? "" : condensed(parse_or_null(json), omitted).dump();
}

std::string changed_fields(std::string_view before, std::string_view after) {
  constexpr std::size_t limit = 25;
  constexpr std::size_t max_of_a_list = 2;

  std::map<std::string, std::vector<Change>> by_list;  // plain fields come first, under ""
  for (const Change& change : changes(before, after)) {
    const std::size_t bracket = change.field.find('[');
    by_list[bracket == std::string::npos ? "" : change.field.substr(0, bracket)].push_back(change);
  }

  std::vector<std::string> texts;
  for (const auto& [list, changes] : by_list) {
    if (!list.empty() && changes.size() > max_of_a_list) {
      const auto index = [](const Change& each) {
        return std::atoll(each.field.c_str() + each.field.find('[') + 1);
      };
      const auto all_lack = [&all = changes](std::string Change::* side) {
        return std::ranges::count(all, "", side) == std::ssize(all);
      };
      const auto [first, last] = std::ranges::minmax(changes, {}, index);

      const char* verb = "changed";
      if (all_lack(&Change::before)) {
        verb = "added";
      } else if (all_lack(&Change::after)) {
        verb = "removed";
      }
      texts.push_back(fmt::format("{}[{}..{}] {}", list, index(first), index(last), verb));
      continue;
    }

    for (const auto& [field, old, now] : changes) {
      const std::string from = old.empty() ? "" : value_text(parse_or_null(old), limit, {}) + " ";
      const std::string to = value_text(parse_or_null(now), limit, {});
      texts.push_back(field + " " + from + (now.empty() ? "removed" : "-> " + to));
    }
  }
  return fmt::to_string(fmt::join(texts, ", "));
}

std::string table_of_logs(const std::map<NodeId, std::string>& states) {
  constexpr std::uint64_t room = 18;  // for the terms of one log
  std::vector<DrawnLog> logs;
  for (const auto& [node, text] : states) {
    if (const Json state = parse_or_null(text); state.contains("log"))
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

}  // namespace octet::trace
