#include "viewer/picture/drawing.h"

#include <fmt/format.h>
#include <fmt/ostream.h>

#include <algorithm>
#include <cmath>
#include <numbers>
#include <set>

#include "runtime/text/untrusted_text.h"
#include "viewer/outages.h"
#include "viewer/picture/glyphs.h"
#include "viewer/picture/typeset.h"

namespace octet::view {
namespace {

constexpr double band_half_width = 12;

/// Formats a time such as "313 ms", matching page/words.js. Times above a second use more digits so
/// that neighboring events remain distinguishable.
std::string axis_text(Duration at) {
  const auto count = static_cast<double>(at.count());
  if (count >= 1e9) return fmt::format("{:.4f} s", count / 1e9);
  if (count >= 1e6) return fmt::format("{:.4g} ms", count / 1e6);
  if (count >= 1e3) return fmt::format("{:.4g} \u00b5s", count / 1e3);
  return count == 0 ? "0" : fmt::format("{} ns", at.count());
}

/// For a crashed node, the band is opaque in order to hide the lane's line.
void draw_outage(std::ostream& out, bool is_down, Point corner, Point size) {
  const std::string area = fmt::format("rect x='{:.1f}' y='{:.1f}' width='{:.1f}' height='{:.1f}'",
                                       corner.x, corner.y, size.x, size.y);
  if (is_down) {
    fmt::print(out, "<{0} fill='{1}'/>\n<{0} class='down' fill='url(#hatching)'/>\n", area,
               color("paper"));
  } else {
    fmt::print(out, "<{} class='paused' fill='{}' fill-opacity='0.35'/>\n", area, color("yellow"));
  }
}

struct OutageBand {
  bool is_down = false;
  Point corner;
  Point size;
};

std::vector<OutageBand> outage_bands(const Layout& layout) {
  std::vector<OutageBand> bands;
  for (const Outage& outage : outages(layout.trace)) {
    const auto x = layout.x_of({true, outage.node.value});
    const double top = layout.height_of_cause(outage.from);
    const bool has_end = outage.to <= layout.trace.events.size();
    const double bottom = has_end ? layout.height_of_cause(outage.to) : layout.height;
    if (!x || top >= bottom) continue;
    const bool is_member = group_of(layout.trace, outage.node) != nullptr;
    const double half_width = is_member ? member_spacing / 2 : band_half_width;
    bands.push_back({outage.is_down, {*x - half_width, top}, {2 * half_width, bottom - top}});
  }
  return bands;
}

/// Self-loops curve around to the left of the lane.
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

  const std::string_view ink = color(is_lost ? "red" : is_client_event ? "green" : "blue");
  const double direction =
      is_self_loop ? 0 : std::atan2(arrow.tip.y - arrow.tail.y, arrow.tip.x - arrow.tail.x);
  // Stop the arrowhead at the edge of the mark, or at a witness's ring.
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
               color("paper"), ink);
  }
}

constexpr double tag_size = 10;

void draw_band(std::ostream& out, const std::string& role, Point top, double bottom) {
  const std::string_view name = color_of_role(role);
  fmt::print(out, "<path d='M{:.1f} {:.1f}V{:.1f}' stroke='{}' stroke-width='{}' opacity='0.6'/>\n",
             top.x, top.y, bottom, color(name), name == "line" ? 3 : 7);
}

/// Draws the role's label on the lane, between two rows.
void draw_tag(std::ostream& out, const RoleBand& band, const Layout& layout) {
  const std::string_view name = color_of_role(band.span.role);
  const bool is_crowded = layout.is_narrow || group_of(layout.trace, band.span.node) != nullptr;
  const std::string words = layout.is_narrow ? band.span.term : band.span.text();
  if ((name == "line" && is_crowded) || words.empty()) return;

  const std::string text = ellipsize(words, layout.lane_spacing - 10, tag_size);
  const double width = width_of(text, tag_size) + 8;
  fmt::print(out, "<rect x='{:.1f}' y='{:.1f}' width='{:.1f}' height='13' rx='4' fill='{}'/>\n",
             band.top.x - width / 2, band.top.y + 17, width,
             color(name == "line" ? "faint" : name));
  fmt::print(out,
             "<text class='role' x='{:.1f}' y='{:.1f}' text-anchor='middle' font-size='{}' "
             "fill='{}'>{}</text>\n",
             band.top.x, band.top.y + 27, tag_size, color("paper"), xml_escaped(text));
}

}  // namespace

void begin_svg(std::ostream& out, Point size, std::string_view title,
               std::string_view description) {
  fmt::print(out,
             "<svg xmlns='http://www.w3.org/2000/svg' role='img' viewBox='0 0 {0:.0f} {1:.0f}' "
             "width='{0:.0f}' height='{1:.0f}' font-family='system-ui, sans-serif' "
             "font-size='{2}' fill='{3}'>\n",
             size.x, size.y, label_size, color("ink"));
  fmt::print(out, "<title>{}</title>\n<desc>{}</desc>\n", xml_escaped(title),
             xml_escaped(description));

  fmt::print(out,
             "<defs><pattern id='hatching' width='6' height='6' patternUnits='userSpaceOnUse' "
             "patternTransform='rotate(45)'><path d='M0 0V6' stroke='{}'/></pattern></defs>\n",
             color("faint"));
  fmt::print(out, "<rect width='100%' height='100%' rx='10' fill='{}'/>\n", color("paper"));
}

void draw_lanes(std::ostream& out, const Layout& layout) {
  for (const Lane& lane : layout.lanes) {
    fmt::print(out, "<path d='M{:.1f} 0V{:.1f}' stroke='{}' stroke-width='1.5'/>\n", lane.x,
               layout.height, color("line"));
  }
  for (const RoleBand& band : layout.roles) {
    if (!band.span.role.empty()) draw_band(out, band.span.role, band.top, band.bottom);
  }
  for (const OutageBand& band : outage_bands(layout)) {
    draw_outage(out, band.is_down, band.corner, band.size);
  }
}

void draw_outage_legend(std::ostream& out, const Layout& layout, Point left) {
  const std::vector<OutageBand> bands = outage_bands(layout);
  for (const bool is_down : {true, false}) {
    if (!std::ranges::contains(bands, is_down, &OutageBand::is_down)) continue;
    draw_outage(out, is_down, {left.x, left.y - 11}, {14, 14});
    fmt::print(out, "<text x='{:.0f}' y='{:.0f}'>{}</text>\n", left.x + 19, left.y,
               is_down ? "down" : "paused");
    left.x += 64;
  }
}

void draw_times(std::ostream& out, const Layout& layout) {
  const auto draw = [&](double y, std::string_view text) {
    fmt::print(out, "<text class='time' x='{:.1f}' y='{:.1f}'>{}</text>\n", time_right, y, text);
  };

  fmt::print(out, "<g text-anchor='end' fill='{}'>\n", color("quiet"));
  draw(names_baseline, "time");

  std::string last;
  for (const Row& row : layout.rows) {
    const std::string time = axis_text(layout.event(row.event.number).at);
    if (time != last || row.gap > 0) draw(row.mark.y + baseline_offset, time);
    last = time;
  }
  out << "</g>\n";
}

void draw_arrows(std::ostream& out, const Layout& layout) {
  for (const Arrow& arrow : layout.arrows) draw_arrow(out, arrow, layout.row_of(arrow.to));
}

void draw_marks(std::ostream& out, const Layout& layout) {
  // Mark arrow endpoints even if their events aren't in the summary.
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
               row.mark.x, row.mark.y, color("red"));
  }
}

void draw_role_names(std::ostream& out, const Layout& layout, double legend_y) {
  std::set<std::string> explained = {""};
  double x = time_right;
  for (const RoleBand& band : layout.roles) {
    draw_tag(out, band, layout);
    const std::string& role = band.span.role;
    if (!explained.insert(role).second) continue;
    draw_band(out, role, {x, legend_y - 11}, legend_y + 3);
    fmt::print(out, "<text class='legend' x='{:.1f}' y='{:.1f}'>{}</text>\n", x + 9, legend_y,
               xml_escaped(role));
    x += width_of(role, label_size) + 30;
  }
}

}  // namespace octet::view
