#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace octet::checker {

/// Radix tree of the values that operations read or compare against. A stored value matters only
/// while it is a prefix of a value that a later operation sees, since appends can merely extend it.
/// We represent such values by their *position* in the tree and collapse all others into `unseen`,
/// which makes states both small and few.
class ValueTrie {
 public:
  using Position = std::uint64_t;
  static constexpr Position empty = 0;
  static constexpr Position unseen = ~Position{0};

  /// Adds a value seen by an operation that returns at `returned`. Set `is_observed` if the
  /// operation proves that the value was stored. Add all values before calling other functions.
  /// O(length).
  void add(std::string_view value, std::size_t returned, bool is_observed);

  /// Returns the position after appending `text`, in time linear in its length.
  Position walk(Position from, std::string_view text) const;

  /// Returns `position`, or `unseen` if every operation that needs it returned before `now`.
  Position at(Position position, std::size_t now) const;

  /// Splits the observed values after each `end` character and visits the pieces, scanning shared
  /// prefixes once.
  template <class Visit>
  void for_each_observed_piece(char end, const Visit& visit) const;

 private:
  struct Node {
    std::string_view edge = {};  // label of the edge from the parent
    std::uint32_t parent = 0;
    std::size_t last_returned = 0;  // latest `returned` of any value in this subtree
    bool is_observed = false;       // some value in this subtree was observed
    std::vector<std::pair<char, std::uint32_t>> children = {};
  };

  std::uint32_t child(std::uint32_t node, char first) const;
  std::uint32_t split(std::uint32_t node, std::size_t at);
  std::uint32_t add_leaf(std::uint32_t node, std::string_view edge);

  std::vector<Node> nodes_{1};
};

template <class Visit>
void ValueTrie::for_each_observed_piece(char end, const Visit& visit) const {
  std::vector<std::pair<std::uint32_t, std::string>> todo = {{0, ""}};  // (node, unfinished piece)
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
