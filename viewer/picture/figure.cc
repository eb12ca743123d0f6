#include "viewer/picture/figure.h"

#include <fmt/format.h>
#include <fmt/ostream.h>

#include <algorithm>
#include <span>

#include "runtime/codec/json.h"
#include "runtime/text/untrusted_text.h"
#include "viewer/picture/drawing.h"
#include "viewer/picture/glyphs.h"
#include "viewer/picture/label.h"
#include "viewer/picture/logs.h"
#include "viewer/picture/typeset.h"

namespace octet::view {
namespace {

constexpr double figure_margin = 16;
constexpr double figure_title_size = 15;
constexpr double words_size = 13;
constexpr double words_width = 270;
constexpr double line_height = 16;
constexpr double room_for_names = 44;

/// "server", "node" or "client".
std::string kind_of(LaneId lane, const Figure& figure) {
  if (!lane.is_of_node) return "client";
  for (const auto& [node, word] : figure.lanes) {
    if (node.value == lane.number) return word;
  }
  return "node";
}

std::string id_of(LaneId lane) {
  return lane.is_of_node ? codec::id_text(lane.number) : std::to_string(lane.number);
}

/// Returns a caption such as "server 2: votes for server 1", prefixed with "(a) " or similar if the
/// event has a log panel.
std::string words_of(const Layout& layout, const Figure& figure, std::size_t row) {
  const trace::Event& event = layout.event(figure.events[row].number);
  std::string words = figure.events[row].words;

  if (words.empty()) words = printable(label_of(event, layout.rows[row].lost));
  const LaneId lane = lane_of(event);
  if (layout.x_of(lane))
    words = fmt::format("{} {}: {}", kind_of(lane, figure), id_of(lane), words);

  if (!figure.events[row].shows_logs) return words;
  const auto earlier =
      std::ranges::count_if(std::span(figure.events).first(row), &Figure::Event::shows_logs);
  return fmt::format("({}) {}", static_cast<char>('a' + earlier), words);
}

LogPanels log_panels(const Layout& layout, const Figure& figure) {
  LogPanels panels{figure.log};
  for (const Lane& lane : layout.lanes) {
    if (!lane.id.is_of_node) continue;
    panels.nodes.emplace_back(lane.id.number, kind_of(lane.id, figure) + ' ' + id_of(lane.id));
  }

  for (std::size_t i = 0; i < figure.events.size(); ++i) {
    if (!figure.events[i].shows_logs) continue;
    panels.moments.emplace_back(figure.events[i].number, words_of(layout, figure, i));
  }
  return panels;
}

/// Wraps text to at most two XML-escaped lines.
std::vector<std::string> two_lines(const std::string& text, double width, double size) {
  std::vector<std::string> lines = wrapped(text, width, size, 2);
  for (std::string& line : lines) line = xml_escaped(line);
  return lines;
}

void draw_lines(std::ostream& out, const std::vector<std::string>& lines, Point at) {
  for (const std::string& line : lines) {
    fmt::print(out, "<text x='{:.0f}' y='{:.0f}'>{}</text>\n", at.x, at.y, line);
    at.y += line_height;
  }
}

void draw_names(std::ostream& out, const Layout& layout, const Figure& figure) {
  const bool has_long_ids =
      std::ranges::any_of(layout.lanes, [](const Lane& lane) { return id_of(lane.id).size() > 8; });
  fmt::print(out, "<g text-anchor='middle' font-weight='bold' font-size='{}'>\n",
             has_long_ids ? 10 : 11);
  for (const Lane& lane : layout.lanes) {
    draw_lines(out, {xml_escaped(kind_of(lane.id, figure)), id_of(lane.id)},
               {lane.x, -line_height - 4});
  }
  out << "</g>\n";
}

/// Draws the captions with the actor in bold, connecting each to its mark with a dotted line.
void draw_words(std::ostream& out, const Layout& layout, const Figure& figure) {
  for (std::size_t i = 0; i < layout.rows.size(); ++i) {
    const Row& row = layout.rows[i];
    fmt::print(out, "<path d='M{:.0f} {:.0f}H{:.0f}' stroke='{}' stroke-dasharray='1 3'/>\n",
               row.mark.x, row.mark.y, layout.width - 4, color("faint"));

    auto lines = two_lines(words_of(layout, figure, i), words_width, words_size);
    if (const std::size_t colon = lines.front().find(':'); colon != std::string::npos) {
      lines.front().insert(colon + 1, "</tspan>").insert(0, "<tspan font-weight='600'>");
    }

    const double top = row.mark.y + baseline_offset - (lines.size() > 1 ? line_height / 2 : 0);
    fmt::print(out, "<g font-size='{}' fill='{}'>\n", words_size,
               color(row.event.is_witness ? "red" : "ink"));
    draw_lines(out, lines, {layout.width, top});
    out << "</g>\n";
  }
}

Layout lay_out(const trace::Trace& run, const Figure& figure) {
  std::vector<SummaryEvent> events;
  for (const Figure::Event& event : figure.events) events.push_back({.number = event.number});
  events.back().is_witness = !run.violation.empty();
  std::vector<NodeId> first;
  for (const auto& [node, word] : figure.lanes) first.push_back(node);
  return layout_of(run, events, first);
}

}  // namespace

void write_figure(std::ostream& out, trace::Trace run, const Figure& figure) {
  run.groups.clear();  // figures don't fold groups
  while (run.events.size() > figure.events.back().number) run.events.pop_back();
  const Layout layout = lay_out(run, figure);

  const double width = layout.width + words_width + figure_margin;
  const auto title =
      two_lines(figure.title, width - 2 * figure_margin, figure_title_size * bold_factor);
  const double top =
      figure_margin + line_height * static_cast<double>(title.size()) + room_for_names;
  const double legend_y = layout.height + figure_margin;

  std::string description;
  for (std::size_t i = 0; i < layout.rows.size(); ++i)
    description += words_of(layout, figure, i) + '\n';
  const DrawnLogs logs = draw_logs(run, log_panels(layout, figure), width - 2 * figure_margin);

  begin_svg(out, {width, top + legend_y + figure_margin + logs.height}, figure.title,
            description + logs.description);
  fmt::print(out, "<g font-size='{}' font-weight='bold'>\n", figure_title_size);
  draw_lines(out, title, {figure_margin, figure_margin + figure_title_size});
  fmt::print(out, "</g>\n<g transform='translate(0 {:.0f})'>\n", top);

  draw_names(out, layout, figure);
  draw_lanes(out, layout);
  draw_words(out, layout, figure);
  if (run.world != "search") draw_times(out, layout);
  draw_arrows(out, layout);
  draw_role_names(out, layout, legend_y);
  draw_outage_legend(out, layout, {width - 140, legend_y});
  draw_marks(out, layout);

  if (!logs.svg.empty()) {
    fmt::print(out, "<g transform='translate({} {:.0f})'>\n{}</g>\n", figure_margin,
               legend_y + figure_margin, logs.svg);
  }
  out << "</g>\n</svg>\n";
}

}  // namespace octet::view
