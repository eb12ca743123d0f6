#include "stage7-crdt-bft/apps/overlay/picture.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>

namespace octet::overlay {
namespace {

constexpr double left = 30;
constexpr double width = 1000;    // width of a row, in pixels
constexpr double thickness = 34;  // height of a row
constexpr double top = 160;       // y coordinate of the first row
constexpr double pitch = 120;     // vertical distance between rows

constexpr std::string_view style = R"(<style>
text { font-family: system-ui, sans-serif; fill: #222 }
.large { font-size: 15px } .small { font-size: 12px; fill: #555 }
.number { font-size: 12px; fill: #3a6ea5; text-anchor: middle }
.line { fill: #e3e7eb } .node { stroke: #9aa5b1; stroke-width: .6 } .magnifier { fill: #f1f3f5 }
.key { stroke: #111; stroke-width: 2 } .contact { fill: #3a6ea5 }
.bucket { stroke: #3a6ea5; fill: none }
</style>
<rect width="100%" height="100%" fill="#fff"/>
)";

/// Range of ids that share a binary prefix.
struct Region {
  std::uint32_t first = 0;
  int bits = 32;  // number of low bits that vary

  std::uint32_t last() const {
    return first + static_cast<std::uint32_t>((std::uint64_t{1} << bits) - 1);
  }
  bool contains(NodeId id) const { return id.value >= first && id.value <= last(); }
  /// Returns the shared prefix, truncated to 16 bits.
  std::string prefix() const {
    constexpr int max_bits = 16;
    std::string same;
    for (int bit = 31; bit >= bits && bit > 31 - max_bits; --bit) {
      same += (first >> bit & 1) != 0 ? '1' : '0';
    }
    return same + (32 - bits > max_bits ? "..." : "");
  }
};

/// Returns the smallest region that contains both `key` and `nodes`.
Region region_around(Key key, const std::vector<NodeId>& nodes) {
  std::uint32_t differences = 1;
  for (const NodeId id : nodes) differences |= id.value ^ key.value;
  const int bits = static_cast<int>(std::bit_width(differences));
  return {static_cast<std::uint32_t>(std::uint64_t{key.value} >> bits << bits), bits};
}

/// One row of the picture, showing a region's nodes in id order.
struct Line {
  Region region;
  double y = 0;

  double x(NodeId id) const {
    const auto size = static_cast<double>(std::uint64_t{1} << region.bits);
    return left + width * (static_cast<double>(id.value - region.first) + 0.5) / size;
  }
};

std::string draw_line(const Line& line, const std::vector<NodeId>& nodes) {
  std::string ticks;
  double last = 0;
  for (const NodeId id : nodes) {
    if (!line.region.contains(id)) continue;
    const double x = std::round(line.x(id));
    if (x > last) {
      ticks += fmt::format("M{} {}v{}", x, line.y, thickness);  // at most one tick per pixel
    }
    last = x;
  }
  return fmt::format(
      "<rect class=\"line\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\"/>\n"
      "<path class=\"node\" d=\"{}\"/>\n",
      left, line.y, width, thickness, ticks);
}

std::string draw_key(const Line& line, Key key) {
  constexpr double overhang = 8;
  return fmt::format("<path class=\"key\" d=\"M{:.1f} {}v{}\"/>\n", line.x(key), line.y - overhang,
                     thickness + 2 * overhang);
}

std::string dot(double x, double y, int round) {
  constexpr std::array<const char*, 6> colors = {"#d1495b", "#edae49", "#00798c",
                                                 "#5f4bb6", "#2e933c", "#8a5a44"};
  return fmt::format("<circle cx=\"{:.1f}\" cy=\"{}\" r=\"7\" fill=\"{}\" stroke=\"#fff\"/>\n", x,
                     y, colors[static_cast<std::size_t>(round - 1) % colors.size()]);
}

/// Marks the nodes queried in `round`, using that round's color.
std::string draw_queried(const Line& line, const std::vector<NodeId>& nodes, int round) {
  std::string dots;
  for (const NodeId id : nodes) {
    if (line.region.contains(id)) dots += dot(line.x(id), line.y + thickness / 2, round);
  }
  return dots;
}

/// Shows which part of the upper line the lower one magnifies.
std::string magnifier(const Line& upper, const Line& lower) {
  const double from = upper.y + thickness;
  return fmt::format("<path class=\"magnifier\" d=\"M{:.1f} {}L{} {}H{}L{:.1f} {}z\"/>\n",
                     upper.x(lower.region.first), from, left, lower.y, left + width,
                     upper.x(lower.region.last()), from);
}

std::string text(double x, double y, const std::string& words, const std::string& kind = "large") {
  return fmt::format("<text class=\"{}\" x=\"{:.1f}\" y=\"{}\">{}</text>\n", kind, x, y, words);
}

/// Draws the initiator's contacts as blue dots above the row. Each bucket also gets a numbered
/// bracket if there is room for one.
std::string draw_buckets(Overlay& overlay, const Line& line, NodeId initiator) {
  std::string all;
  for (const std::vector<NodeId>& bucket : overlay.buckets(initiator)) {
    if (bucket.empty()) continue;
    for (const NodeId id : bucket) {
      all += fmt::format("<circle class=\"contact\" cx=\"{:.1f}\" cy=\"{}\" r=\"2.5\"/>\n",
                         line.x(id), line.y - 14);
    }

    const int number = std::bit_width(bucket.front().value ^ initiator.value) - 1;
    const Region region{bucket.front().value >> number << number, number};
    const double from = line.x(region.first) + 1;
    const double to = line.x(region.last()) - 1;
    if (to - from < 20) continue;

    all += fmt::format("<path class=\"bucket\" d=\"M{:.1f} {}v-6H{:.1f}v6\"/>\n", from, line.y - 22,
                       to);
    all += text((from + to) / 2, line.y - 33, std::to_string(number), "number");
  }
  return all + fmt::format("<path class=\"contact\" d=\"M{:.1f} {}l-7 -12h14z\"/>\n",
                           line.x(initiator), line.y);
}

std::vector<NodeId> queried_in(const Lookup& lookup, int round) {
  std::vector<NodeId> nodes;
  for (const auto& query : lookup.queries) {
    if (query.round == round) nodes.push_back(query.node);
  }
  return nodes;
}

/// Draws `lower`, the row for one round. The nodes queried in that round are marked both there and
/// in `upper`, the row above.
std::string draw_round(const Overlay& overlay, Key key, const std::vector<NodeId>& asked, int round,
                       const Line& upper, const Line& lower) {
  const auto near =
      std::ranges::count_if(overlay.nodes(), [&](NodeId id) { return lower.region.contains(id); });
  const std::string about =
      fmt::format("Round {} asks {} of the {} nodes whose ids begin with {}, like the key", round,
                  asked.size(), near, lower.region.prefix());
  return magnifier(upper, lower) + draw_queried(upper, asked, round) +
         draw_line(lower, overlay.nodes()) + draw_queried(lower, asked, round) +
         draw_key(lower, key) + dot(left + 7, lower.y - 19, round) +
         text(left + 20, lower.y - 14, about);
}

}  // namespace

std::string picture_of(Overlay& overlay, NodeId initiator, Key key, const Lookup& lookup) {
  Line line{Region(), top};
  std::string drawing = draw_line(line, overlay.nodes()) + draw_buckets(overlay, line, initiator) +
                        draw_key(line, key);

  for (int round = 1; round <= lookup.hops(); ++round) {
    const std::vector<NodeId> asked = queried_in(lookup, round);
    const Region near = region_around(key, asked);
    const Line lower{near.bits < line.region.bits ? near : line.region, line.y + pitch};
    drawing += draw_round(overlay, key, asked, round, line, lower);
    line = lower;
  }

  const double end = line.y + thickness + 30;
  drawing +=
      text(left, end,
           fmt::format("One of them is the closest node of all. The lookup goes on until the {} "
                       "closest nodes have answered: {} questions in {} rounds.",
                       lookup.found.size(), lookup.queries.size(), lookup.queries.back().round));

  const std::string title = fmt::format("A lookup among {} nodes", overlay.nodes().size());
  return fmt::format("{}<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {} {}\">\n{}",
                     file_marker, width + 2 * left, end + 20, style) +
         text(left, 34, title) +
         text(left, 56,
              "Grey ticks are nodes, in the order of their ids. The black mark is the key.",
              "small") +
         text(left, 74,
              "The blue triangle is the node that asks. Blue dots are its contacts, in numbered "
              "buckets.",
              "small") +
         drawing + "</svg>\n";
}

}  // namespace octet::overlay
