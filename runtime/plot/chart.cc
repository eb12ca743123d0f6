#include "runtime/plot/chart.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "runtime/plot/scale.h"
#include "runtime/text/untrusted_text.h"

namespace octet::plot {
namespace {

constexpr double left = 52;  // in pixels
constexpr double right = 444;
constexpr double row = 18;

/// Lines differ in their dashes as well as in their colors.
constexpr auto style =
    "text{fill:#16191d}rect{fill:#fff}path{fill:none;stroke-width:2;stroke-linecap:round;"
    "stroke-linejoin:round}.grid{stroke:#888;stroke-width:.4}"
    ".limit{stroke:#888;stroke-width:1.2;stroke-dasharray:4}.l0{stroke:#2b83d6}"
    ".l1{stroke:#d9650d;stroke-dasharray:6 4}.l2{stroke:#14996b;stroke-dasharray:1 4}"
    ".p0{fill:#e6a700;opacity:.22}.p1{fill:#e0344b;opacity:.22}"
    "@media(prefers-color-scheme:dark){text{fill:#e6e9ed}rect{fill:#1e2129}}";

/// Included only if a panel contains more than three lines.
constexpr auto more_styles =
    ".l3{stroke:#b565c9;stroke-dasharray:10 4 1 4}.l4{stroke:#e0344b;stroke-dasharray:12 4}"
    ".l5{stroke:#a88400;stroke-dasharray:3 4}.l6{stroke:#0fa3b1;stroke-dasharray:6 4 1 4 1 4}"
    ".l7{stroke:#888}";

std::string label_of(double tick) {
  if (tick >= 1e6) return fmt::format("{:g}M", tick / 1e6);
  return tick >= 1e5 ? fmt::format("{:g}k", tick / 1e3) : fmt::format("{:g}", tick);
}

/// Draws a chart from top to bottom.
class Painter {
 public:
  explicit Painter(const Chart& chart)
      : chart_(chart), x_(Scale::horizontal(chart)), y_(chart.title.empty() ? 0 : 26) {}

  std::string paint() {
    text(12, y_, chart_.title, " font-size='15' font-weight='bold'");
    for (const Period& period : chart_.periods) {
      const std::size_t number = shades_.size();
      if (!shades_.try_emplace(period.name, number).second) continue;

      y_ += row;
      shade(number, 12, 28, y_ - 11, 13);
      text(34, y_, period.name);
    }

    for (const Panel& each : chart_.panels) panel(each);

    for (const double tick : x_.ticks()) {
      text(x_of(tick), y_ + row, label_of(tick), " text-anchor='middle'");
    }
    text((left + right) / 2, y_ + 2 * row, chart_.x.label, " text-anchor='middle'");

    return fmt::format(
        "<svg xmlns='http://www.w3.org/2000/svg' role='img' viewBox='0 0 460 {0:.0f}' width='460' "
        "height='{0:.0f}' font-family='system-ui, sans-serif' font-size='13'>\n<title>{1}</title>\n"
        "<desc>{2}</desc>\n<style>{3}</style>\n<rect width='100%' height='100%' rx='10'/>\n"
        "{4}</svg>\n",
        y_ + 2 * row + 12, xml_escaped(chart_.title), xml_escaped(chart_.description), style_,
        body_);
  }

 private:
  double x_of(double x) const { return left + (right - left) * x_.share(x); }

  void text(double x, double y, std::string_view words, std::string_view attributes = "") {
    body_ += fmt::format("<text x='{:.0f}' y='{:.0f}'{}>{}</text>\n", x, y, attributes,
                         xml_escaped(words));
  }

  void path(std::string_view kind, std::string_view points) {
    body_ += fmt::format("<path class='{}' d='{}'/>\n", kind, points);
  }

  void shade(std::size_t period, double from, double to, double top, double height) {
    body_ +=
        fmt::format("<rect class='p{}' x='{:.0f}' y='{:.0f}' width='{:.0f}' height='{:.0f}'/>\n",
                    period % 2, from, top, std::max(to - from, 1.0), height);
  }

  static std::string kind_of(const Panel& panel, const Line& line) {
    return line.is_limit ? "limit" : fmt::format("l{}", (&line - panel.lines.data()) % 8);
  }

  void legend(const Panel& panel) {
    const auto width_of = [](const std::string& words) {
      return 7.6 * static_cast<double>(words.size()) + 36;
    };
    text(12, y_, panel.y.label, " font-weight='bold'");

    // With more than two lines, the legend starts on a new row.
    double x = panel.lines.size() > 2 ? right : 12 + width_of(panel.y.label);
    for (const Line& line : panel.lines) {
      if (line.name.empty()) continue;
      if (x + width_of(line.name) > right + 16) {
        x = left;
        y_ += row;
      }
      path(kind_of(panel, line), fmt::format("M{:.0f} {:.0f}h18", x, y_ - 4));
      text(x + 24, y_, line.name);
      x += width_of(line.name);
    }
  }

  void panel(const Panel& panel) {
    const double height = chart_.panels.size() <= 2 ? 180 : 66;
    y_ += row + 8;
    legend(panel);
    y_ += 12 + height;

    for (const Period& period : chart_.periods) {
      shade(shades_.at(period.name), x_of(period.begin), x_of(period.end), y_ - height, height);
    }

    if (panel.lines.size() > 3) style_ = std::string(style) + more_styles;
    const Scale scale = Scale::vertical(panel, height / 22);
    for (const double tick : scale.ticks()) {
      const double y = y_ - height * scale.share(tick);
      path("grid", fmt::format("M{:.0f} {:.0f}H{:.0f}", left, y, right));
      text(left - 6, y + 4, label_of(tick), " text-anchor='end'");
    }

    for (const Line& line : panel.lines) {
      path(kind_of(panel, line), points_of(line, scale, height));
    }
  }

  /// Appending "h0" makes an isolated point visible as a dot.
  std::string points_of(const Line& line, const Scale& scale, double height) const {
    std::string points;
    bool is_connected = false;
    for (const auto& [x, y] : line.points) {
      const bool is_drawn = y && scale.has(*y) && x_.has(x);
      if (is_drawn) {
        const auto point = fmt::format("{:.0f} {:.0f}", x_of(x), y_ - height * scale.share(*y));
        points += is_connected ? "L" + point : "M" + point + "h0";
      }
      is_connected = is_drawn;
    }
    return points;
  }

  const Chart& chart_;
  std::map<std::string, std::size_t> shades_;  // by the name of a period
  Scale x_;
  double y_;  // the baseline of what was drawn last
  std::string style_ = style;
  std::string body_;
};

}  // namespace

std::string to_svg(const Chart& chart) {
  return Painter(chart).paint();
}

}  // namespace octet::plot
