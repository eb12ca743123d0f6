#pragma once

#include <concepts>
#include <iosfwd>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "runtime/node.h"

namespace octet {

/// The nodes and values that a text is about, each once, in the order of the text.
struct Mentions {
  static constexpr std::size_t max_count = 16;  // of each list; add() drops the rest

  std::vector<NodeId> nodes = {};
  std::vector<std::string> values = {};  // without their quotation marks

  void add(const Mentions& more);
  bool operator==(const Mentions&) const = default;
};

/// A text for people that knows its nodes and values, so that no program has to parse it. They
/// survive describe() (describe.h), `+` and `+=`. A copy into a plain string has only the text.
struct Description : std::string {
  Description() = default;
  Description(const char* text) : std::string(text) {}
  Description(std::string text, Mentions about = {})
      : std::string(std::move(text)), mentions(std::move(about)) {}

  template <class Text>
  Description& operator+=(const Text& more) {
    std::string::operator+=(more);
    if constexpr (std::same_as<Text, Description>) mentions.add(more.mentions);
    return *this;
  }

  template <class Left, class Right>
    requires std::same_as<std::decay_t<Left>, Description> ||
             std::same_as<std::decay_t<Right>, Description>
  friend Description operator+(Left&& left, Right&& right) {
    Description both;
    both += left;
    both += right;
    return both;
  }

  /// A stream carries only text, so the thread keeps the rest for take_streamed_mentions().
  friend std::ostream& operator<<(std::ostream& out, const Description& description);
  /// For GoogleTest, which would list the characters.
  friend void PrintTo(const Description& description, std::ostream* out);

  Mentions mentions;
};

/// The id of a node, as traces show it.
Description mention(NodeId node);

/// A value in quotation marks.
Description quote(std::string_view value);

/// A text with JSON in it. Its strings are the values, except for the names of fields.
Description describe_json(std::string json);

/// The mentions of all descriptions that this thread has streamed since the last call.
Mentions take_streamed_mentions();

}  // namespace octet
