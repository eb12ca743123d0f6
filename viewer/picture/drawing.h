#pragma once

#include <ostream>
#include <string_view>

#include "viewer/picture/layout.h"

/// SVG layers shared by run summaries and lesson figures.
namespace octet::view {

constexpr double names_baseline = -12;  // y of the lane names, which sit above the lanes

/// Opens the <svg> element with a white background, for legibility on dark pages. `description` is
/// the alternative text for screen readers.
void begin_svg(std::ostream& out, Point size, std::string_view title, std::string_view description);

/// Draws each lane's line, including the node's roles and outages.
void draw_lanes(std::ostream& out, const Layout& layout);

/// Labels the start of each role and term, and draws a legend at `legend_y`.
void draw_role_names(std::ostream& out, const Layout& layout, double legend_y);

/// Draws the legend for outage bands, starting at `left`.
void draw_outage_legend(std::ostream& out, const Layout& layout, Point left);

void draw_times(std::ostream& out, const Layout& layout);
void draw_arrows(std::ostream& out, const Layout& layout);
void draw_marks(std::ostream& out, const Layout& layout);

}  // namespace octet::view
