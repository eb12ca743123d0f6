#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Finds the parts of a node's state, and the differences between two of its states.
namespace octet::trace {

/// The two descriptions of a node that a trace has (Event::state and Event::members).
enum class Layer : std::uint8_t {
  /// Has paths such as "term", "values.x" or "log[3]". Lists are indexed from 1, except that a
  /// `log` starts at the value of a sibling field `first`, if present.
  view,
  /// Has paths as in C++, such as "followers_[4].next" or "log_.entries_[0]".
  members
};

struct Change {
  std::string field;   // a path
  std::string before;  // JSON; empty if the field was added
  std::string after;   // JSON; empty if the field was removed
};

/// Pass an empty string if the node hasn't reported a state yet.
std::vector<Change> changes(std::string_view before, std::string_view after,
                            Layer layer = Layer::view);

/// Returns the JSON at `path`, or "" if there is nothing. The empty path stands for everything.
std::string_view value_at(std::string_view state, std::string_view path, Layer layer);

/// Whether `path` is `outer` or leads into it.
bool is_within(std::string_view path, std::string_view outer);

/// Formats the field with its old and new values, as in "copied: 4, now 5".
std::string to_string(const Change& change);

}  // namespace octet::trace
