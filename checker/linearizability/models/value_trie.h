#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace octet::checker {

/// A radix tree of all values that operations see. Each value of a store is a *position* in the
/// tree, as long as a later return shows this value, or a longer one that begins with it. All other
/// values are the single position `unseen`, because no later return can show what happens to them
/// before the next put. So the search remembers only a position for a value, however long it is,
/// and values that make no difference are equal.
class ValueTrie {
 public:
  using Position = std::uint64_t;
  static constexpr Position empty = 0;
  static constexpr Position unseen = ~Position{0};

  /// Adds the value that an operation sees. `returned` is the position of its return, and
  /// `is_observed` says whether it proves that the value was there. Add all values before calling
  /// other functions. O(length).
  void add(std::string_view value, std::size_t returned, bool is_observed);

  /// The position after appending `text`. O(length of the text).
  Position walk(Position from, std::string_view text) const;

  /// The same position, or `unseen` if all operations that see it have returned before `now`.
  Position at(Position position, std::size_t now) const;

  /// Splits every shown value after each `end` character, and calls `visit` with each of these
  /// pieces.
  template <class Visit>
  void for_each_observed_piece(char end, const Visit& visit) const;

 private:
  struct Node {
    std::string_view edge = {};  // the text from its parent to this node
    std::uint32_t parent = 0;
    std::size_t last_returned = 0;  // last return of an operation that sees this node or one below
    bool is_observed = false;       // whether one of these operations shows it
    std::vector<std::pair<char, std::uint32_t>> children = {};
  };

  std::uint32_t child(std::uint32_t node, char first) const;
  std::uint32_t split(std::uint32_t node, std::size_t at);
  std::uint32_t add_leaf(std::uint32_t node, std::string_view edge);

  std::vector<Node> nodes_{1};
};

template <class Visit>
void ValueTrie::for_each_observed_piece(char end, const Visit& visit) const {
  std::vector<std::pair<std::uint32_t, std::string>> todo = {{0, ""}};  // with what is left over
  while (!todo.empty()) {
    auto [node, text] = std::move(todo.back());
    todo.pop_back();
    if (!nodes_[node].is_observed) continue;
    text += nodes_[node].edge;
    std::size_t begin = 0;
    for (std::size_t at = 0; (at = text.find(end, begin)) != std::string::npos; begin = at + 1) {
      visit(std::string_view(text).substr(begin, at + 1 - begin));
    }
    text.erase(0, begin);
    for (const auto& [first, below] : nodes_[node].children) todo.emplace_back(below, text);
  }
}

}  // namespace octet::checker
