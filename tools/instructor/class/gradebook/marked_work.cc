#include "tools/instructor/class/gradebook/marked_work.h"

#include <fmt/format.h>

namespace octet::classroom {
namespace {

std::optional<Mark> mark_of(const std::string& student, const plan::Team& team,
                            const Marks& marks) {
  if (marks.contains(student)) {
    const Mark& own = marks.at(student);
    return own.partner.empty() ? own : marks.at(own.partner);
  }

  std::optional<Mark> shared;
  for (const std::string& partner : team) {
    if (!marks.contains(partner)) continue;
    const Mark mark = *mark_of(partner, team, marks);
    if (mark.is_excused) continue;
    if (shared && shared->points != mark.points)
      return Mark{.problem =
                      "the partners have different scores, so this student needs a separate one"};
    shared = mark;
  }
  return shared;
}

std::string problem_with(const Mark& mark, const plan::Assignment& assignment) {
  if (mark.points <= assignment.max_points()) return mark.problem;
  return fmt::format("stale, because {} points now exceed the maximum; grade {} again", mark.points,
                     assignment.name);
}

}  // namespace

MarkedWork marked_work(const std::string& student, const plan::Assignment& assignment,
                       const Records& records) {
  const Marks& marks = records.marks.at(assignment.name);
  TeamWork work{.team = assignment.team_of(student), .known_until = plan::Timestamp::max()};
  work.cutoffs = assignment.cutoffs_for(work.team);
  work.publication = publication_of(student, assignment, records);
  for (const auto& [name, each] : marks)
    work.class_collected = std::max(work.class_collected, each.time);

  const std::optional<Mark> mark = mark_of(student, work.team, marks);
  work.is_excused = assignment.excused.contains(student) ||
                    (mark && mark->is_excused && !assignment.correction_for(student).points);
  if (!mark || mark->is_absent) {
    work.absence = mark ? mark->problem : "no score has been recorded";
    if (assignment.has_deadline()) work.known_until = work.class_collected;
    return {work};
  }

  work.problem = problem_with(*mark, assignment);
  if (!work.problem.empty()) return {work};

  // A zero from before her deadline may only mean that she hasn't had her turn, as with a makeup
  // exam.
  const bool is_zero = mark->points == 0;
  if (is_zero && assignment.has_deadline() && mark->time < work.cutoffs.front())
    work.known_until = mark->time;

  work.versions = {{.id = "mark", .late_days = mark->late_days, .upload = {.time = mark->time}}};
  const RawScore score{.points = mark->points,
                       .problem = is_zero ? "no points were earned" : "",
                       .comment = mark->comment,
                       .ungraded = mark->ungraded};
  return {work, {{"mark", score}}};
}

}  // namespace octet::classroom
