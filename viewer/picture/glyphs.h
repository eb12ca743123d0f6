#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "runtime/trace/event.h"

/// Event symbols and colors shared by SVG pictures and the viewer page.
namespace octet::view {

struct Color {
  std::string_view name;
  std::string_view value;
};

/// Must match the light theme in page/page.css.
constexpr std::array<Color, 12> colors = {{{"paper", "#ffffff"},
                                           {"shade", "#f1f3f5"},
                                           {"ink", "#16191d"},
                                           {"quiet", "#4b5560"},
                                           {"faint", "#66707b"},
                                           {"line", "#98a2ad"},
                                           {"blue", "#0067a6"},
                                           {"orange", "#b35c00"},
                                           {"green", "#007a5a"},
                                           {"purple", "#9b4a86"},
                                           {"red", "#c22f00"},
                                           {"yellow", "#c99700"}}};

/// The color with this name, which must exist.
constexpr std::string_view color(std::string_view name) {
  return std::ranges::find(colors, name, &Color::name)->value;
}

/// Returns an event's symbol as SVG, extending about 5 units around (x, y). For a result, the
/// symbol depends on the outcome.
std::string glyph(const trace::Event& event, double x, double y);

std::string_view color_of_label(trace::Event::Kind kind);

/// Generates page/glyph_table.js, which `./lab test tours` maintains.
std::string glyphs_for_page();

}  // namespace octet::view
