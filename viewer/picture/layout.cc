#include "viewer/picture/layout.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "viewer/picture/typeset.h"

namespace octet::view {
namespace {

using trace::Event;
using Kind = Event::Kind;

constexpr double summary_row_height = 32;
constexpr double narrow_row_height = 42;  // for two lines of text
constexpr double narrow_lane_spacing = 76;
constexpr double tag_height = 14;
constexpr double row_offset = 9;  // vertical distance from a row to an adjacent hidden event
// Distance by which the arrow of a message dropped on arrival stops short of the receiver's lane.
constexpr double lane_gap = 14;
constexpr double notes_x = 100;
constexpr double first_lane = 140;
constexpr double max_lane_spacing = 240;
constexpr double max_width = 1000;
constexpr double min_width = 560;
constexpr double right_margin = 330;      // for labels on the right of the last lane
constexpr double min_right_margin = 215;  // that margin shrinks to this if there are many lanes
constexpr double left_margin = 290;       // for labels on the left, if there are few lanes

/// The row of this event, or the next one.
auto row_at_or_after(auto& rows, std::uint64_t number) {
  return std::ranges::lower_bound(rows, number, {},
                                  [](const Row& row) { return row.event.number; });
}

/// Leaves room for a label below each row or gap in which a role changes.
void add_rows(Layout& layout, const std::vector<SummaryEvent>& events,
              const std::vector<RoleSpan>& roles, double row_height) {
  auto next = roles.begin();
  const auto pass_roles = [&](std::uint64_t up_to) {
    if (next != roles.end() && next->from <= up_to) layout.height += tag_height;
    while (next != roles.end() && next->from <= up_to) ++next;
  };
  for (const SummaryEvent& event : events) {
    Row& row = layout.rows.emplace_back(Row{.event = event});
    if (event.left_out > 0) row.gap = layout.height += row_height;
    pass_roles(event.number - 1);
    row.mark.y = layout.height += row_height;
    pass_roles(event.number);
  }
  layout.height += row_height;
}

/// Returns the event at which a message's arrow starts. If the send itself is hidden, we use its
/// handler, provided that the handler is shown and sent the message immediately.
std::uint64_t start_of_message(const Layout& layout, std::uint64_t sent) {
  if (sent == 0 || layout.row_of(sent) != nullptr) return sent;
  const Event& send = layout.event(sent);
  if (send.cause >= sent || layout.row_of(send.cause) == nullptr) return sent;
  const Event& handler = layout.event(send.cause);
  return handler.at == send.at && lane_of(handler) == lane_of(send) ? send.cause : sent;
}

/// Adds a message's arrow. Event `ended` is either a delivery, which is recorded at the receiver,
/// or a loss, which is recorded at the sender.
void add_message(Layout& layout, std::uint64_t sent, std::uint64_t ended) {
  const Event& event = layout.event(ended);
  const std::uint64_t from = start_of_message(layout, sent);
  const LaneId peer = {true, event.peer.value};
  if (event.kind == Kind::lose) {
    layout.arrows.push_back({from, ended, lane_of(event), peer, Arrow::End::lost});
    if (sent > 0) row_at_or_after(layout.rows, ended)->lost = &layout.event(sent);
  } else if (sent > 0 || group_of(layout.trace, event.peer) == nullptr) {
    layout.arrows.push_back({from, ended, peer, lane_of(event)});
  }
}

/// Adds an arrow from a client's call to the input, or from a node's output to the result.
void add_call_or_result(Layout& layout, std::uint64_t number) {
  const Event& event = layout.event(number);
  if (event.cause == 0 || event.cause >= number) return;
  const Event& cause = layout.event(event.cause);
  if (event.is_client_event() == cause.is_client_event()) return;
  if (layout.row_of(number) == nullptr && layout.row_of(event.cause) == nullptr) return;
  layout.arrows.push_back({event.cause, number, lane_of(cause), lane_of(event)});
}

bool ends_message(const Event& event) {
  return event.kind == Kind::deliver || event.kind == Kind::undecodable || event.kind == Kind::lose;
}

void add_arrows(Layout& layout) {
  // The last send of each message with a row, or 0. A long run has far more without one.
  std::map<std::uint64_t, std::uint64_t> sent;
  for (const Row& row : layout.rows) sent[layout.event(row.event.number).id] = 0;

  std::map<std::uint64_t, std::uint64_t> in_flight;  // undelivered sends in the summary
  for (std::uint64_t number = 1; number <= layout.trace.events.size(); ++number) {
    const Event& event = layout.event(number);
    if (const auto message = sent.find(event.id); message != sent.end()) {
      const bool is_shown = layout.row_of(number) != nullptr;
      if (event.kind == Kind::send && event.id > 0) {
        message->second = number;
        if (is_shown) in_flight[event.id] = number;
      }
      if (ends_message(event)) {
        if (is_shown) add_message(layout, message->second, number);
        in_flight.erase(event.id);
      }
    }
    add_call_or_result(layout, number);
  }

  for (const auto& [id, number] : in_flight) {
    const Event& send = layout.event(number);
    layout.arrows.push_back(
        {number, 0, lane_of(send), {true, send.peer.value}, Arrow::End::in_flight});
  }
}

/// Nodes and clients that the trace does not list come last.
void add_lanes(Layout& layout, const std::vector<NodeId>& first) {
  std::set<LaneId> used;
  for (const Row& row : layout.rows) used.insert(lane_of(layout.event(row.event.number)));
  for (const Arrow& arrow : layout.arrows) used.insert({arrow.from_lane, arrow.to_lane});
  used.erase({true, 0});  // events without a node

  const auto take = [&](LaneId lane) {
    if (used.erase(lane) > 0) layout.lanes.push_back({lane});
  };
  for (const trace::ClientId client : layout.trace.clients) take({false, client.value});
  for (const NodeId node : first) {
    used.insert({true, node.value});
    take({true, node.value});
  }

  // If any member of a group takes part, all of its members get a lane.
  for (const trace::Group& group : layout.trace.groups) {
    std::size_t count = 0;
    for (const NodeId node : group.nodes) count += used.erase({true, node.value});
    if (count == 0) continue;
    for (const NodeId node : group.nodes) {
      layout.lanes.push_back(
          {.id = {true, node.value}, .group = &group, .is_named = node == group.nodes.front()});
    }
  }

  for (const NodeId node : layout.trace.nodes) take({true, node.value});
  for (const LaneId lane : used) layout.lanes.push_back({lane});
}

void place_lanes(Layout& layout) {
  const auto count = std::ranges::count_if(layout.lanes, &Lane::is_named);
  const double gaps = std::max<double>(1, static_cast<double>(count) - 1);
  const double between =
      std::min(max_lane_spacing, (max_width - first_lane - min_right_margin) / gaps);
  const double needed = first_lane + between * gaps + right_margin;
  const double spare = std::clamp(max_width - needed, 0.0, left_margin);

  double x = first_lane + (count > 1 ? spare : 0);
  double previous = 0;
  for (Lane& lane : layout.lanes) {
    previous = lane.x = lane.is_named ? x : previous + member_spacing;
    if (lane.is_named) x += between;
  }

  layout.lane_spacing = between;
  layout.width = std::clamp(x - between + right_margin, min_width, max_width);
}

/// Omits the time column for model checker traces, whose times are artificial.
void place_lanes_narrowly(Layout& layout) {
  layout.lane_spacing = narrow_lane_spacing;
  layout.width = layout.trace.world == "search" ? 16 : time_right;
  for (Lane& lane : layout.lanes) {
    lane.x = layout.width + narrow_lane_spacing / 2;
    layout.width += narrow_lane_spacing;
  }
}

void place_marks(Layout& layout) {
  for (Row& row : layout.rows) {
    row.mark.x = layout.x_of(lane_of(layout.event(row.event.number))).value_or(notes_x);
  }
}

/// Arrows stop halfway for messages lost on sending, and just short of the receiver for messages
/// dropped on arrival.
Point tip_of(const Layout& layout, const Arrow& arrow) {
  const Point tail = arrow.tail;
  const double x = layout.x_of(arrow.to_lane).value_or(tail.x + layout.lane_spacing);
  const double side = x < tail.x ? -1 : 1;
  // Stop before crossing the neighboring lane.
  const double half_way = tail.x + side * std::min(std::abs(x - tail.x), layout.lane_spacing) / 2;

  if (arrow.end == Arrow::End::in_flight) return {half_way, tail.y + row_offset};
  const double y = layout.height_of_effect(arrow.to);
  if (arrow.end == Arrow::End::arrives) return {x, y};
  const bool is_at_once =
      arrow.from > 0 && layout.event(arrow.from).at == layout.event(arrow.to).at;
  return {is_at_once ? half_way : x - side * lane_gap, y};
}

void place_arrows(Layout& layout) {
  for (Arrow& arrow : layout.arrows) {
    arrow.tail = {layout.x_of(arrow.from_lane).value_or(notes_x),
                  arrow.from > 0 ? layout.height_of_cause(arrow.from)
                                 : layout.height_of_effect(arrow.to) - row_offset};
    arrow.tip = tip_of(layout, arrow);
    if (arrow.end == Arrow::End::lost) row_at_or_after(layout.rows, arrow.to)->mark = arrow.tip;
  }
}

/// Skips any role that starts and finishes within a stretch of omitted events.
void add_roles(Layout& layout, const std::vector<RoleSpan>& roles) {
  for (const RoleSpan& span : roles) {
    const auto x = layout.x_of({true, span.node.value});
    const double top = layout.height_of_cause(span.from);
    const bool has_end = span.to <= layout.trace.events.size();
    const double bottom = has_end ? layout.height_of_cause(span.to) : layout.height;
    if (x && top < bottom) layout.roles.push_back({span, {*x, top}, bottom});
  }
}

}  // namespace

const Row* Layout::row_of(std::uint64_t number) const {
  const auto row = row_at_or_after(rows, number);
  return row == rows.end() || row->event.number != number ? nullptr : &*row;
}

std::optional<double> Layout::x_of(LaneId lane) const {
  const auto found = std::ranges::find(lanes, lane, &Lane::id);
  return found == lanes.end() ? std::nullopt : std::optional(found->x);
}

double Layout::height_of_cause(std::uint64_t number) const {
  const auto row = row_at_or_after(rows, number);
  if (row == rows.end()) return height - row_offset;
  if (row->event.number == number) return row->mark.y;
  return row->gap > 0 ? row->gap : row->mark.y - row_offset;
}

double Layout::height_of_effect(std::uint64_t number) const {
  if (const Row* const row = row_of(number)) return row->mark.y;
  const auto next = row_at_or_after(rows, number);
  return next == rows.begin() ? 0 : std::prev(next)->mark.y + row_offset;
}

Layout layout_of(const trace::Trace& trace) {
  Layout layout{trace};
  const std::vector<RoleSpan> roles = role_spans(trace);
  add_rows(layout, summary_events(trace), roles, summary_row_height);
  add_arrows(layout);
  add_lanes(layout, {});
  place_lanes(layout);
  place_marks(layout);
  place_arrows(layout);
  add_roles(layout, roles);
  return layout;
}

Layout layout_of(const trace::Trace& trace, const std::vector<SummaryEvent>& events,
                 const std::vector<NodeId>& first) {
  Layout layout{.trace = trace, .is_narrow = true};
  add_rows(layout, events, {}, narrow_row_height);
  add_arrows(layout);

  // Drop arrows to or from clients that have no selected event, so that they don't need a lane.
  const auto is_absent = [&](LaneId lane) {
    return !lane.is_of_node && std::ranges::none_of(events, [&](const auto& event) {
      return lane_of(layout.event(event.number)) == lane;
    });
  };
  std::erase_if(layout.arrows, [&](const Arrow& arrow) {
    return is_absent(arrow.from_lane) || is_absent(arrow.to_lane);
  });

  add_lanes(layout, first);
  place_lanes_narrowly(layout);
  place_marks(layout);
  place_arrows(layout);
  add_roles(layout, role_spans(trace));

  // Between two rows, we have room for just the last role change.
  std::erase_if(layout.roles,
                [](const RoleBand& band) { return band.bottom - band.top.y <= row_offset; });
  return layout;
}

}  // namespace octet::view
