#include "stage7-crdt-bft/apps/editor/characters.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <stdexcept>
#include <utility>

#include "runtime/text/utf8.h"

namespace octet::editor {

std::u32string code_points(std::string_view text) {
  std::u32string codes;
  while (!text.empty()) {
    const auto next = first_character(text);
    if (!next) throw std::runtime_error("the text is not UTF-8");
    codes += next->code;
    text.remove_prefix(next->bytes);
  }
  return codes;
}

std::string with_stamps(const Characters& characters) {
  std::u32string codes;
  for (const Character& character : characters) codes.append({character.code, character.stamp});
  return utf8(codes);
}

Characters read_characters(std::string_view text) {
  const std::u32string codes = code_points(text);
  Characters characters;
  for (std::size_t i = 0; i < codes.size(); i += 2) {
    if (is_stamp(codes[i]) || i + 1 == codes.size() || !is_stamp(codes[i + 1])) {
      throw std::runtime_error("Text has separated characters that were inserted together (7c.4)");
    }
    characters.push_back({codes[i], codes[i + 1]});
  }
  return characters;
}

std::vector<Edit> difference(const Characters& before, const Characters& after) {
  // Only the part between the common prefix and the common suffix can differ.
  auto [old, next] = std::ranges::mismatch(before, after);
  auto old_end = before.end();
  auto end = after.end();
  while (old_end != old && end != next && *std::prev(old_end) == *std::prev(end)) {
    --old_end;
    --end;
  }

  std::set<Stamp> ahead;  // ids of the characters in [next, end)
  std::for_each(next, end, [&](const Character& character) { ahead.insert(character.stamp); });

  std::vector<Edit> edits;
  while (old != old_end || next != end) {
    Edit edit{.at = static_cast<std::size_t>(next - after.begin())};
    for (; old != old_end && !ahead.contains(old->stamp); ++old) ++edit.erased;
    for (; next != end && (old == old_end || next->stamp != old->stamp); ++next) {
      edit.inserted.push_back(*next);
      ahead.erase(next->stamp);
    }
    if (edit.erased + edit.inserted.size() > 0) edits.push_back(std::move(edit));

    if (old == old_end) continue;
    ahead.erase(old->stamp);  // this character is in both texts, so we skip it
    ++old;
    ++next;
  }
  return edits;
}

std::size_t map_position(std::size_t position, const Characters& before, const Characters& after) {
  for (; position > 0; --position) {
    const auto left = std::ranges::find(after, before[position - 1].stamp, &Character::stamp);
    if (left != after.end()) return static_cast<std::size_t>(left - after.begin()) + 1;
  }
  return 0;
}

}  // namespace octet::editor
