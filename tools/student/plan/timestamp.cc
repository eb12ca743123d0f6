#include "tools/student/plan/timestamp.h"

#include <algorithm>
#include <regex>

#include "tools/student/plan/schedule.h"

namespace octet::plan {
namespace {

absl::Time to_absl(Timestamp time) {
  return absl::FromUnixSeconds(time.time_since_epoch().count());
}

}  // namespace

Timestamp now() {
  return std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
}

std::optional<TimeZone> TimeZone::named(const std::string& name) {
  TimeZone zone;
  if (name == "AoE") return zone;
  // We allow only zone names. Abseil would also accept file paths and "localtime", which would make
  // deadlines depend on the machine.
  if (!std::regex_match(name, std::regex(R"([A-Z][\w/+-]*)"))) return std::nullopt;
  if (!absl::LoadTimeZone(name, &zone.zone_)) return std::nullopt;
  return zone;
}

std::optional<Timestamp> TimeZone::read(const std::string& text) const {
  static const std::regex pattern(
      R"((.{10})(?:[ T]([01]\d|2[0-3]):([0-5]\d)(?::([0-5]\d)(?:\.\d+)?)?)"
      R"((?: ?(Z|([+-])(\d\d):?(\d\d)))?)?)");

  std::smatch found;
  if (!std::regex_match(text, found, pattern)) return std::nullopt;
  const std::optional<Date> day = read_date(found[1]);
  if (!day) return std::nullopt;

  const auto number = [&](std::size_t i) { return found[i].matched ? std::stoi(found[i]) : 0; };
  const std::chrono::seconds time(found[2].matched ? 3600 * number(2) + 60 * number(3) + number(4)
                                                   : 24 * 3600 - 1);
  const std::chrono::minutes zone(60 * number(7) + number(8));
  if (found[5].matched) return *day + time + (found[6] == "-" ? zone : -zone);
  return from_wall_clock(absl::ToCivilSecond(to_absl(*day + time), absl::UTCTimeZone()));
}

std::string TimeZone::to_text(Timestamp time) const {
  return absl::FormatTime("%Y-%m-%d %H:%M %z", to_absl(time), zone_);
}

std::chrono::sys_days TimeZone::date_of(Timestamp time) const {
  const std::chrono::seconds offset(zone_.At(to_absl(time)).offset);
  return std::chrono::floor<std::chrono::days>(time + offset);
}

Timestamp TimeZone::add_days(Timestamp time, int count) const {
  if (count == 0) return time;
  const std::chrono::seconds shift = std::chrono::days(count);
  return from_wall_clock(absl::ToCivilSecond(to_absl(time), zone_) + shift.count());
}

Timestamp TimeZone::from_wall_clock(absl::CivilSecond shown) const {
  // A time that is skipped or repeated by a daylight saving change has two interpretations. We take
  // the later one, which favors the student.
  const absl::TimeZone::TimeInfo time = zone_.At(shown);
  return Timestamp(std::chrono::seconds(absl::ToUnixSeconds(std::max(time.pre, time.post))));
}

}  // namespace octet::plan
