#include "tools/instructor/class/roster/identity.h"

#include <fmt/format.h>

#include <algorithm>

#include "runtime/text/untrusted_text.h"
#include "runtime/text/utf8.h"

namespace octet::classroom {
namespace {

std::string for_file_name(const std::string& text, std::size_t max_bytes) {
  std::string safe = printable_line(text);
  std::ranges::replace(safe, '/', '-');
  return safe.substr(0, character_boundary(safe, max_bytes));
}

}  // namespace

std::string Identity::label() const {
  // A label and an extension have to fit into 255 bytes, and a long name must not cut off the ID.
  constexpr std::size_t max_part = 100;
  if (!has_id()) return for_file_name(name, 2 * max_part);

  std::string id;
  for (const std::string* const each : {&login, &email, &sis_id, &canvas_id}) {
    if (id.empty()) id = for_file_name(*each, max_part);
  }
  if (name.empty() || name == id) return id;
  return fmt::format("{} ({})", for_file_name(name, max_part), id);
}

Identity identity_in(const std::string& text) {
  const std::string id = parenthesized_end(text);
  if (id.empty()) return {text};
  const std::string name = text.substr(0, text.rfind(" ("));
  if (id.contains('@')) return {.name = name, .email = id};

  // Canvas writes names without spaces or capitals, so the 2 in "Wei Chen (2)" is not its ID.
  constexpr std::size_t digits_of_any_id = 5;
  const bool is_number = id.find_first_not_of("0123456789") == std::string::npos;
  const bool is_plain = name.find_first_of(" ABCDEFGHIJKLMNOPQRSTUVWXYZ") == std::string::npos;
  if (is_number && (is_plain || id.size() >= digits_of_any_id))
    return {.name = name, .canvas_id = id};
  return {text};
}

std::string parenthesized_end(const std::string& text) {
  const std::size_t open = text.rfind(" (");
  if (open == std::string::npos || !text.ends_with(')')) return {};
  return text.substr(open + 2, text.size() - open - 3);
}

std::string first_name_first(const std::string& name) {
  const std::size_t comma = name.find(", ");
  if (comma == std::string::npos) return name;
  return name.substr(comma + 2) + " " + name.substr(0, comma);
}

}  // namespace octet::classroom
