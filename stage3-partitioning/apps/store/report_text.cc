#include <fmt/format.h>

#include <algorithm>

#include "runtime/text/count_of.h"
#include "stage3-partitioning/apps/store/maps.h"
#include "stage3-partitioning/apps/store/report.h"

namespace octet::store::demo {
namespace {

enum class Color { none = 0, red = 31, green = 32, yellow = 33 };

class Palette {
 public:
  explicit Palette(bool with_colors) : with_colors_(with_colors) {}

  std::string in(Color color, const std::string& text) const {
    if (!with_colors_ || color == Color::none) return text;
    return fmt::format("\x1b[{}m{}\x1b[0m", static_cast<int>(color), text);
  }

  /// Formats a number, using the color unless it is zero.
  std::string count(std::size_t number, Color color) const {
    return in(number == 0 ? Color::none : color, std::to_string(number));
  }

 private:
  bool with_colors_;
};

/// Formats sorted slots as ranges, such as "0-3 7 9-10", with two leading spaces.
std::string ranges_of(const std::vector<Slot>& slots) {
  std::string text = slots.empty() ? "" : " ";
  for (std::size_t i = 0; i < slots.size();) {
    std::size_t end = i + 1;
    while (end < slots.size() && number(slots[end]) == number(slots[end - 1]) + 1) ++end;
    text += fmt::format(" {}", number(slots[i]));
    if (end > i + 1) text += fmt::format("-{}", number(slots[end - 1]));
    i = end;
  }
  return text;
}

/// Draws a bar scaled so that `maximum` fills the width.
std::string bar(std::size_t part, std::size_t maximum) {
  constexpr std::size_t width = 16;
  const std::size_t cells = maximum == 0 ? 0 : (part * width + maximum - 1) / maximum;
  std::string text;
  for (std::size_t i = 0; i < width; ++i) text += i < cells ? "█" : "·";
  return text;
}

std::string line_of(NodeId id, const Report::Node& node, std::size_t max_keys,
                    const Palette& palette) {
  const bool answers = node.state.view.has_value();
  const std::string start = fmt::format("  {:>4}  ", id.value);
  if (!answers) {
    const bool is_up = node.state.is_up;
    return start + palette.in(is_up ? Color::yellow : Color::red, is_up ? "silent" : "down  ") +
           fmt::format("  {:>4}\n", node.owns);
  }
  return start + palette.in(Color::green, "up    ") +
         fmt::format("  {:>4}  {:>6}  {:>6} {}  {:>5}{}\n", node.owns, node.serves.size(),
                     node.keys, bar(node.keys, max_keys), node.hints, ranges_of(node.serves));
}

std::string first_line(const Report& report, const Maps& maps) {
  const SlotMap& map = maps.now;
  std::string line =
      fmt::format("map {}: {} partitions, {} of each; {} have their {} slots\n",
                  static_cast<std::uint64_t>(map.epoch), slots::partitions_of(map),
                  count_of(map.replicas, "replica", "replicas"),
                  count_of(slots::demo::members_of(map).size(), "node"), map.owners.size());
  if (report.moved == 0) return line;
  return line + fmt::format("since map {}, {} with {} had to move; not arrived yet: {}\n",
                            static_cast<std::uint64_t>(maps.before.epoch),
                            count_of(report.moved, "slot"), count_of(report.moved_keys, "key"),
                            report.in_transit);
}

}  // namespace

std::string to_string(const Report& report, const Maps& maps, bool with_colors) {
  const Palette palette(with_colors);
  std::size_t max_keys = 0;
  std::size_t hints = 0;
  for (const auto& [id, node] : report.nodes) {
    max_keys = std::max(max_keys, node.keys);
    hints += node.hints;
  }

  std::string text = first_line(report, maps);
  text += "\n  node  is      owns  serves    keys                   hints  slots that it serves\n";
  for (const auto& [id, node] : report.nodes) text += line_of(id, node, max_keys, palette);

  text += fmt::format("\n  keys {}   with siblings {}   replicas differ {}   hints waiting {}\n",
                      report.keys, palette.count(report.siblings, Color::yellow),
                      palette.count(report.different, Color::yellow),
                      palette.count(hints, Color::yellow));
  return text;
}

}  // namespace octet::store::demo
