#include "tools/student/plan/course.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "tools/shared/console/errors.h"

namespace octet::plan {

Team Assignment::team_of(const std::string& student) const {
  const auto team =
      std::ranges::find_if(teams, [&](const Team& each) { return each.contains(student); });
  return team == teams.end() ? Team{student} : *team;
}

std::vector<Timestamp> Assignment::cutoffs_for(const Team& team) const {
  Timestamp latest = due;
  for (const auto& [student, extension] : extensions) {
    if (team.contains(student)) latest = std::max(latest, extension.due);
  }

  std::vector<Timestamp> cutoffs;
  for (int day = 0; day <= max_late_days; ++day) cutoffs.push_back(zone.add_days(latest, day));
  return cutoffs;
}

Correction Assignment::correction_for(const std::string& student) const {
  if (corrections.contains(student)) return corrections.at(student);
  for (const auto& [partner, correction] : corrections) {
    if (team_of(student).contains(partner)) return correction;
  }
  return {};
}

double Assignment::max_points() const {
  double sum = points;
  for (const lab::Part& part : stage.parts) sum += part.points;
  return sum;
}

std::expected<void, std::string> Assignment::check_closed(Timestamp time) const {
  Team extended;
  for (const auto& [student, extension] : extensions) {
    if (time <= cutoffs_for({student}).back()) extended.insert(student);
  }

  const Timestamp last = cutoffs_for(extended).back();
  if (time > last) return {};
  return std::unexpected(
      fmt::format("the last deadline of {} is {}, counting late days{}{}", name, zone.to_text(last),
                  extended.empty() ? "" : " and the extension for ", fmt::join(extended, ", ")));
}

const Assignment& Course::assignment(const std::string& name) const {
  std::vector<std::string> names;
  for (const Assignment& each : assignments) {
    if (each.name == name) return each;
    names.push_back(each.name);
  }
  throw lab::UsageError(fmt::format("there is no assignment \"{}\"; {} has {}", name, file.string(),
                                    fmt::join(names, ", ")));
}

std::vector<std::string> Course::parts() const {
  std::vector<std::string> ids;
  for (const Assignment& each : assignments) {
    for (const lab::Part& part : each.stage.parts) ids.push_back(part.id);
  }
  return ids;
}

std::optional<Course> find_course(const std::string& option, const lab::Project& project) {
  if (option.empty() && !std::filesystem::exists("course.yaml")) return std::nullopt;
  return read_course(option.empty() ? "course.yaml" : option, project.stages());
}

}  // namespace octet::plan
