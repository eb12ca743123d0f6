#pragma once

#include <set>
#include <string>
#include <string_view>

#include "viewer/explain/run.h"

namespace octet::explain {

/// The function that a step runs. For a fault or a note, just its kind.
struct Handler {
  Kind kind = Kind::note;
  std::string_view name;

  auto operator<=>(const Handler&) const = default;
};

/// What a step does, without the values. It approximates the path that the handler has taken.
struct Behavior {
  Handler handler;
  std::set<std::string_view> alternatives;  // of the variants in its message, such as "Put"
  std::set<Handler> effects;                // the types that it sends, writes and outputs
  bool changes_state = false;
  bool is_duplicate = false;  // the network has delivered its message before

  /// Whether the step leaves no trace at its own node.
  bool is_idle() const;

  auto operator<=>(const Behavior&) const = default;
};

Behavior behavior_of(const Run& run, Number event);

}  // namespace octet::explain
