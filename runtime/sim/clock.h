#pragma once

#include "runtime/node.h"

namespace octet::sim {

/// The two clocks of a node. They show the time of the world until drift() or jump() changes them.
class Clock {
 public:
  /// What the monotonic clock shows at this time of the world.
  Time now(Duration world) const { return Time(base_ + local(world - since_)); }

  WallTime wall(Duration world) const { return WallTime(now(world).time_since_epoch() + offset_); }

  /// A time of the world, from `world` on, at which the clock shows `time`, or a moment more.
  Duration when(Time time, Duration world) const {
    const std::int64_t left = (time - now(world)).count();
    if (left <= 0) return world;
    const std::int64_t speed = million + drift_ppm_;
    world += Duration(left / speed * million + left % speed * million / speed);
    while (now(world) < time) ++world;
    return world;
  }

  /// From now on the clocks run fast by this many parts per million, or slow if negative; at least
  /// -500,000.
  void drift(std::int64_t parts_per_million, Duration world) {
    base_ = now(world).time_since_epoch();
    since_ = world;
    drift_ppm_ = parts_per_million;
  }

  /// Moves the wall clock and not the monotonic clock.
  void jump(Duration by) { offset_ += by; }

 private:
  static constexpr std::int64_t million = 1'000'000;

  Duration local(Duration world) const {
    return Duration(world.count() + world.count() / million * drift_ppm_ +
                    world.count() % million * drift_ppm_ / million);
  }

  Duration since_{};  // world time of the last change
  Duration base_{};   // what the clock showed then
  std::int64_t drift_ppm_ = 0;
  Duration offset_{};
};

}  // namespace octet::sim
