#include "runtime/trace/fields.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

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

/// Quotes a map's key if it would be invisible or ambiguous otherwise.
std::string key_text(const std::string& key) {
  const auto is_blank = [](unsigned char c) { return c <= ' '; };
  return key.empty() || std::ranges::any_of(key, is_blank) ? Json(key).dump() : key;
}

std::string value_text(const Json& value, std::size_t limit, const Focus& focus);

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
    if (is_kept) kept.push_back(text);
    if (length <= limit || value.size() == 1) all.push_back(text);
  }

  if (all.size() == value.size()) return fmt::to_string(fmt::join(all, ", "));
  if (kept.empty() && value.is_object()) kept = all;
  if (kept.empty()) return count_of(value.size(), "item");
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
    if (!value.is_string() || text.size() - 1 <= std::max(limit, limit + 6)) return text;
    return text.substr(0, character_boundary(text, limit)) + "...\"";
  }

  if (value.size() == 1 && value.contains("#") && value.front().is_string()) return value.front();
  if (value.size() == 1 && value.contains("variant"))
    return value_text(value.front(), limit, focus);
  if (value.size() == 1 && value.contains("bytes")) {
    std::string digest = with_short_digests(value.dump(-1, ' ', /*ensure_ascii=*/true));
    if (!digest.starts_with('{')) return digest;
  }

  if (value.is_array()) return "[" + items_text(value, limit, focus) + "]";
  if (!is_small_struct(value)) return "{" + items_text(value, limit, focus) + "}";

  std::vector<std::string> fields;
  for (const auto& [name, field] : value.items()) {
    fields.push_back(key_text(name) + " " + value_text(field, limit, focus));
  }
  return fmt::format("{{{}}}", fmt::join(fields, ", "));
}

}  // namespace

std::string fields_of(std::string_view json, std::size_t room, const Focus& focus) {
  if (json.empty()) return {};
  const Json value = condensed(parse_or_null(json));

  std::string text;
  for (const std::size_t limit : {room, 100UL, 50UL, 25UL, 12UL}) {
    text.clear();
    if (!value.is_object() || value.contains("bytes")) text = value_text(value, limit, focus);
    for (const Json fields = text.empty() ? value : Json();
         const auto& [name, inner] : fields.items()) {
      text += fmt::format("{}{} {}", text.empty() ? "" : ", ", key_text(name),
                          value_text(inner, limit, focus));
    }
    if (text.size() <= room) break;
  }
  return text;
}

std::string text_of(std::string_view json, std::size_t limit, const Focus& focus) {
  return value_text(condensed(parse_or_null(json)), limit, focus);
}

}  // namespace octet::trace
