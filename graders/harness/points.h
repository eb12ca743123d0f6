#pragma once

#include <fmt/format.h>

#include <cmath>
#include <compare>
#include <cstdint>

namespace octet::grading {

/// Maximum percentage of a part's points that a solution can earn if it violates a safety rule.
inline constexpr int default_safety_cap = 70;

/// A score, counted in hundredths of a point so that sums and comparisons are exact. It is printed
/// without trailing zeros: "7", "7.5", "7.33".
class Points {
 public:
  constexpr Points() = default;
  constexpr Points(int whole) : hundredths_(100 * std::int64_t{whole}) {}
  Points(double) = delete;

  /// Returns points * weight / total_weight, rounded down so that full marks require every test to
  /// pass.
  static constexpr Points share(int points, int weight, int total_weight) {
    Points result(points);
    result.hundredths_ = total_weight == 0 ? 0 : result.hundredths_ * weight / total_weight;
    return result;
  }

  /// Use this inexact value for statistics and formatting, but not for adding or comparing scores.
  constexpr double value() const { return static_cast<double>(hundredths_) / 100; }

  constexpr Points& operator+=(Points other) {
    hundredths_ += other.hundredths_;
    return *this;
  }
  friend constexpr Points operator+(Points left, Points right) { return left += right; }
  friend constexpr Points operator-(Points left, Points right) {
    left.hundredths_ -= right.hundredths_;
    return left;
  }
  friend constexpr auto operator<=>(Points, Points) = default;

  /// In JSON, a whole score is an integer.
  template <class Json>
  friend void to_json(Json& json, Points points) {
    json = points.hundredths_ % 100 == 0 ? Json(points.hundredths_ / 100) : Json(points.value());
  }
  template <class Json>
  friend void from_json(const Json& json, Points& points) {
    points.hundredths_ = std::llround(100 * json.template get<double>());
  }

 private:
  std::int64_t hundredths_ = 0;
};

}  // namespace octet::grading

template <>
struct fmt::formatter<octet::grading::Points> : fmt::formatter<double> {
  auto format(octet::grading::Points points, format_context& context) const {
    return formatter<double>::format(points.value(), context);
  }
};
