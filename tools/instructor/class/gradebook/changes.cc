#include "tools/instructor/class/gradebook/changes.h"

#include <fmt/format.h>

#include <ranges>

#include "tools/instructor/class/gradebook/publication.h"

namespace octet::classroom {
namespace {

/// Returns the assignment with this name, or one without any decisions.
plan::Assignment assignment_in(const plan::Course& course, const std::string& name) {
  const auto found = std::ranges::find(course.assignments, name, &plan::Assignment::name);
  return found == course.assignments.end() ? plan::Assignment{.due = {}} : *found;
}

std::vector<std::string> losses_of(const std::string& student, const plan::Assignment& before,
                                   const plan::Assignment& after) {
  std::vector<std::string> losses;
  const plan::Correction had = before.correction_for(student);
  const plan::Correction has = after.correction_for(student);
  if (had.points && !has.points)
    losses.push_back(fmt::format("the correction to {} points", *had.points));
  if (had.late_days && !has.late_days && !has.points)
    losses.push_back(fmt::format("the correction to {} late days", *had.late_days));

  const plan::Timestamp due = before.cutoffs_for(before.team_of(student)).front();
  if (due > before.due && due > after.cutoffs_for(after.team_of(student)).front())
    losses.push_back("the extension until " + before.zone.to_text(due));
  if (before.excused.contains(student)) losses.emplace_back("the excusal");
  return after.excused.contains(student) ? std::vector<std::string>() : losses;
}

std::string proposal_in(const GradebookEntry& entry, const plan::Assignment& assignment) {
  if (entry.is_excused) return "excused";
  if (!entry.outcome()) return fmt::format("pending, out of {}", assignment.full_points());
  return fmt::format("{} of {} ({})", *entry.outcome(), assignment.full_points(),
                     entry.explanation());
}

/// Returns the total that a row of final grades has had so far, if it was complete.
std::optional<double> accepted_total(const plan::Course& accepted, const Gradebook& book,
                                     const std::string& student) {
  std::vector<GradebookEntry> entries;
  std::vector<const plan::Assignment*> assignments;
  for (const plan::Assignment& assignment : accepted.assignments) {
    if (!book.has(assignment.name)) return std::nullopt;
    entries.push_back(book.entry(student, assignment.name));
    assignments.push_back(&assignment);
  }
  return total_of(entries, assignments);
}

}  // namespace

void reopen_corrected(const plan::Course& accepted, const plan::Course& course,
                      Publications& publications) {
  for (const plan::Assignment& assignment : course.assignments) {
    const plan::Assignment before = assignment_in(accepted, assignment.name);
    for (auto& [student, publication] : publications[assignment.name]) {
      // A correction that merely reaches a new partner wasn't written for her.
      const plan::Correction has = assignment.correction_for(student);
      const plan::Correction had = before.correction_for(has.student);
      const bool is_corrected = has.points != had.points || has.late_days != had.late_days;
      const bool is_excused =
          assignment.excused.contains(student) && !before.excused.contains(student);
      if (is_corrected || is_excused) publication.final_since = {};
    }
  }
}

std::vector<std::string> lost_decisions(const plan::Course& accepted, const plan::Course& course,
                                        const plan::Names& enrolled) {
  std::vector<std::string> lines;
  for (const plan::Assignment& before : accepted.assignments) {
    plan::Names students;
    for (const auto& [name, each] : before.corrections) students.merge(before.team_of(name));
    for (const auto& [name, each] : before.extensions) students.merge(before.team_of(name));
    students.insert_range(std::views::keys(before.excused));

    const plan::Assignment after = assignment_in(course, before.name);
    for (const std::string& student : students) {
      if (!enrolled.contains(student)) continue;
      for (const std::string& loss : losses_of(student, before, after))
        lines.push_back(fmt::format("{}: {} would lose {}", before.name, student, loss));
    }
  }
  return lines;
}

std::vector<std::string> changed_finals(const plan::Course& accepted, const Gradebook& book,
                                        const Publications& publications) {
  std::vector<std::string> lines;
  plan::ByStudent<std::size_t> counts;  // of final grades
  for (const auto& [name, students] : publications) {
    const auto assignment = std::ranges::find(book.assignments, name, &plan::Assignment::name);
    for (const auto& [student, publication] : students) {
      const PublishedGrade* const grade = publication.final_grade();
      if (grade == nullptr || !book.rows.contains(student)) continue;
      ++counts[student];
      if (book.has(name) && !contradicts(book.entry(student, name), **assignment, *grade)) continue;

      lines.push_back(fmt::format(
          "{}: the final grade of {} would change from {} to {}", name, student, amount_of(*grade),
          book.has(name) ? proposal_in(book.entry(student, name), **assignment)
                         : "nothing, since the course file lacks this assignment"));
    }
  }

  for (const auto& [student, row] : book.rows) {
    if (counts[student] != accepted.assignments.size() || counts[student] != row.entries.size())
      continue;
    const std::optional<double> total = accepted_total(accepted, book, student);
    if (total && row.total && total != row.total)
      lines.push_back(
          fmt::format("the new weights would change the final total of {} from {} to {}", student,
                      *total, *row.total));
  }
  return lines;
}

}  // namespace octet::classroom
