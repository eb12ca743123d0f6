#include "viewer/picture/picture.h"

#include <fmt/format.h>
#include <fmt/ostream.h>

#include <algorithm>

#include "runtime/codec/json.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/trace/text.h"
#include "viewer/picture/drawing.h"
#include "viewer/picture/glyphs.h"
#include "viewer/picture/label.h"
#include "viewer/picture/layout.h"
#include "viewer/picture/typeset.h"

namespace octet::view {
namespace {

constexpr double margin = 20;
constexpr double title_size = 17;
constexpr double title_line = 34;
constexpr double verdict_size = 13;
constexpr double verdict_line = 18;
constexpr std::size_t max_verdict_lines = 8;
constexpr double max_width_in_words = 2000;  // per event in the alternative text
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

/// Returns the alternative text for screen readers.
std::string description_of(const Layout& layout) {
  std::string text = verdict_of(layout.trace);
  for (const Row& row : layout.rows) {
    if (row.gap > 0) text += fmt::format("\n... {} left out ...", row.event.left_out);
    const trace::Event& event = layout.event(row.event.number);
    const std::string words = printable(trace::to_sentence(event));
    text += fmt::format("\n{}  {}: {}", trace::time_text(event.at), trace::actor_of(event),
                        ellipsize(words, max_width_in_words, label_size));
  }
  return text;
}

void draw_head(std::ostream& out, const Layout& layout, const std::vector<std::string>& verdict) {
  const std::string title =
      ellipsize(title_of(layout.trace), layout.width - 2 * margin, title_size * bold_factor);
  fmt::print(out, "<text x='{}' y='{}' font-size='{}' font-weight='bold'>{}</text>\n", margin,
             title_line, title_size, xml_escaped(title));

  fmt::print(out, "<g font-size='{}' font-weight='600' fill='{}'>\n", verdict_size,
             color(layout.trace.violation.empty() ? "green" : "red"));
  double y = title_line + 4;
  for (const std::string& line : verdict) {
    fmt::print(out, "<text class='verdict' x='{}' y='{}'>{}</text>\n", margin, y += verdict_line,
               xml_escaped(line));
  }
  out << "</g>\n";
}

void draw_name(std::ostream& out, const Lane& lane, bool is_rotated) {
  // Shift a long name to the right to avoid overlapping the time column's heading.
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
}

/// Represents omitted events as a strip with torn edges.
void draw_gap(std::ostream& out, const Row& row, double width) {
  std::string edges;
  for (const double y : {row.gap - gap_half_height, row.gap + gap_half_height}) {
    edges += fmt::format("M0 {:.1f}", y);
    for (int x = 0; x < width; x += 10) edges += "l5-3 5 3";
  }

  fmt::print(out, "<rect y='{:.1f}' width='{:.1f}' height='{:.1f}' fill='{}'/>\n",
             row.gap - gap_half_height, width, 2 * gap_half_height, color("shade"));
  fmt::print(out, "<path d='{}' fill='none' stroke='{}' stroke-width='0.8'/>\n", edges,
             color("line"));
  fmt::print(out, "<text class='gap' x='12' y='{:.1f}' fill='{}'>\u2026 {} left out</text>\n",
             row.gap + baseline_offset, color("quiet"), row.event.left_out);
}

void draw_labels(std::ostream& out, const Layout& layout) {
  // Outlining labels in white makes them readable where they cross a line.
  fmt::print(out, "<g paint-order='stroke' stroke='{}' stroke-width='4' stroke-linejoin='round'>\n",
             color("paper"));
  for (const Row& row : layout.rows) {
    const trace::Event& event = layout.event(row.event.number);
    const bool is_member =
        !event.is_client_event() && group_of(layout.trace, event.node) != nullptr;
    const std::string member = is_member ? codec::id_text(event.node) + ": " : "";
    const Label label = label_beside(row, member + printable(label_of(event, row.lost)), layout);
    fmt::print(out, "<text class='label' x='{:.1f}' y='{:.1f}' fill='{}'{}>{}</text>\n", label.at.x,
               label.at.y, color_of_label(event.kind), label.is_left ? " text-anchor='end'" : "",
               xml_escaped(label.text));
  }
  out << "</g>\n";
}

/// Draws the layers from back to front.
void draw_summary(std::ostream& out, const Layout& layout, bool has_rotated_names) {
  for (const Lane& lane : layout.lanes) draw_name(out, lane, has_rotated_names);
  draw_lanes(out, layout);
  for (const Row& row : layout.rows) {
    if (row.gap > 0) draw_gap(out, row, layout.width);
  }
  draw_times(out, layout);
  draw_arrows(out, layout);
  draw_role_names(out, layout, layout.height + margin);
  draw_marks(out, layout);
  draw_labels(out, layout);
}

}  // namespace

void write_picture(std::ostream& out, const trace::Trace& trace) {
  const std::optional<trace::Trace> excerpt = folded(trace);
  const Layout layout = layout_of(excerpt ? *excerpt : trace);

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

  begin_svg(out, {layout.width, top + layout.height + bottom_margin}, title_of(trace),
            description_of(layout));
  draw_head(out, layout, verdict);
  fmt::print(out, "<g transform='translate(0 {:.0f})'>\n", top);
  draw_summary(out, layout, has_rotated_names);
  out << "</g>\n</svg>\n";
}

}  // namespace octet::view
