#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "stage7-crdt-bft/apps/editor/document.h"

namespace octet::editor {
namespace {

constexpr std::size_t max_quoted = 40;

std::set<Stamp> stamps_of(const Characters& characters) {
  std::set<Stamp> stamps;
  for (const Character& character : characters) stamps.insert(character.stamp);
  return stamps;
}

std::string quoted(Characters::const_iterator begin, Characters::const_iterator end) {
  std::u32string codes;
  for (; begin != end && codes.size() < max_quoted; ++begin) codes += begin->code;
  return "“" + utf8(codes) + (begin == end ? "”" : "…”");
}

}  // namespace

std::string describe_order(const MergeTexts& merge) {
  const std::set<Stamp> ours = stamps_of(merge.ours);
  const std::set<Stamp> theirs = stamps_of(merge.theirs);

  // Returns 1 for a character that only we had, -1 for one that only they had, and otherwise 0.
  const auto side = [&](const Character& character) {
    const int is_ours = ours.contains(character.stamp) ? 1 : 0;
    return is_ours - (theirs.contains(character.stamp) ? 1 : 0);
  };

  const Characters& text = merge.merged;
  const auto meet = [&](const Character& a, const Character& b) { return side(a) * side(b) < 0; };
  const auto last = std::ranges::adjacent_find(text, meet);
  if (last == text.end()) {
    return "Both sides edited different places, and all replicas keep both edits.";
  }

  // Extend the two neighbors to the whole runs that each side wrote: [first, second) and
  // [second, end).
  const auto second = std::next(last);
  auto first = last;
  while (first != text.begin() && side(*std::prev(first)) == side(*last)) --first;
  const auto is_second = [&](const Character& character) {
    return side(character) == side(*second);
  };
  const auto end = std::find_if_not(second, text.end(), is_second);

  return fmt::format(
      "{0} wrote {1} and {2} wrote {3} at the same place. All replicas put {0}'s text first, "
      "because they all break the tie by comparing the characters' ids.",
      authors[author_of(last->stamp)], quoted(first, second), authors[author_of(second->stamp)],
      quoted(second, end));
}

}  // namespace octet::editor
