#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/trace/changes.h"
#include "runtime/trace/fields.h"

/// Words a node's state and its changes, as phrases of which a small screen shows only some.
namespace octet::explain {

/// Lower values are kept first.
enum class Priority { asked_for, seen_by_check, action, variable, container, routine, time };

struct Phrase {
  Priority priority;
  std::string text;
  bool is_action = false;  // as opposed to a part of the state
};

/// Joins as many phrases as fit in `room` characters, and at least one, in their given order.
std::string fit(const std::vector<Phrase>& phrases, std::size_t room);

/// What the priority of a part of the state depends on.
struct Interest {
  std::vector<std::string> paths = {};  // the parts that have led us here
  trace::Focus focus = {};
  std::vector<trace::Change> view_changes = {};
  std::set<std::string> routine = {};  // the shapes of the paths that most steps change
  std::size_t limit = 0;               // for the length of each value
};

/// Removes the keys and indexes from a path, as in "followers_[].next".
std::string shape_of(std::string_view path);

/// Returns phrases such as "followers_[4].next 2 -> 1" or "log_ gains 5 items ([23] to [27])".
std::vector<Phrase> change_phrases(const std::vector<trace::Change>& changes,
                                   const Interest& interest);

/// Returns the values and containers in a state, after descending into any helper classes.
std::vector<trace::Change> variables_in(std::string_view state, trace::Layer layer);

/// Returns phrases such as "commit_index_ 22".
std::vector<Phrase> state_phrases(std::string_view state, trace::Layer layer,
                                  const Interest& interest);

}  // namespace octet::explain
