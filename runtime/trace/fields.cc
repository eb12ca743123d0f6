#include "runtime/trace/fields.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>

#include "runtime/parse.h"
#include "runtime/random.h"
#include "runtime/text/count_of.h"
#include "runtime/text/utf8.h"
#include "runtime/trace/digests.h"
#include "runtime/trace/json_text.h"

namespace octet::trace {
namespace {

using Json = nlohmann::ordered_json;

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
Json condensed(const Json& value) {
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
      rest.push_back(condensed(inner));
    } else if (is_variant && !rest.contains(inner.begin().key())) {
      rest.update(condensed(inner));
    } else {
      rest[name] = condensed(inner);
    }
  }
  return rest;
}

/// Cuts a time such as "21.416523546s" down to three decimals.
std::string short_time(std::string time) {
  const std::size_t point = time.find('.');
  const std::size_t unit = time.find_last_of("0123456789") + 1;
  if (point != time.npos && point + 4 < unit) time.erase(point + 4, unit - point - 4);
  return time;
}

std::string digest_text(const Json& value) {
  return with_short_digests(value.dump(-1, ' ', /*ensure_ascii=*/true));
}

bool is_digest(const Json& value) {
  return value.size() == 1 && value.contains("bytes") && !digest_text(value).starts_with('{');
}

/// Quotes a map's key if it would be invisible or ambiguous otherwise.
std::string key_text(const std::string& key) {
  const auto is_blank = [](unsigned char c) { return c <= ' '; };
  const bool is_clear =
      key.starts_with('[') || (!key.empty() && std::ranges::none_of(key, is_blank));
  return is_clear ? key : Json(key).dump();
}

std::string value_text(const Json& value, std::size_t limit, const Focus& focus);
std::string fields_text(const Json& value, std::size_t limit, const Focus& focus);

bool is_in_focus(const std::string& key, const Json& item, const Focus& focus) {
  const std::string json = item.dump();
  return std::ranges::any_of(focus, [&](const std::string& value) {
    const bool is_key = key == value || key == '[' + value + ']' || '"' + key + '"' == value;
    return is_key || ((key.empty() || value.starts_with('"')) && has_value(json, value));
  });
}

/// Formats a list or a map that may be too long. If so, we keep only the items in focus, or else
/// a map's first entries.
std::string items_text(const Json& value, std::size_t limit, const Focus& focus) {
  constexpr std::size_t max_in_focus = 2;

  std::vector<std::string> all;
  std::vector<std::string> kept;
  std::size_t length = 0;
  for (const auto& [name, item] : value.items()) {
    const std::string key = value.is_object() ? name : "";
    const bool is_kept = kept.size() < max_in_focus && is_in_focus(key, item, focus);
    if (length > limit && !is_kept) continue;

    const std::string text =
        (value.is_object() ? key_text(key) + " " : "") + value_text(item, limit, focus);
    length += text.size() + 2;
    if (is_kept) kept.push_back(value.is_array() ? fmt::format("[{}] {}", name, text) : text);
    if (length <= limit || value.size() == 1) all.push_back(text);
  }

  if (all.size() == value.size()) return fmt::to_string(fmt::join(all, ", "));
  if (kept.empty() && value.is_object()) kept = all;
  if (kept.empty()) {
    const bool lacks_focus = focus.size() == 1 && to_integer<std::uint64_t>(focus.front()) &&
                             value.is_array() && value.front().is_object();
    return count_of(value.size(), "item") + (lacks_focus ? " without " + focus.front() : "");
  }
  if (kept.size() < value.size())
    kept.push_back(fmt::format("{} more", value.size() - kept.size()));
  return fmt::to_string(fmt::join(kept, ", "));
}

/// Only maps have keys that aren't identifiers. A large struct is abbreviated like one.
bool is_small_struct(const Json& value) {
  constexpr std::size_t max_fields = 12;
  if (!value.is_object() || value.empty() || value.size() > max_fields) return false;
  const unsigned char first = value.begin().key()[0];
  return std::isalpha(first) != 0 || first == '#';
}

/// Abbreviates each string, list or map longer than `limit`, but preserves a struct's fields.
std::string value_text(const Json& value, std::size_t limit, const Focus& focus) {
  if (value.is_null()) return "none";

  if (!value.is_structured()) {
    std::string text = value.dump();
    if (is_time(text)) return short_time(value);
    if (!value.is_string() || text.size() - 1 <= std::max(limit, limit + 6)) return text;
    return text.substr(0, character_boundary(text, limit)) + "...\"";
  }

  if (value.size() == 1 && value.contains("#") && value.front().is_string()) return value.front();
  if (value.size() == 1 && value.contains("variant"))
    return value_text(value.front(), limit, focus);
  if (is_digest(value)) return digest_text(value);

  if (value.is_array()) return "[" + items_text(value, limit, focus) + "]";
  return "{" + (is_small_struct(value) ? fields_text : items_text)(value, limit, focus) + "}";
}

std::string fields_text(const Json& value, std::size_t limit, const Focus& focus) {
  if (!value.is_object() || is_digest(value)) return value_text(value, limit, focus);

  std::vector<std::string> fields;
  for (const auto& [name, field] : value.items()) {
    fields.push_back(key_text(name) + " " + value_text(field, limit, focus));
  }
  return fmt::to_string(fmt::join(fields, ", "));
}

/// Removes constants, hashes, times and empty values at any depth, unless they are in focus or
/// are all there is.
Json without_dull_fields(const Json& value, const std::set<std::string>& constants,
                         const Focus& focus) {
  if (!value.is_structured()) return value;

  Json rest(value.type());
  for (const auto& [name, item] : value.items()) {
    const bool is_dull = constants.contains(name) || (item.is_object() && item.contains("#")) ||
                         (item.is_string() && (is_time(item.dump()) || item.dump() == R"("")")) ||
                         (item.is_object() && item.empty());
    if (value.is_array()) {
      rest.push_back(is_in_focus("", item, focus) && item.is_object()
                         ? item
                         : without_dull_fields(item, constants, focus));
    } else if (std::ranges::contains(focus, name)) {
      rest[name] = item;
    } else if (!is_dull || is_in_focus(name, item, focus)) {
      rest[name] = without_dull_fields(item, constants, focus);
    }
  }
  return rest.empty() ? value : rest;
}

using FieldValues = std::map<std::string_view, std::vector<std::string_view>>;

void collect_fields(std::string_view json, FieldValues& values) {
  for (const JsonItem& item : items_of(json)) {
    if (item.key.size() >= 2) values[item.key].push_back(item.value);
    collect_fields(item.value, values);
  }
}

}  // namespace

bool is_time(std::string_view json) {
  const std::size_t unit = json.find_first_not_of("-.0123456789", 1);
  constexpr std::array<std::string_view, 4> units = {"s\"", "ms\"", "us\"", "ns\""};
  return json.starts_with('"') && unit > 1 && unit != json.npos &&
         std::ranges::contains(units, json.substr(unit));
}

std::set<std::string> constant_fields(std::span<const Event> events) {
  constexpr std::size_t max_events = 2'000;
  constexpr std::size_t max_bytes = 2'000;
  constexpr std::size_t min_count = 3;

  std::set<std::string_view> seen;
  FieldValues values;
  for (const Event& event : events.last(std::min(events.size(), max_events))) {
    if (event.json.size() < max_bytes && seen.insert(event.json).second)
      collect_fields(event.json, values);
  }

  std::set<std::string> names;
  for (const auto& [key, all] : values) {
    const bool is_flag = all[0] == "true" || all[0] == "false";
    if (!is_flag && all.size() >= min_count && std::ranges::count(all, all[0]) == std::ssize(all))
      names.emplace(key.substr(1, key.size() - 2));
  }
  return names;
}

std::string fields_of(std::string_view json, std::size_t room, const Focus& focus,
                      const std::set<std::string>& constants) {
  if (json.empty()) return {};
  const Json all = condensed(parse_or_null(json));
  if (std::string text = fields_text(all, room, focus); text.size() <= room) return text;

  const Json telling = without_dull_fields(all, constants, focus);
  std::string text;
  for (const std::size_t limit : {room, 100UL, 50UL, 25UL, 12UL}) {
    text = fields_text(telling, limit, focus) + (telling == all ? "" : " ...");
    if (text.size() <= room) break;
  }
  return text;
}

std::string text_of(std::string_view json, std::size_t limit, const Focus& focus) {
  const Json value = condensed(parse_or_null(json));
  std::string text = value_text(value, limit, focus);
  if (text.size() <= 2 * limit || !is_small_struct(value)) return text;
  return '{' + fields_of(json, 2 * limit, focus) + '}';
}

}  // namespace octet::trace
