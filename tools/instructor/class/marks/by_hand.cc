#include "tools/instructor/class/marks/by_hand.h"

#include <fmt/format.h>

#include "runtime/text/count_of.h"
#include "tools/instructor/class/intake.h"
#include "tools/instructor/class/marks/score_table.h"
#include "tools/instructor/class/reports/reports.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

std::string late_days_text(const Mark& mark) {
  return count_of(static_cast<std::size_t>(mark.late_days), "late day");
}

/// Returns why a score can't be added, or "" if it can.
std::string conflict_of(const std::string& student, const Mark& mark, const Marks& saved) {
  const auto old = saved.find(student);
  if (old == saved.end() || !old->second.partner.empty()) return {};
  if (old->second.points == mark.points && old->second.late_days == mark.late_days) return {};
  return fmt::format("{} already has {} points with {}; to replace them, add --regrade", student,
                     old->second.points, late_days_text(old->second));
}

Marks record_marks(const lab::Project& project, Job& job) {
  Intake intake(project, job);
  Enrollment& enrollment = intake.enrollment();
  intake.resolve_course();
  const Marks saved = job.regrade ? Marks() : intake.saved_marks();

  Marks marks;
  for (const fs::path& file : job.sources) {
    for (auto& [who, where, mark] : read_scores(fs::proximate(file), job.assignment, job.column)) {
      const std::string student = enrollment.find(who, where);
      if (student.empty()) continue;

      // A correction settles a cell that isn't a score, such as Canvas's EX for an excused student.
      if (!mark.problem.empty() && job.assignment.correction_for(student).points) continue;

      mark.time = job.clock();
      std::string problem = mark.problem.empty() ? conflict_of(student, mark, saved) : mark.problem;
      if (!marks.emplace(student, mark).second) problem = student + " already has a score";
      if (!problem.empty()) enrollment.reject(where, problem);
    }
  }

  intake.accept();
  RecordsFolder(job.root).add_marks(job.assignment.name, marks);
  return marks;
}

}  // namespace

void grade_by_hand(const lab::Project& project, Job job) {
  claim_for_term(job.root, job.course);
  const Marks marks = record_marks(project, job);

  for (const auto& [student, mark] : marks) {
    if (mark.late_days > 0)
      fmt::print("{}: {} points with {}\n", student, mark.points, late_days_text(mark));
  }
  fmt::print("recorded {}\n", count_of(marks.size(), "score"));
  write_all_reports(project, job);
}

}  // namespace octet::classroom
