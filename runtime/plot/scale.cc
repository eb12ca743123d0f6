#include "runtime/plot/scale.h"

#include <algorithm>
#include <cmath>

namespace octet::plot {
namespace {

/// Rounds `value` up to `unit` times one of 1, 2, 3, 5, 10, 20 and so on.
double round_up(double value, double unit) {
  for (double power = unit;; power *= 10) {
    for (const double digit : {1, 2, 3, 5}) {
      if (digit * power >= value) return digit * power;
    }
  }
}

}  // namespace

Scale Scale::horizontal(const Chart& chart) {
  std::vector<double> values = {0};
  for (const Panel& panel : chart.panels) {
    for (const Line& line : panel.lines) {
      for (const Point& point : line.points) values.push_back(point.x);
    }
  }
  if (chart.x.is_logarithmic) return logarithmic(values);

  Scale scale;
  scale.end_ = std::max(std::ranges::max(values), 1.0);
  const double step = round_up(scale.end_ / 6, 1);
  for (int i = 0; i * step <= scale.end_; ++i) scale.ticks_.push_back(i * step);
  return scale;
}

Scale Scale::vertical(const Panel& panel, double max_steps) {
  std::vector<double> values = {0};
  for (const Line& line : panel.lines) {
    for (const Point& point : line.points) values.push_back(point.y.value_or(0));
  }
  if (panel.y.is_logarithmic) return logarithmic(values);

  const double peak = std::ranges::max(values);
  const double step = round_up(peak / max_steps, panel.y.min_step);
  Scale scale;
  for (int i = 0; i < 2 || scale.ticks_.back() < peak; ++i) scale.ticks_.push_back(i * step);
  scale.end_ = scale.ticks_.back();
  return scale;
}

double Scale::share(double value) const {
  const double begin = ticks_.front();
  value = std::clamp(value, begin, end_);
  if (is_logarithmic_) return std::log(value / begin) / std::log(end_ / begin);
  return value / end_;
}

Scale Scale::logarithmic(std::vector<double> values) {
  std::erase(values, 0);
  if (values.empty()) values = {1};
  const auto [min, max] = std::ranges::minmax(values);

  Scale scale;
  scale.is_logarithmic_ = true;
  for (int i = 0; i < 2 || scale.ticks_.back() < max; ++i) {
    scale.ticks_.push_back(std::pow(10, std::floor(std::log10(min)) + i));
  }
  scale.end_ = scale.ticks_.back();
  return scale;
}

}  // namespace octet::plot
