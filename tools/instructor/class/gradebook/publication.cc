#include "tools/instructor/class/gradebook/publication.h"

#include <fmt/format.h>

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
    changes.push_back(fmt::format("it was {} points ({}) until {}, and changed because {}",
                                  before.points, before.rule, zone.to_text(grades[i].time),
                                  cause_of_change(before, grades[i])));
  }
  if (!entry.points && !grades.empty()) {
    changes.push_back(fmt::format("it was {} points ({}) before it became pending again",
                                  grades.back().points, grades.back().rule));
  }
  return changes;
}

}  // namespace

std::vector<std::string> publish(Gradebook& book, Publications& publications, plan::Timestamp now) {
  std::vector<std::string> news;
  for (auto& [student, row] : book.rows) {
    for (std::size_t i = 0; i < row.entries.size(); ++i) {
      const plan::Assignment& assignment = *book.assignments[i];
      GradebookEntry& entry = row.entries[i];
      std::vector<PublishedGrade>& grades = publications[assignment.name][student].grades;

      if (entry.points && !grades.empty() && grades.back().points != *entry.points) {
        news.push_back(fmt::format("{}: {} points in {} (was {})", student, *entry.points,
                                   assignment.name, grades.back().points));
      }
      if (entry.points && (grades.empty() || grades.back().points != *entry.points)) {
        const RawScore score = entry.score.value_or(RawScore());
        grades.push_back({now, *entry.points, entry.rule, score.points, score.commit});
      }
      entry.changes = changes_in(grades, entry, assignment.zone);
    }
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
