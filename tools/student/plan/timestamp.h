#pragma once

#include <absl/time/time.h>

#include <chrono>
#include <optional>
#include <string>

namespace octet::plan {

using Timestamp = std::chrono::sys_seconds;

Timestamp now();

/// The time zone of a course. Except for UTC and AoE, its rules come from the system's tz database.
class TimeZone {
 public:
  /// Anywhere on Earth (UTC-12), where a day ends only after it has ended for every student.
  TimeZone() = default;

  /// Looks up a zone such as "Europe/Berlin", "UTC" or "AoE", returning nullopt if this machine
  /// doesn't know it.
  static std::optional<TimeZone> named(const std::string& name);

  /// Parses "2027-02-14", "2027-02-14 18:00" or "2027-02-14 18:00:00 +0100", returning nullopt for
  /// invalid input. A date alone means the end of that day, and an ambiguous local time means the
  /// later occurrence.
  std::optional<Timestamp> read(const std::string& text) const;

  /// Formats `time` as "2027-02-14 23:59 +0100".
  std::string to_text(Timestamp time) const;

  /// The date that a calendar in this zone shows at `time`.
  std::chrono::sys_days date_of(Timestamp time) const;

  /// The same time of day, `count` calendar days later.
  Timestamp add_days(Timestamp time, int count) const;

 private:
  Timestamp from_wall_clock(absl::CivilSecond shown) const;

  absl::TimeZone zone_ = absl::FixedTimeZone(-12 * 60 * 60);
};

}  // namespace octet::plan
