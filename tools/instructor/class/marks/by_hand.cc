#include "tools/instructor/class/marks/by_hand.h"

#include <fmt/format.h>

#include "runtime/text/count_of.h"
#include "tools/instructor/class/intake.h"
#include "tools/instructor/class/marks/score_table.h"
#include "tools/instructor/class/reports/reports.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

std::string describe(const Mark& mark) {
  if (mark.is_excused) return "an excusal";
  return fmt::format("{} points with {}", mark.points,
                     count_of(static_cast<std::size_t>(mark.late_days), "late day"));
}

News read_marks(const lab::Project& project, Job& job) {
  Intake intake(project, job);
  Enrollment& enrollment = intake.enrollment();
  intake.resolve_course();
  Marks saved = intake.saved_marks();
  std::erase_if(saved, [](auto& each) {
    return !each.second.partner.empty() || !each.second.problem.empty();
  });

  News news{.marks = Marks()};
  for (const fs::path& file : job.sources) {
    for (auto& [who, where, mark] : read_scores(fs::proximate(file), job.assignment, job.column)) {
      const std::string student = enrollment.find(who, where);
      if (student.empty() || (mark && !mark->problem.empty() && saved.contains(student))) continue;

      // A correction settles a cell that isn't a score.
      if (!mark) {
        if (!job.assignment.correction_for(student).points) enrollment.reject(where, mark.error());
        continue;
      }

      mark->time = job.clock();
      if (!news.marks->emplace(student, *mark).second)
        enrollment.reject(where, student + " already has a score");
      if (!saved.contains(student) || describe(saved.at(student)) == describe(*mark)) continue;

      news.reopened.merge(job.assignment.team_of(student));
      if (job.regrade) continue;
      enrollment.reject(
          where, fmt::format("{} already has {}; to give her {} instead, add --regrade", student,
                             describe(saved.at(student)), describe(*mark)));
    }
  }

  intake.accept();
  return news;
}

}  // namespace

void grade_by_hand(const lab::Project& project, Job job) {
  claim_for_term(job.root, job.course);
  const News news = read_marks(project, job);
  write_all_reports(project, job, news);

  for (const auto& [student, mark] : *news.marks) {
    if (mark.late_days > 0 || mark.is_excused) fmt::print("{}: {}\n", student, describe(mark));
  }
  fmt::print("recorded {}\n", count_of(news.marks->size(), "score"));
}

}  // namespace octet::classroom
