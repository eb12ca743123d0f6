#include "viewer/picture/logs.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "runtime/text/untrusted_text.h"
#include "viewer/picture/glyphs.h"
#include "viewer/picture/typeset.h"

namespace octet::view {
namespace {

constexpr int max_log_indexes = 10;
constexpr double box_width = 25;
constexpr double boxes_left = 78;  // x of the first log entry, right of the node names
constexpr double boxes_top = 66;   // below the caption and the indexes
constexpr double log_spacing = 27;
constexpr double min_panel_width = 200;

struct Log {
  std::map<int, int> terms = {};  // by index
  int committed = 0;
};

/// Index range and term colors shared by all panels.
struct LogScale {
  std::set<int> terms = {};
  int last = 1;

  int first() const { return std::max(1, last - max_log_indexes + 1); }
  double x_of(int index) const { return boxes_left + box_width * (index - first()); }
  /// Returns a term's hue in degrees. Stepping by the golden angle (137) keeps the colors of
  /// successive terms far apart.
  auto hue_of(int term) const {
    return 137 * (1 + std::distance(terms.begin(), terms.find(term))) % 360;
  }
};

/// The field with this name at any depth, or null.
nlohmann::json find_field(const nlohmann::json& value, const std::string& name) {
  if (!value.is_object()) return nullptr;
  if (value.contains(name)) return value.at(name);
  for (const nlohmann::json& inner : value) {
    if (auto found = find_field(inner, name); !found.is_null()) return found;
  }
  return nullptr;
}

int find_number(const nlohmann::json& value, const std::string& name, int otherwise) {
  const nlohmann::json found = find_field(value, name);
  return found.is_number() ? found.get<int>() : otherwise;
}

/// Returns the log from the node's latest view as of event `number`, even if the node is down.
Log log_after(const trace::Trace& run, std::uint64_t number, NodeId node, const LogFields& fields) {
  for (; number > 0; --number) {
    const trace::Event& event = run.events[number - 1];
    if (event.node != node || event.state.empty()) continue;

    const auto view = nlohmann::json::parse(event.state, nullptr, /*allow_exceptions=*/false);
    Log log{.committed = find_number(view, fields.committed, 0)};
    int index = find_number(view, fields.first, 1);
    for (const nlohmann::json& entry : find_field(view, fields.entries)) {
      log.terms[index++] = find_number(entry, fields.term, 0);
    }
    return log;
  }
  return {};
}

std::string log_text(Point at, const std::string& text, std::string_view attributes = "") {
  return fmt::format("<text x='{:.0f}' y='{:.0f}'{}>{}</text>\n", at.x, at.y, attributes,
                     xml_escaped(text));
}

std::string commit_bar(Point left) {
  return fmt::format("<rect class='committed' x='{}' y='{}' width='{}' height='4'/>\n", left.x,
                     left.y, box_width);
}

void add_log(DrawnLogs& drawn, const std::string& name, const Log& log, const LogScale& scale,
             double y) {
  drawn.svg += log_text({0, y + 14}, name);
  drawn.description += fmt::format("{} has committed up to index {}", name, log.committed);

  for (const auto& [index, term] : log.terms) {
    if (index < scale.first()) continue;
    const double x = scale.x_of(index);
    drawn.svg += fmt::format(
        "<rect x='{}' y='{}' width='{}' height='19' fill='hsl({},70%,82%)' stroke='{}'/>", x, y,
        box_width, scale.hue_of(term), color("faint"));
    drawn.svg +=
        log_text({x + box_width / 2, y + 14}, std::to_string(term), " text-anchor='middle'");
    if (index <= log.committed) drawn.svg += commit_bar({x, y + 18});
    drawn.description += fmt::format("; entry {} is from term {}", index, term);
  }
  drawn.description += '\n';
}

std::string panel_head(const std::string& caption, const LogScale& scale, double width) {
  std::string svg;
  double y = 0;
  for (const std::string& line : wrapped(caption, width - 30, label_size, 3)) {
    svg += log_text({0, y += 14}, line, " font-weight='600'");
  }

  svg += log_text({0, boxes_top - 5}, "index", " font-size='10'");
  for (int index = scale.first(); index <= scale.last; ++index) {
    svg += log_text({scale.x_of(index) + box_width / 2, boxes_top - 5}, std::to_string(index),
                    " font-size='10' text-anchor='middle'");
  }
  return svg;
}

LogScale scale_of(const trace::Trace& run, const LogPanels& panels) {
  LogScale scale;
  for (const auto& [number, caption] : panels.moments) {
    for (const auto& [node, name] : panels.nodes) {
      for (const auto& [index, term] : log_after(run, number, node, panels.fields).terms) {
        scale.last = std::max(scale.last, index);
        scale.terms.insert(term);
      }
    }
  }
  return scale;
}

}  // namespace

DrawnLogs draw_logs(const trace::Trace& run, const LogPanels& panels, double width) {
  DrawnLogs drawn;
  if (panels.moments.empty()) return drawn;

  const LogScale scale = scale_of(run, panels);
  const double needed = std::max(min_panel_width, scale.x_of(scale.last + 1) + 16);
  const double panel_width = std::floor(width / std::max(1.0, std::floor(width / needed)));

  Point corner = {0, 8};
  for (const auto& [number, caption] : panels.moments) {
    if (corner.x + panel_width > width) corner = {0, drawn.height};
    drawn.svg += fmt::format("<g transform='translate({} {})'>\n{}", corner.x, corner.y,
                             panel_head(caption, scale, panel_width));
    drawn.description += "The logs at " + caption + '\n';

    double y = boxes_top;
    for (const auto& [node, name] : panels.nodes) {
      add_log(drawn, name, log_after(run, number, node, panels.fields), scale, y);
      y += log_spacing;
    }

    drawn.svg += "</g>\n";
    drawn.height = corner.y + y + 12;
    corner.x += panel_width;
  }

  drawn.svg += fmt::format("<path d='M0 0H{:.0f}' stroke='{}'/>\n", width, color("line"));
  drawn.svg +=
      log_text({0, drawn.height + 4},
               fmt::format("A box is a log entry with its {}. A bar marks it as committed.",
                           panels.fields.term));
  drawn.height += 20;
  return drawn;
}

}  // namespace octet::view
