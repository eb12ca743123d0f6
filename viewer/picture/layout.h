#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <vector>

#include "viewer/groups.h"
#include "viewer/picture/summary.h"
#include "viewer/roles.h"

/// Computes the geometry of a space-time diagram: a row per event, a lane per node or client, and
/// the arrows between them. Lanes extend downward from y = 0, below any heading.
namespace octet::view {

struct Point {
  double x = 0;
  double y = 0;

  bool operator==(const Point&) const = default;
};

/// Identifies a lane. Clients come before nodes.
struct LaneId {
  bool is_of_node = false;
  std::uint32_t number = 0;

  auto operator<=>(const LaneId&) const = default;
};

inline LaneId lane_of(const trace::Event& event) {
  return {!event.is_client_event(), event.node.value};
}

struct Lane {
  LaneId id;
  double x = 0;
  const trace::Group* group = nullptr;  // members of a group are drawn close together
  bool is_named = true;                 // false for all but a group's first member
};

/// The distance between the lines of a group.
constexpr double member_spacing = 9;

/// Segment of a lane during which the node's role is constant.
struct RoleBand {
  RoleSpan span;
  Point top;
  double bottom = 0;
};

struct Row {
  SummaryEvent event;
  Point mark = {};
  double gap = 0;                      // y of the omission marker above this row, or 0
  const trace::Event* lost = nullptr;  // for a loss, the send event if available
};

/// Message, client call or result with at least one endpoint in the summary.
struct Arrow {
  enum class End { arrives, lost, in_flight };

  std::uint64_t from = 0;  // source event number, or 0 if not in the trace
  std::uint64_t to = 0;    // target event number, or 0 if still in flight
  LaneId from_lane;
  LaneId to_lane;
  End end = End::arrives;
  Point tail = {};
  Point tip = {};
};

struct Layout {
  const trace::Trace& trace;
  std::vector<Row> rows = {};
  std::vector<Lane> lanes = {};    // clients first, then nodes
  std::vector<Arrow> arrows = {};  // ordered by target event
  std::vector<RoleBand> roles = {};
  double width = 0;
  double height = 0;
  double lane_spacing = 0;
  bool is_narrow = false;

  const trace::Event& event(std::uint64_t number) const { return trace.events[number - 1]; }

  /// The row of an event; nullptr if the event is not in the summary.
  const Row* row_of(std::uint64_t number) const;

  /// Returns nullopt if this node or client has no lane.
  std::optional<double> x_of(LaneId lane) const;

  /// Returns the y for an arrow's source event: the event's row if shown, or else the gap
  /// containing it or a point just above the next row.
  double height_of_cause(std::uint64_t number) const;

  /// Returns the y for an arrow's target event: the event's row, or just below the previous row.
  double height_of_effect(std::uint64_t number) const;
};

/// The trace must outlive the layout.
Layout layout_of(const trace::Trace& trace);

/// Lays out just `events`, without room for inline labels, placing the `first` nodes leftmost.
Layout layout_of(const trace::Trace& trace, const std::vector<SummaryEvent>& events,
                 const std::vector<NodeId>& first);

}  // namespace octet::view
