#pragma once

#include <optional>
#include <string>
#include <vector>

namespace octet::plot {

/// Coordinates must be finite and non-negative. The line is interrupted where `y` is missing, or
/// where a coordinate is 0 on a logarithmic axis.
struct Point {
  double x = 0;
  std::optional<double> y = {};
};

/// A linear axis starts at 0.
struct Axis {
  std::string label;  // should include the unit
  bool is_logarithmic = false;
  double min_step = 0.001;  // minimum tick spacing on a linear vertical axis
};

struct Line {
  std::string name;                // for the legend; may be empty
  std::vector<Point> points = {};  // from left to right
  bool is_limit = false;           // drawn gray and dashed
};

/// A plot with one vertical axis and up to eight lines, not counting lines that show a limit.
struct Panel {
  Axis y;
  std::vector<Line> lines = {};
};

/// A shaded range of the horizontal axis.
struct Period {
  std::string name;
  double begin = 0;
  double end = 0;
};

/// Vertically stacked panels that share a horizontal axis.
struct Chart {
  std::string title = {};   // up to about 50 characters; may be empty
  std::string description;  // alternative text for screen readers
  Axis x;
  std::vector<Panel> panels = {};
  std::vector<Period> periods = {};  // with at most two names, each of which gets a shade
};

/// Deterministically renders a standalone SVG that fits a phone and supports dark mode.
std::string to_svg(const Chart& chart);

}  // namespace octet::plot
