#include "tools/instructor/class/gradebook/marked_work.h"

#include <fmt/format.h>

namespace octet::classroom {
namespace {

std::optional<Mark> mark_of(const std::string& student, const plan::Team& team,
                            const Marks& marks) {
  if (marks.contains(student)) return marks.at(student);

  std::optional<Mark> shared;
  for (const std::string& partner : team) {
    if (!marks.contains(partner)) continue;
    if (shared && shared->points != marks.at(partner).points)
      return Mark{.problem = "her partners have different scores, so she needs one of her own"};
    shared = marks.at(partner);
  }
  return shared;
}

std::string problem_with(const std::optional<Mark>& mark, const plan::Assignment& assignment) {
  if (!mark) return "no score has been recorded";
  if (mark->points <= assignment.max_points()) return mark->problem;
  return fmt::format("stale, because {} points now exceed the maximum; grade {} again",
                     mark->points, assignment.name);
}

}  // namespace

MarkedWork marked_work(const std::string& student, const plan::Assignment& assignment,
                       const Marks& marks) {
  TeamWork work{.team = assignment.team_of(student), .known_until = plan::Timestamp::max()};
  work.cutoffs = assignment.cutoffs_for(work.team);

  const std::optional<Mark> mark = mark_of(student, work.team, marks);
  work.problem = problem_with(mark, assignment);
  if (!work.problem.empty()) return {work};

  // A zero from before her deadline may only mean that she hasn't had her turn, as with a makeup
  // exam.
  const bool is_zero = mark->points == 0;
  if (is_zero && assignment.has_deadline() && mark->time < work.cutoffs.front())
    work.known_until = mark->time;

  work.versions = {{.id = "mark", .late_days = mark->late_days, .upload = {.time = mark->time}}};
  const RawScore score{.points = mark->points,
                       .problem = is_zero ? "no points were earned" : "",
                       .comment = mark->comment};
  return {work, {{"mark", score}}};
}

}  // namespace octet::classroom
