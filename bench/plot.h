#pragma once

#include <string>
#include <vector>

#include "bench/samples.h"

namespace octet::bench {

/// One line of a plot.
struct Series {
  struct Point {
    double x = 0;
    double y = 0;
  };
  std::string name;
  std::vector<Point> points = {};  // from left to right, at least one
  bool is_bound = false;  // what nothing can go beyond: drawn as a dashed line without marks
};

struct Axis {
  std::string label;
  bool is_logarithmic = false;  // then all values are above 0
};

struct Plot {
  std::string title;
  Axis x;
  Axis y;
  std::vector<Series> series = {};
};

/// A bar from 0 to a median, with a line from the minimum to the maximum.
struct Bar {
  std::string name;
  Summary value;
  std::string text = {};  // beside it
};

/// An SVG element, which gnuplot draws. Throws std::runtime_error if that fails.
std::string svg(const Plot& plot);
std::string svg(const std::vector<Bar>& bars);

/// A whole SVG file, with the plots side by side below their titles.
std::string picture(const std::vector<Plot>& plots);

}  // namespace octet::bench
