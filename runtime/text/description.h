#pragma once

#include <concepts>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "runtime/node.h"

namespace octet {

/// What a message is about, in order of appearance and without repetitions. The explanation of a
/// failed run starts from here.
struct Mentions {
  static constexpr std::size_t max_count = 16;  // per list; add() drops the rest

  /// A part of a node's View, by its path (runtime/trace/changes.h).
  struct ViewField {
    NodeId node;
    std::string path;

    bool operator==(const ViewField&) const = default;
  };

  /// The messages that a check has counted, by their ends and the time at which they were sent.
  struct Traffic {
    std::optional<NodeId> from = {};
    std::optional<NodeId> to = {};
    Duration since = {};

    bool operator==(const Traffic&) const = default;
  };

  std::vector<NodeId> nodes = {};
  std::vector<std::string> values = {};  // without their quotation marks
  std::vector<ViewField> fields = {};
  std::vector<Traffic> traffic = {};
  std::vector<NodeId> sizes = {};  // nodes whose state a check has measured

  void add(const Mentions& more);
  bool operator==(const Mentions&) const = default;
};

template <class Text>
concept Appendable = requires(std::string text, const Text& more) { text += more; };

/// Human-readable message annotated with the nodes and values it mentions, so that tools don't have
/// to parse the text. The annotations are preserved by describe() (describe.h), `+` and `+=`, but
/// lost when copying to a plain string.
struct Description : std::string {
  Description() = default;
  Description(const char* text) : std::string(text) {}
  Description(std::string text, Mentions about = {})
      : std::string(std::move(text)), mentions(std::move(about)) {}

  template <Appendable Text>
  Description& operator+=(const Text& more) {
    std::string::operator+=(more);
    if constexpr (std::same_as<Text, Description>) mentions.add(more.mentions);
    return *this;
  }

  template <class Left, class Right>
    requires(std::same_as<std::decay_t<Left>, Description> && Appendable<Right>) ||
            (std::same_as<std::decay_t<Right>, Description> && Appendable<Left>)
  friend Description operator+(Left&& left, Right&& right) {
    Description both;
    both += left;
    both += right;
    return both;
  }

  /// Prevents GoogleTest from printing a Description as a container of characters.
  friend void PrintTo(const Description& description, std::ostream* out);

  Mentions mentions;
};

/// Formats a node id the way traces do, and records the mention.
Description mention(NodeId node);

/// Puts a value in quotation marks, and records the mention.
Description quote(std::string_view value);

/// Wraps text containing JSON, recording every JSON string except field names as a mention.
Description describe_json(std::string json);

}  // namespace octet
