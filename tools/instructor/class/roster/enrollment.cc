#include "tools/instructor/class/roster/enrollment.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/instructor/class/roster/people.h"
#include "tools/shared/console/errors.h"

#include <algorithm>

namespace octet::classroom {

Enrollment::Enrollment(Roster roster, const plan::Course& course, bool enrolls_unknown)
    : roster_(std::move(roster)), file_(course.roster), enrolls_unknown_(enrolls_unknown) {
  if (file_.empty()) return;
  read_roster_file(course.dropped);
  check();
}

void Enrollment::read_roster_file(const plan::Names& dropped) {
  const Roster before = roster_;
  plan::ByStudent<ListedStudent> rows;  // by the label that she has had so far

  for (const ListedStudent& row : read_students(file_)) {
    const plan::Names known = before.matches(row.who);
    if (known.size() > 1) {
      reject(row.where, fmt::format("{} could be {}", row.who.label(), fmt::join(known, " or ")));
      continue;
    }

    // A student who is in two sections can have two identical rows.
    const auto [first, is_first] =
        rows.emplace(known.empty() ? row.who.label() : *known.begin(), row);
    if (!is_first && (!row.who.has_id() || first->second.who != row.who))
      reject(row.where, fmt::format("{} is also in {}", first->first, first->second.where));
    if (!is_first) continue;

    if (known.empty()) newcomers_.insert(roster_.add(row.who));
    if (!known.empty() && row.who.has_id()) roster_.update(*known.begin(), row.who);
  }
  if (newcomers_.empty()) return;

  // One of the new rows might be a student whom we know under another name.
  plan::Names gone;
  for (const std::string& name : dropped) gone.merge(before.matches({name}));
  for (const auto& [label, student] : before.students()) {
    if (rows.contains(label) || gone.contains(label)) continue;
    reject(file_, fmt::format("no row matches {}; put that name or ID into her row, or list her "
                              "under dropped in the course file",
                              label));
  }
}

std::string Enrollment::find(const Identity& who, const std::string& where) {
  return match(who, where, /*may_be_new=*/false);
}

std::string Enrollment::admit_uploader(const Identity& who, const std::string& where) {
  return match(who, where, is_first_collection_ || roster_.can_tell_apart(who));
}

std::string Enrollment::admit_listed(const Identity& who, const std::string& where) {
  return match(who, where, /*may_be_new=*/true);
}

std::string Enrollment::match(const Identity& who, const std::string& where, bool may_be_new) {
  const plan::Names found = roster_.matches(who);
  if (found.size() == 1) return *found.begin();

  if (!found.empty()) {
    reject(where, fmt::format("{} could be {}; use her ID instead", who.label(),
                              fmt::join(found, " or ")));
    return {};
  }
  if (file_.empty() && (may_be_new || enrolls_unknown_))
    return *newcomers_.insert(roster_.add(who)).first;

  has_unknown_ = true;
  reject(where, fmt::format("no student matches \"{}\"", who.label()));
  return {};
}

plan::Course Enrollment::resolved(plan::Course course, const std::set<std::string>& begun) {
  for (plan::Assignment& assignment : course.assignments) {
    const bool is_strict = begun.contains(assignment.name);
    assignment.teams = resolved_teams(assignment, is_strict);
    assignment.extensions = resolved_keys(assignment.extensions, is_strict);
    assignment.excused = resolved_keys(assignment.excused, is_strict);
    assignment.corrections = resolved_keys(assignment.corrections, is_strict);
    for (auto& [student, correction] : assignment.corrections) correction.student = student;
  }

  // A student may have left before we learned of her, so an unknown name is no error here.
  plan::Names dropped;
  for (const std::string& name : course.dropped) {
    if (!roster_.matches({name}).empty())
      dropped.insert(label_of(name, course.file, !begun.empty()));
  }
  course.dropped = std::move(dropped);
  return course;
}

std::string Enrollment::label_of(const std::string& name, const std::string& where,
                                 bool is_strict) {
  return is_strict || roster_.matches({name}).size() == 1 ? find({name}, where) : name;
}

std::vector<plan::Team> Enrollment::resolved_teams(const plan::Assignment& assignment,
                                                   bool is_strict) {
  std::vector<plan::Team> teams;
  plan::Names all;
  for (const plan::Team& names : assignment.teams) {
    plan::Team& team = teams.emplace_back();
    for (const std::string& name : names) {
      const std::string student = label_of(name, assignment.teams_where, is_strict);
      if (!all.insert(student).second && !student.empty() && is_strict)
        reject(assignment.teams_where, student + " is in a team already");
      team.insert(student);
    }
  }
  return teams;
}

template <class Decision>
plan::ByStudent<Decision> Enrollment::resolved_keys(const plan::ByStudent<Decision>& decisions,
                                                    bool is_strict) {
  plan::ByStudent<Decision> all;
  for (const auto& [name, decision] : decisions) {
    const std::string student = label_of(name, decision.where, is_strict);
    if (!all.emplace(student, decision).second && !student.empty() && is_strict)
      reject(decision.where, student + " appears twice; keep one");
  }
  return all;
}

void Enrollment::reject(const std::string& where, const std::string& problem) {
  std::string line = where + ": " + problem;
  if (!std::ranges::contains(problems_, line)) problems_.push_back(std::move(line));
}

void Enrollment::check() const {
  if (problems_.empty()) return;

  std::string advice;
  if (has_unknown_) {
    advice = file_.empty()
                 ? "\nIf they are all new students, add them with ./lab grade-class --enroll."
                 : fmt::format("\nIf one is a new student, add her to {}.",
                               std::filesystem::proximate(file_).string());
  }
  throw lab::Failure(fmt::format("nothing was changed; correct these first:\n{}{}",
                                 fmt::join(problems_, "\n"), advice));
}

}  // namespace octet::classroom
