#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <set>

#include "stage6-mapreduce/apps/wordcount/timeline.h"

namespace octet::wordcount {
namespace {

constexpr double left = 90;  // x coordinate of time 0
constexpr double width = 860;
constexpr double top = 46;
constexpr double row_height = 30;  // from one row to the next
constexpr double bar_height = 22;

constexpr std::string_view style =
    "text{font:13px sans-serif;fill:#222}.map{fill:#8ecae6}.reduce{fill:#95d5a5}"
    ".failed{fill:#f28482}.wasted{fill:#ccc}.crash{font-size:18px;fill:#c1121f}"
    "rect{stroke:#fff}line{stroke:#ddd}";

std::string kind_of(const Attempt& attempt) {
  if (attempt.status == Attempt::Status::failed) return "failed";
  if (attempt.status != Attempt::Status::useful) return "wasted";
  return attempt.task.phase == mapreduce::Phase::map ? "map" : "reduce";
}

/// Maps times and workers to coordinates in the picture.
class Layout {
 public:
  explicit Layout(const Timeline& timeline) {
    for (const Attempt& attempt : timeline.attempts()) {
      workers_.insert(attempt.worker);
      duration_ = std::max(duration_, attempt.end);
    }
  }

  double x(double time) const { return left + width * time / duration_; }
  double y(NodeId worker) const {
    return top +
           row_height * static_cast<double>(std::distance(workers_.begin(), workers_.find(worker)));
  }
  double bottom() const { return top + row_height * static_cast<double>(workers_.size()); }
  double duration() const { return duration_; }
  const std::set<NodeId>& workers() const { return workers_; }

 private:
  std::set<NodeId> workers_;
  double duration_ = 1e-3;
};

std::string text(double x, double y, const std::string& content) {
  return fmt::format("<text x=\"{:.1f}\" y=\"{:.1f}\">{}</text>\n", x, y, content);
}

/// Draws an attempt, labeled with the task number if there is room and with details in a tooltip.
std::string bar(const Layout& layout, const Attempt& attempt) {
  const double x = layout.x(attempt.begin);
  const double length = std::max(layout.x(attempt.end) - x, 1.0);
  const double y = layout.y(attempt.worker);
  const bool is_map = attempt.task.phase == mapreduce::Phase::map;
  const std::string number = std::to_string(attempt.task.number);
  const bool has_room = length > 8 * static_cast<double>(number.size()) + 4;

  return fmt::format(
      "<g><title>{} {}, {:.2f} s to {:.2f} s, {}</title><rect class=\"{}\" x=\"{:.1f}\" "
      "y=\"{:.1f}\" width=\"{:.1f}\" height=\"{}\"/>{}</g>\n",
      is_map ? "map" : "reduce", number, attempt.begin, attempt.end, kind_of(attempt),
      kind_of(attempt), x, y, length, bar_height, has_room ? text(x + 4, y + 16, number) : "");
}

/// Draws about five to ten labeled grid lines along the time axis.
std::string grid(const Layout& layout) {
  double step = std::pow(10, std::floor(std::log10(layout.duration())));
  while (layout.duration() / step < 5) step /= 2;

  std::string lines;
  for (int tick = 0; tick * step <= layout.duration(); ++tick) {
    const double time = tick * step;
    lines += fmt::format("<line x1=\"{0:.1f}\" x2=\"{0:.1f}\" y1=\"{1}\" y2=\"{2}\"/>\n",
                         layout.x(time), top - 6, layout.bottom());
    lines += text(layout.x(time) - 6, layout.bottom() + 16, fmt::format("{:.4g} s", time));
  }
  return lines;
}

std::string legend() {
  std::string all;
  double x = left;
  for (const std::string kind : {"map", "reduce", "failed", "wasted"}) {
    all +=
        fmt::format("<rect class=\"{}\" x=\"{}\" y=\"12\" width=\"16\" height=\"16\"/>\n", kind, x);
    all += text(x + 22, 25, kind);
    x += 100;
  }
  return all;
}

}  // namespace

std::string to_svg(const Timeline& timeline) {
  const Layout layout(timeline);
  std::string svg = fmt::format(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {0} {1}\" width=\"{0}\" "
      "height=\"{1}\">\n<style>{2}</style>\n<path fill=\"#fff\" d=\"M0 0h{0}v{1}H0z\"/>\n",
      left + width + 30, layout.bottom() + 28, style);
  svg += legend() + grid(layout);

  for (const NodeId worker : layout.workers()) {
    svg += text(12, layout.y(worker) + 16, fmt::format("worker {}", worker.value));
  }

  for (const Attempt& attempt : timeline.attempts()) svg += bar(layout, attempt);

  for (const auto& [worker, time] : timeline.crashes()) {
    if (!layout.workers().contains(worker)) continue;
    svg += fmt::format("<text class=\"crash\" x=\"{:.1f}\" y=\"{:.1f}\">✕</text>\n", layout.x(time),
                       layout.y(worker) + 17);
  }
  return svg + "</svg>\n";
}

}  // namespace octet::wordcount
