#include "tools/instructor/class/gradebook/publication.h"

#include <fmt/format.h>

#include <ranges>

namespace octet::classroom {
namespace {

std::string cause_of_change(const PublishedGrade& before, const PublishedGrade& after) {
  if (before.commit != after.commit) return "another commit counts";
  if (before.raw_points != after.raw_points) return "a regrade or new work has another score";
  return fmt::format("another rule applied ({})", after.rule);
}

std::vector<std::string> changes_in(const std::vector<PublishedGrade>& grades,
                                    const GradebookEntry& entry, const plan::TimeZone& zone) {
  std::vector<std::string> changes;
  for (std::size_t i = 1; i < grades.size(); ++i) {
    const PublishedGrade& before = grades[i - 1];
    changes.push_back(fmt::format("it was {} ({}) until {}, and changed because {}",
                                  amount_of(before), before.rule, zone.to_text(grades[i].time),
                                  cause_of_change(before, grades[i])));
  }
  if (entry.status == Status::pending && !grades.empty()) {
    changes.push_back(fmt::format("it was {} ({}) before it became pending again",
                                  amount_of(grades.back()), grades.back().rule));
  }
  return changes;
}

}  // namespace

std::string amount_of(const PublishedGrade& grade) {
  return grade.is_excused ? "excused" : fmt::format("{} points", grade.points);
}

std::vector<std::string> publish(Gradebook& book, Publications& publications, plan::Timestamp now) {
  std::vector<std::string> news;
  for (auto& [student, row] : book.rows) {
    for (auto [entry, assignment] : std::views::zip(row.entries, book.assignments)) {
      Publication& publication = publications[assignment->name][student];
      const std::vector<PublishedGrade>& grades = publication.grades;
      const std::size_t count = grades.size();

      // A final grade that we couldn't recompute keeps its old evidence.
      if (entry.is_settled || entry.status == Status::provisional) {
        const RawScore score = entry.score.value_or(RawScore());
        publication.add({now, entry.points.value_or(0), entry.rule, score.points, score.commit,
                         score.file, assignment->full_points(), entry.free_days, entry.is_excused});
      }
      if (count > 0 && grades.size() > count) {
        news.push_back(fmt::format("{}: {} in {} (was {})", student, amount_of(grades.back()),
                                   assignment->name, amount_of(grades[count - 1])));
      }

      if (entry.status != Status::final) {
        publication.final_since = {};
      } else if (publication.final_grade() == nullptr || grades.size() > count) {
        publication.final_since = now;
      }
      entry.changes = changes_in(grades, entry, assignment->zone);
    }
  }

  for (auto& [name, students] : publications) {
    if (book.has(name)) continue;
    for (auto& [student, publication] : students) publication.final_since = {};
  }
  return news;
}

void note_shown(const Gradebook& book, const std::string& assignment, Publications& publications) {
  for (auto& [student, publication] : publications[assignment]) publication.shown.clear();
  for (const auto& [student, row] : book.rows) {
    for (const Question& question : book.entry(student, assignment).questions)
      publications[assignment][student].shown.insert(question.key);
  }
}

std::size_t confirm_shown(const std::string& assignment, Publications& publications,
                          plan::Timestamp now) {
  std::size_t count = 0;
  for (auto& [student, publication] : publications[assignment]) {
    if (!publication.shown.empty()) ++count;
    for (const std::string& key : publication.shown) publication.confirmed.emplace(key, now);
    publication.shown.clear();
  }
  return count;
}

}  // namespace octet::classroom
