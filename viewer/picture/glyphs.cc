#include "viewer/picture/glyphs.h"

#include <fmt/format.h>

#include "runtime/check.h"

namespace octet::view {
namespace {

using trace::Event;

/// SVG paths centered on (0, 0), drawn in the order outline, area, lines.
struct Glyph {
  std::string_view name;  // event kind or outcome
  std::string_view color;
  std::string_view label;         // label color
  std::string_view outline = {};  // filled with the background color
  std::string_view area = {};
  std::string_view lines = {};
  double width = 1.6;  // stroke width
};

constexpr std::string_view disc = "M-4.5 0A4.5 4.5 0 0 1 4.5 0A4.5 4.5 0 0 1-4.5 0Z";
constexpr std::string_view ring = "M-5.5 0A5.5 5.5 0 0 1 5.5 0A5.5 5.5 0 0 1-5.5 0Z";
constexpr std::string_view dot = "M-2.5 0A2.5 2.5 0 0 1 2.5 0A2.5 2.5 0 0 1-2.5 0Z";
constexpr std::string_view two_rings =
    "M-5.5 0A3.5 3.5 0 0 1 1.5 0A3.5 3.5 0 0 1-5.5 0ZM-1.5 0A3.5 3.5 0 0 1 5.5 0A3.5 3.5 0 0 1-1.5 "
    "0Z";
constexpr std::string_view diamond = "M0-4.5 4.5 0 0 4.5-4.5 0Z";
constexpr std::string_view square = "M-4-4H4V4H-4Z";
constexpr std::string_view box = "M-5-5H5V5H-5Z";
constexpr std::string_view play = "M-4-5 5 0-4 5Z";

constexpr std::array glyphs = std::to_array<Glyph>({
    {"start", "green", "quiet", "", disc},
    {"deliver", "blue", "ink", "", disc},
    {"fire", "orange", "ink", "", "M0-6 6 0 0 6-6 0Z"},
    {"input", "green", "ink", "", "M-6-5 5 0-6 5Z"},
    {"send", "blue", "quiet", "", dot},
    {"set_timer", "orange", "faint", diamond},
    {"cancel_timer", "orange", "faint", diamond, "", "M-5 5 5-5"},
    {"persist", "purple", "faint", square},
    {"durable", "purple", "faint", "", square},
    {"emit", "green", "ink", "M-5-5 6 0-5 5Z"},
    {"call", "ink", "red", "", "M-5-4H5L0 5Z"},
    {"lose", "red", "red", "", "", "M-4.5-4.5 4.5 4.5M-4.5 4.5 4.5-4.5"},
    {"duplicate", "red", "red", two_rings},
    {"undecodable", "red", "red", disc, "", "M-3-3 3 3"},
    {"crash", "red", "red", "", "", "M-6-6 6 6M-6 6 6-6", 3.5},
    {"restart", "green", "red", ring, dot, "", 2.5},
    {"pause", "yellow", "red", "", "", "M-3-5V5M3-5V5", 3},
    {"resume", "yellow", "red", "", play, play},
    {"cut", "red", "red", "", "", "M-6 0H6M-4-4 4 4"},
    {"heal", "green", "quiet", "", "", "M-6 0H6"},
    {"clock", "red", "red", ring, "", "M0-4V0L3 2"},
    {"disk", "red", "red", box, "", "M0-3V1M0 2.5V3.5", 2},
    {"fail", "red", "red", "", "", "M-6 0H6M-3-5 3 5M-3 5 3-5", 2.5},
    {"note", "ink", "ink", "M-4-5H4V5H-4Z", "", "M-2-2H2M-2 1H2"},
    {"ok", "green", "red", "", "", "M-5 0-1.5 4 5-5", 2.5},
    {"failed", "red", "red", box, "", "M-2.5-2.5 2.5 2.5M-2.5 2.5 2.5-2.5"},
    {"unknown", "orange", "red", "", "", "M-3-3C-3-7 3-7 3-3C3-1 0-1 0 2M0 5V5.5", 2.2},
});

const Glyph& glyph_of(std::string_view name) {
  const auto found = std::ranges::find(glyphs, name, &Glyph::name);
  OCTET_CHECK(found != glyphs.end(), "every event kind and outcome needs a glyph");
  return *found;
}

std::string path(std::string_view shape, std::string_view attribute) {
  return shape.empty() ? "" : fmt::format("<path d='{}' {}/>", shape, attribute);
}

}  // namespace

std::string glyph(const Event& event, double x, double y) {
  const std::string_view kind = name_of(event.kind);
  const bool is_result = event.kind == Event::Kind::result;
  const Glyph& glyph = glyph_of(is_result ? name_of(trace::outcome_of(event.name)) : kind);
  return fmt::format(
      "<g class='{}' transform='translate({:.1f} {:.1f})' fill='{}' stroke='{}' "
      "stroke-width='{}' stroke-linecap='round'>{}{}{}</g>",
      kind, x, y, color(glyph.color), color(glyph.color), glyph.width,
      path(glyph.outline, "fill='#ffffff'"), path(glyph.area, "stroke='none'"),
      path(glyph.lines, "fill='none'"));
}

std::string_view color_of_label(Event::Kind kind) {
  return color(glyph_of(name_of(kind)).label);
}

std::string glyphs_for_page() {
  std::string all = "// Generated from viewer/picture/glyphs.cc.\nexport const glyphs = {\n";
  for (const auto& [name, color, label, outline, area, lines, width] : glyphs) {
    all += fmt::format(
        "  {}: {{color: '{}', labelColor: '{}', outline: '{}', area: '{}', lines: '{}', lineWidth: "
        "{}}},\n",
        name, color, label, outline, area, lines, width);
  }
  return all + "};\n";
}

}  // namespace octet::view
