#include "tools/view/picture/picture.h"

#include <fmt/format.h>
#include <fmt/ostream.h>

#include <algorithm>
#include <cmath>
#include <numbers>

#include "runtime/codec/json.h"
#include "runtime/trace/text.h"
#include "runtime/untrusted_text.h"
#include "tools/view/outages.h"
#include "tools/view/picture/glyphs.h"
#include "tools/view/picture/label.h"
#include "tools/view/picture/layout.h"
#include "tools/view/picture/role_bands.h"
#include "tools/view/picture/typeset.h"

namespace octet::view {
namespace {

constexpr double margin = 20;
constexpr double title_size = 17;
constexpr double title_line = 34;
constexpr double verdict_size = 13;
constexpr double verdict_line = 18;
constexpr double bold_factor = 1.12;  // the width of bold text, relative to normal text
constexpr std::size_t max_verdict_lines = 8;
constexpr double max_width_in_words = 2000;  // the longest event in the description
constexpr double names_baseline = -12;       // above the lanes
constexpr double band_half_width = 12;
constexpr double gap_half_height = 10;

std::string title_of(const trace::Trace& trace) {
  return trace.title.empty() ? "a run" : printable(trace.title);
}

std::string verdict_of(const trace::Trace& trace) {
  return trace.violation.empty() ? "no property was violated" : printable(trace.violation);
}

std::string name_of(const Lane& lane) {
  if (lane.group != nullptr) return printable_line(lane.group->name);
  const auto [is_of_node, number] = lane.id;
  return is_of_node ? "node " + codec::id_text(number) : fmt::format("client {}", number);
}

/// "313 ms". Long times have more digits, because neighbours would look equal. page/words.js does
/// the same.
std::string axis_text(Duration at) {
  const auto count = static_cast<double>(at.count());
  if (count >= 1e9) return fmt::format("{:.4f} s", count / 1e9);
  if (count >= 1e6) return fmt::format("{:.4g} ms", count / 1e6);
  if (count >= 1e3) return fmt::format("{:.4g} \u00b5s", count / 1e3);
  return count == 0 ? "0" : fmt::format("{} ns", at.count());
}

/// The summary in words, for readers who cannot see the picture.
void write_description(std::ostream& out, const Layout& layout) {
  fmt::print(out, "<title>{}</title>\n<desc>{}", xml_escaped(title_of(layout.trace)),
             xml_escaped(verdict_of(layout.trace)));
  for (const Row& row : layout.rows) {
    if (row.gap > 0) fmt::print(out, "\n... {} left out ...", row.event.left_out);
    const trace::Event& event = layout.event(row.event.number);
    const std::string words = printable(trace::to_sentence(event));
    fmt::print(out, "\n{}  {}: {}", trace::time_text(event.at), trace::actor_of(event),
               xml_escaped(ellipsize(words, max_width_in_words, label_size)));
  }
  out << "</desc>\n";
}

void draw_head(std::ostream& out, const Layout& layout, const std::vector<std::string>& verdict) {
  const std::string title =
      ellipsize(title_of(layout.trace), layout.width - 2 * margin, title_size * bold_factor);
  fmt::print(out, "<text x='{}' y='{}' font-size='{}' font-weight='bold'>{}</text>\n", margin,
             title_line, title_size, xml_escaped(title));
  fmt::print(out, "<g font-size='{}' font-weight='600' fill='{}'>\n", verdict_size,
             colour(layout.trace.violation.empty() ? "green" : "red"));
  double y = title_line + 4;
  for (const std::string& line : verdict) {
    fmt::print(out, "<text class='verdict' x='{}' y='{}'>{}</text>\n", margin, y += verdict_line,
               xml_escaped(line));
  }
  out << "</g>\n";
}

void draw_lane(std::ostream& out, const Lane& lane, double height, bool is_rotated) {
  // A long name of the first lane begins beside the heading of the times.
  const double min = time_right + 8 + width_of(name_of(lane), label_size) / 2;
  const std::string position = is_rotated
                                   ? fmt::format("transform='translate({:.1f} {:.1f}) rotate(-50)'",
                                                 lane.x + 4, names_baseline)
                                   : fmt::format("x='{:.1f}' y='{:.1f}' text-anchor='middle'",
                                                 std::max(lane.x, min), names_baseline);
  if (lane.is_named) {
    fmt::print(out, "<text class='lane' {} font-weight='bold'>{}</text>\n", position,
               xml_escaped(name_of(lane)));
  }
  fmt::print(out, "<path d='M{:.1f} 0V{:.1f}' stroke='{}' stroke-width='1.5'/>\n", lane.x, height,
             colour("line"));
}

/// A band on the lane. It hides the line while a node is down.
void draw_outage(std::ostream& out, const Outage& outage, const Layout& layout) {
  const auto x = layout.x_of({true, outage.node.value});
  const double top = layout.height_of_cause(outage.from);
  const bool has_end = outage.to <= layout.trace.events.size();
  const double bottom = has_end ? layout.height_of_cause(outage.to) : layout.height;
  if (!x || top >= bottom) return;
  const bool is_member = group_of(layout.trace, outage.node) != nullptr;
  const double half_width = is_member ? member_spacing / 2 : band_half_width;
  const std::string area = fmt::format("rect x='{:.1f}' y='{:.1f}' width='{:.1f}' height='{:.1f}'",
                                       *x - half_width, top, 2 * half_width, bottom - top);
  if (outage.is_down) {
    fmt::print(out, "<{0} fill='{1}'/>\n<{0} class='down' fill='url(#hatching)'/>\n", area,
               colour("paper"));
  } else {
    fmt::print(out, "<{} class='paused' fill='{}' fill-opacity='0.35'/>\n", area, colour("yellow"));
  }
}

/// A strip with torn edges.
void draw_gap(std::ostream& out, const Row& row, double width) {
  std::string edges;
  for (const double y : {row.gap - gap_half_height, row.gap + gap_half_height}) {
    edges += fmt::format("M0 {:.1f}", y);
    for (int x = 0; x < width; x += 10) edges += "l5-3 5 3";
  }
  fmt::print(out, "<rect y='{:.1f}' width='{:.1f}' height='{:.1f}' fill='{}'/>\n",
             row.gap - gap_half_height, width, 2 * gap_half_height, colour("shade"));
  fmt::print(out, "<path d='{}' fill='none' stroke='{}' stroke-width='0.8'/>\n", edges,
             colour("line"));
  fmt::print(out, "<text class='gap' x='12' y='{:.1f}' fill='{}'>\u2026 {} left out</text>\n",
             row.gap + baseline_offset, colour("quiet"), row.event.left_out);
}

void draw_times(std::ostream& out, const Layout& layout) {
  const auto draw = [&](double y, std::string_view text) {
    fmt::print(out, "<text class='time' x='{:.1f}' y='{:.1f}'>{}</text>\n", time_right, y, text);
  };
  fmt::print(out, "<g text-anchor='end' fill='{}'>\n", colour("quiet"));
  draw(names_baseline, "time");
  std::string last;
  for (const Row& row : layout.rows) {
    const std::string time = axis_text(layout.event(row.event.number).at);
    if (time != last || row.gap > 0) draw(row.mark.y + baseline_offset, time);
    last = time;
  }
  out << "</g>\n";
}

/// An arrow from a lane to itself goes around on the left.
std::string path_of(Point from, Point to, bool is_self_loop) {
  if (!is_self_loop) return fmt::format("M{:.1f} {:.1f}L{:.1f} {:.1f}", from.x, from.y, to.x, to.y);
  return fmt::format("M{0:.1f} {1:.1f}C{2:.1f} {1:.1f} {2:.1f} {3:.1f} {4:.1f} {3:.1f}", from.x,
                     from.y, from.x - 24, to.y, to.x);
}

void draw_arrow(std::ostream& out, const Arrow& arrow, const Row* end) {
  const bool is_self_loop = arrow.tail.x == arrow.tip.x;
  const bool is_client_event = !arrow.from_lane.is_of_node || !arrow.to_lane.is_of_node;
  const bool arrives = arrow.end == Arrow::End::arrives;
  const bool is_lost = arrow.end == Arrow::End::lost;
  const std::string_view ink = colour(is_lost ? "red" : is_client_event ? "green" : "blue");
  const double direction =
      is_self_loop ? 0 : std::atan2(arrow.tip.y - arrow.tail.y, arrow.tip.x - arrow.tail.x);
  // Its head touches the edge of a mark, or the ring of a witness.
  const double edge = end != nullptr && end->event.is_witness ? 12 : 5;
  const Point to = arrives ? Point{arrow.tip.x - edge * std::cos(direction),
                                   arrow.tip.y - edge * std::sin(direction)}
                           : arrow.tip;
  constexpr const char* classes[] = {"arrow", "lost-message", "under-way"};
  fmt::print(out, "<path class='{}' d='{}' fill='none' stroke='{}' stroke-width='{}'{}/>\n",
             classes[static_cast<int>(arrow.end)], path_of(arrow.tail, to, is_self_loop), ink,
             is_client_event ? 1 : 1.3, arrives || is_lost ? "" : " stroke-dasharray='6 5'");
  if (arrives) {
    fmt::print(out,
               "<path d='{}' transform='translate({:.1f} {:.1f}) rotate({:.1f})' fill='{}'/>\n",
               is_client_event ? "M0 0-7 3-7-3Z" : "M0 0-10 4-10-4Z", to.x, to.y,
               direction * 180 / std::numbers::pi, ink);
  } else if (!is_lost) {
    fmt::print(out, "<circle cx='{:.1f}' cy='{:.1f}' r='4' fill='{}' stroke='{}'/>\n", to.x, to.y,
               colour("paper"), ink);
  }
}

void draw_marks(std::ostream& out, const Layout& layout) {
  // An event outside of the summary has a mark where its arrow begins or ends.
  for (const Arrow& arrow : layout.arrows) {
    for (const auto& [number, at] : {std::pair(arrow.from, arrow.tail), {arrow.to, arrow.tip}}) {
      if (number == 0 || layout.row_of(number) != nullptr) continue;
      out << glyph(layout.event(number), at.x, at.y) << '\n';
    }
  }
  for (const Row& row : layout.rows) {
    out << glyph(layout.event(row.event.number), row.mark.x, row.mark.y) << '\n';
    if (!row.event.is_witness) continue;
    fmt::print(out,
               "<circle class='witness' cx='{:.1f}' cy='{:.1f}' r='11' fill='none' stroke='{}' "
               "stroke-width='3'/>\n",
               row.mark.x, row.mark.y, colour("red"));
  }
}

void draw_labels(std::ostream& out, const Layout& layout) {
  // A white edge keeps labels readable where they cross a line.
  fmt::print(out, "<g paint-order='stroke' stroke='{}' stroke-width='4' stroke-linejoin='round'>\n",
             colour("paper"));
  for (const Row& row : layout.rows) {
    const trace::Event& event = layout.event(row.event.number);
    const bool is_member =
        !event.is_client_event() && group_of(layout.trace, event.node) != nullptr;
    const std::string member = is_member ? codec::id_text(event.node) + ": " : "";
    const Label label = label_beside(row, member + printable(label_of(event, row.lost)), layout);
    fmt::print(out, "<text class='label' x='{:.1f}' y='{:.1f}' fill='{}'{}>{}</text>\n", label.at.x,
               label.at.y, colour_of_label(event.kind), label.is_left ? " text-anchor='end'" : "",
               xml_escaped(label.text));
  }
  out << "</g>\n";
}

/// Draws lanes, arrows, marks and labels, each above the ones before.
void draw_summary(std::ostream& out, const Layout& layout, bool has_rotated_names) {
  for (const Lane& lane : layout.lanes) draw_lane(out, lane, layout.height, has_rotated_names);
  draw_role_bands(out, layout);
  for (const Outage& outage : outages(layout.trace)) draw_outage(out, outage, layout);
  for (const Row& row : layout.rows) {
    if (row.gap > 0) draw_gap(out, row, layout.width);
  }
  draw_times(out, layout);
  for (const Arrow& arrow : layout.arrows) draw_arrow(out, arrow, layout.row_of(arrow.to));
  draw_role_names(out, layout, layout.height + margin);
  draw_marks(out, layout);
  draw_labels(out, layout);
}

}  // namespace

void write_picture(std::ostream& out, const trace::Trace& trace) {
  const trace::Trace shown = folded(trace);
  const Layout layout = layout_of(shown);
  const double bottom_margin = layout.roles.empty() ? margin : 2 * margin;  // for the legend
  const std::vector<std::string> verdict =
      wrapped((trace.violation.empty() ? "" : "\u2715 ") + verdict_of(trace),
              layout.width - 2 * margin, verdict_size * bold_factor, max_verdict_lines);
  const bool has_rotated_names = std::ranges::any_of(layout.lanes, [&](const Lane& lane) {
    return width_of(name_of(lane), label_size) + 8 > layout.lane_spacing;
  });
  const double room_for_names = has_rotated_names ? 90 : 44;
  const double top =
      title_line + verdict_line * static_cast<double>(verdict.size()) + room_for_names;
  fmt::print(out,
             "<svg xmlns='http://www.w3.org/2000/svg' role='img' viewBox='0 0 {0:.0f} {1:.0f}' "
             "width='{0:.0f}' height='{1:.0f}' font-family='system-ui, sans-serif' "
             "font-size='{2}' fill='{3}'>\n",
             layout.width, top + layout.height + bottom_margin, label_size, colour("ink"));
  write_description(out, layout);
  fmt::print(out,
             "<defs><pattern id='hatching' width='6' height='6' patternUnits='userSpaceOnUse' "
             "patternTransform='rotate(45)'><path d='M0 0V6' stroke='{}'/></pattern></defs>\n",
             colour("faint"));
  // A white background, for dark pages.
  fmt::print(out, "<rect width='100%' height='100%' rx='10' fill='{}'/>\n", colour("paper"));
  draw_head(out, layout, verdict);
  fmt::print(out, "<g transform='translate(0 {:.0f})'>\n", top);
  draw_summary(out, layout, has_rotated_names);
  out << "</g>\n</svg>\n";
}

}  // namespace octet::view
