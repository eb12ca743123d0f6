#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string_view>
#include <vector>

#include "runtime/trace/changes.h"
#include "runtime/trace/event.h"

namespace octet::explain {

/// The 1-based number of an event, or 0 for none. A *step* is an event in which a handler runs.
using Number = std::uint64_t;
using Numbers = std::vector<Number>;

/// The successive views, or members, of every node. All states refer to the events, and are "" if
/// the trace doesn't have them.
class States {
 public:
  States(std::span<const trace::Event> events, trace::Layer layer);

  trace::Layer layer() const { return layer_; }

  /// Returns the last state that the node has had up to this event, even if it has crashed since.
  std::string_view after(NodeId node, Number event) const;

  /// Returns nothing unless we know the states on both sides of the step.
  std::vector<trace::Change> changes_in(NodeId node, Number step) const;
  bool is_changed_by(NodeId node, Number step) const;

  /// Returns the last step before `end` that changed the value at `path`, or else the node's first
  /// start if the value has been there since. Returns 0 if neither is known.
  Number last_change(NodeId node, std::string_view path, Number end) const;

  /// Returns the last step before `end` in which the state gained or lost this JSON value.
  Number last_move(NodeId node, std::string_view value, Number end) const;

 private:
  struct Version {
    Number step;
    std::string_view json;
    bool is_initial;
  };

  std::span<const Version> versions_before(NodeId node, Number end) const;

  trace::Layer layer_;
  std::map<NodeId, std::vector<Version>> versions_;
};

}  // namespace octet::explain
