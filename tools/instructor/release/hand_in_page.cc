#include "tools/instructor/release/hand_in_page.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "runtime/text/count_of.h"

#include <algorithm>

namespace octet::release {
namespace {

std::string contents_cell(const plan::Assignment& assignment) {
  if (assignment.kind == plan::AssignmentKind::exam) return "a debugging exam";
  if (assignment.kind == plan::AssignmentKind::by_hand) return "graded by hand";
  return fmt::format("{}", fmt::join(lab::ids_of(assignment.stage.parts), ", "));
}

std::string assignment_rows(const plan::Course& course) {
  double total_weight = 0;
  for (const plan::Assignment& each : course.assignments) total_weight += each.weight;
  std::string rows;
  for (const plan::Assignment& each : course.assignments) {
    rows += fmt::format("| {} | {} | {} | {:.1f}% | {} |\n", each.name, contents_cell(each),
                        each.zone.to_text(each.due),
                        total_weight > 0 ? 100 * each.weight / total_weight : 0,
                        each.hidden.empty() ? "no" : "yes");
  }
  return rows;
}

std::string late_policy(const plan::Course& course) {
  int max_days = 0;
  for (const plan::Assignment& each : course.assignments)
    max_days = std::max(max_days, each.max_late_days);
  if (max_days == 0) return "Work that arrives after the deadline doesn't count.";
  return fmt::format(
      R"(You can hand in an assignment up to {} late. A late day ends at the same time of day as
the deadline. You have {} for the whole term, and each further day costs {}% of your
points for that assignment. Assignments count their days separately, even if they share a
deadline.

Late work never lowers your total. We keep whichever version scores best after its penalty,
and spend your free days where they save you the most. A later assignment can therefore take
them over if that raises your total, in which case the earlier grade goes down.)",
      count_of(static_cast<std::size_t>(max_days), "day"),
      count_of(static_cast<std::size_t>(course.free_late_days), "free late day"),
      course.late_penalty);
}

}  // namespace

std::string hand_in_page(const plan::Course& course) {
  return fmt::format(
      R"(# Handing in your work

| assignment | parts | due, with the offset from UTC | share of the total | hidden tests |
|---|---|---|---|---|
{}
## How to hand in

{}

We grade the files in the stage's `starter/` with the same tests that you have, plus any hidden
ones, and ignore any copies that you keep elsewhere. Before submitting, grade each part at home.
Adding `--sealed` runs it the way we do.

Your grade is that of the best commit or upload that you hand in on time, on any branch, so
you can safely start on the next assignment or try out an idea.

## Late days

{}
)",
      assignment_rows(course),
      course.hand_in.empty() ? "Your instructor will tell you where to submit." : course.hand_in,
      late_policy(course));
}

}  // namespace octet::release
