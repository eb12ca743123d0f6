#include "runtime/trace/changes.h"

#include <fmt/format.h>

#include <cstdint>
#include <nlohmann/json.hpp>
#include <utility>

#include "runtime/text/untrusted_text.h"

namespace octet::trace {
namespace {

using Json = nlohmann::ordered_json;

Json parse(std::string_view state) {
  return state.empty() ? Json::object() : Json::parse(state);
}

/// Returns the index of the first entry of the log in `owner`.
std::uint64_t first_number(const Json& owner) {
  const bool is_numbered = owner.is_object() && owner.contains("first");
  return is_numbered && owner["first"].is_number_unsigned() ? owner["first"].get<std::uint64_t>()
                                                            : 1;
}

/// JSON array whose indexes start at `first`.
struct List {
  const Json& entries;
  std::uint64_t first = 1;

  bool has(std::uint64_t number) const { return number - first < entries.size(); }
  const Json& operator[](std::uint64_t number) const { return entries[number - first]; }
};

/// Recursively collects the differences between two values.
class Comparison {
 public:
  void compare(const std::string& name, const Json& before, const Json& after) {
    if (before == after) return;
    if (before.is_object() && after.is_object()) {
      compare_objects(name, before, after);
      return;
    }
    if (before.is_array() && after.is_array()) {
      compare_lists(name, {before}, {after});
      return;
    }
    found_.push_back({name, before.dump(), after.dump()});
  }

  std::vector<Change> take() { return std::move(found_); }

 private:
  void compare_objects(const std::string& name, const Json& before, const Json& after) {
    const auto name_of = [&](const std::string& key) {
      return (name.empty() ? "" : name + ".") + printable(key);
    };

    for (const auto& [key, old] : before.items()) {
      const auto now = after.find(key);
      if (now == after.end()) {
        found_.push_back({name_of(key), old.dump(), ""});
      } else if (key == "log" && old.is_array() && now->is_array()) {
        compare_lists(name_of(key), {old, first_number(before)}, {*now, first_number(after)});
      } else {
        compare(name_of(key), old, *now);
      }
    }

    for (const auto& [key, now] : after.items()) {
      if (!before.contains(key)) found_.push_back({name_of(key), "", now.dump()});
    }
  }

  /// Aligns entries by index, so that compaction doesn't make the remaining entries look changed.
  void compare_lists(const std::string& name, const List& before, const List& after) {
    const auto entry = [&](std::uint64_t number) { return fmt::format("{}[{}]", name, number); };
    for (std::uint64_t number = before.first; before.has(number); ++number) {
      if (after.has(number)) {
        compare(entry(number), before[number], after[number]);
      } else {
        found_.push_back({entry(number), before[number].dump(), ""});
      }
    }

    for (std::uint64_t number = after.first; after.has(number); ++number) {
      if (!before.has(number)) found_.push_back({entry(number), "", after[number].dump()});
    }
  }

  std::vector<Change> found_;
};

std::string truncation_text(const Json& before, const Json& after) {
  if (!before.contains("log") || !after.contains("log")) return {};
  const Json& old = before["log"];
  const Json& log = after["log"];
  if (!old.is_array() || !log.is_array() || log.size() >= old.size()) return {};

  const std::uint64_t end = first_number(after) + log.size();
  if (first_number(before) + old.size() <= end) return {};  // only a prefix was compacted
  return fmt::format("log loses {}",
                     old.size() - log.size() == 1
                         ? fmt::format("entry {}", end)
                         : fmt::format("entries {} to {}", end, end + old.size() - log.size() - 1));
}

}  // namespace

std::vector<Change> changes(std::string_view before, std::string_view after) {
  Comparison comparison;
  comparison.compare("", parse(before), parse(after));
  return comparison.take();
}

std::string to_string(const Change& change) {
  if (change.before.empty()) return fmt::format("{}: {}", change.field, change.after);
  return fmt::format("{}: {}, {}", change.field, change.before,
                     change.after.empty() ? "gone" : "now " + change.after);
}

std::string notable_change(std::string_view before, std::string_view after) {
  if (before.empty() || after.empty() || before == after) return {};
  const Json old = parse(before);
  const Json now = parse(after);
  if (!old.is_object() || !now.is_object()) return {};

  std::string text;
  const auto add = [&](const std::string& change) {
    if (!change.empty()) text += (text.empty() ? "" : "; ") + change;
  };
  for (const auto& [name, value] : now.items()) {
    const bool is_word = value.is_string() && old.contains(name) && old[name].is_string();
    if (is_word && old[name] != value) add(to_string({name, old[name].dump(), value.dump()}));
  }
  add(truncation_text(old, now));
  return text;
}

std::string all_changes(std::string_view before, std::string_view after) {
  const std::string notable = notable_change(before, after);
  const bool is_truncated = truncates_log(before, after);
  std::string text = notable;
  for (const Change& change : changes(before, after)) {
    const bool is_lost = is_truncated && change.field.starts_with("log[") && change.after.empty();
    if (is_lost || notable.find(to_string(change)) != std::string::npos) continue;
    text += (text.empty() ? "" : "; ") + to_string(change);
  }
  return text;
}

bool truncates_log(std::string_view before, std::string_view after) {
  return !truncation_text(parse(before), parse(after)).empty();
}

}  // namespace octet::trace
