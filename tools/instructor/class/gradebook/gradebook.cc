#include "tools/instructor/class/gradebook/gradebook.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "tools/instructor/class/gradebook/free_days.h"
#include "tools/instructor/class/gradebook/marked_work.h"

namespace octet::classroom {
namespace {

/// The entries that a student can have for one assignment, each of which uses more free days than
/// the one before and earns more points.
using Choices = std::vector<GradebookEntry>;

double worth_of(const GradebookEntry& entry, const plan::Assignment& assignment) {
  return assignment.weight * entry.points.value_or(0) / assignment.full_points();
}

Choices choices_of(const plan::Course& course, const plan::Assignment& assignment,
                   const std::string& student, const TeamWork& work, const VersionScores& scores) {
  const auto entry_with = [&](int free_days) {
    return entry_of(course, assignment, student, work, scores, free_days);
  };
  const GradebookEntry best = entry_with(course.free_late_days);
  if (best.free_days == 0) return {best};

  Choices choices = {entry_with(0)};
  for (int days = 1; days <= best.free_days; ++days) {
    GradebookEntry entry = entry_with(days);
    if (entry.points.value_or(0) > choices.back().points.value_or(0))
      choices.push_back(std::move(entry));
  }
  return choices;
}

/// Stands in for an entry that we can't compute at the moment, as after a change of its URL.
GradebookEntry entry_from(const PublishedGrade& grade, const GradebookEntry& pending) {
  return {
      .status = Status::final,
      .points = grade.points,
      .rule = grade.rule,
      .warnings = {"the final grade stands; otherwise it would be pending (" + pending.waits_for +
                   ")"},
      .free_days = grade.free_days,
      .score = RawScore{.points = grade.raw_points, .commit = grade.commit, .file = grade.file}};
}

class RowMaker {
 public:
  RowMaker(const plan::Course& course, const Records& records,
           const std::map<std::string, RawScores>& scores, const Gradebook& book)
      : course_(course), records_(records), scores_(scores), graded_(book.assignments) {
    for (const plan::Assignment* const each : graded_) {
      if (each->kind == plan::AssignmentKind::lab)
        labs_[each->name] = work_of_class(*each, records, scores.at(each->name));
    }
  }

  GradebookRow row_of(const std::string& student) const {
    std::vector<Choices> choices;
    std::vector<std::vector<Spending>> options;
    int budget = course_.free_late_days;
    for (const plan::Assignment* const assignment : graded_) {
      const Choices& all = choices.emplace_back(choices_in(*assignment, student));
      budget -= all.front().free_days;
      options.emplace_back();
      for (const GradebookEntry& entry : all)
        options.back().push_back(
            {entry.free_days - all.front().free_days, worth_of(entry, *assignment)});
    }

    const std::vector<std::size_t> chosen = best_spending(options, std::max(budget, 0));
    GradebookRow row{.free_days_left = course_.free_late_days};
    for (std::size_t i = 0; i < choices.size(); ++i) {
      row.entries.push_back(choices[i][chosen[i]]);
      row.free_days_left = std::max(0, row.free_days_left - row.entries.back().free_days);
    }

    const plan::Assignment* const rival = first_unsettled(row);
    for (std::size_t i = 0; i < choices.size(); ++i) {
      if (rival != nullptr && choices[i].size() > 1) wait_for(*rival, row.entries[i]);
      keep_final(*graded_[i], student, row.entries[i]);
    }

    row.total = total_of(row.entries, graded_);
    row.is_final = std::ranges::count(row.entries, Status::final, &GradebookEntry::status) ==
                   std::ssize(course_.assignments);
    return row;
  }

 private:
  Choices choices_in(const plan::Assignment& assignment, const std::string& student) const {
    const bool is_lab = assignment.kind == plan::AssignmentKind::lab;
    const MarkedWork marked = is_lab ? MarkedWork() : marked_work(student, assignment, records_);
    const TeamWork& work = is_lab ? labs_.at(assignment.name).at(student) : marked.work;
    const Choices choices =
        choices_of(course_, assignment, student, work,
                   is_lab ? scores_.at(assignment.name).versions : marked.scores);

    const PublishedGrade* const grade = work.publication.final_grade();
    const GradebookEntry& best = choices.back();
    if (grade == nullptr || best.outcome() || contradicts(best, assignment, *grade) ||
        best.is_excused)
      return choices;
    return {entry_from(*grade, best)};
  }

  /// New questions about a final grade go on the closing list, but don't unsettle it.
  void keep_final(const plan::Assignment& assignment, const std::string& student,
                  GradebookEntry& entry) const {
    const Publication publication = publication_of(student, assignment, records_);
    const PublishedGrade* const grade = publication.final_grade();
    if (grade == nullptr || entry.status == Status::final || contradicts(entry, assignment, *grade))
      return;

    entry.status = Status::final;
    entry.points = grade->points;
    entry.waits_for.clear();
    if (entry.rule.empty()) entry.rule = grade->rule;
  }

  /// Returns the first assignment whose need for free days can still change, or null.
  const plan::Assignment* first_unsettled(const GradebookRow& row) const {
    for (const plan::Assignment& assignment : course_.assignments) {
      const auto column = std::ranges::find(graded_, &assignment);
      const bool is_settled =
          column != graded_.end() && row.entries[column - graded_.begin()].status == Status::final;
      if (!is_settled && assignment.max_late_days > 0) return &assignment;
    }
    return nullptr;
  }

  static void wait_for(const plan::Assignment& rival, GradebookEntry& entry) {
    if (entry.status != Status::final) return;
    entry.status = Status::provisional;
    entry.waits_for =
        fmt::format("its free late days can still move to {} if that raises the total", rival.name);
  }

  const plan::Course& course_;
  const Records& records_;
  const std::map<std::string, RawScores>& scores_;
  const std::vector<const plan::Assignment*>& graded_;
  std::map<std::string, plan::ByStudent<TeamWork>> labs_;  // by name
};

}  // namespace

bool contradicts(const GradebookEntry& entry, const plan::Assignment& assignment,
                 const PublishedGrade& grade) {
  if (entry.is_excused || grade.is_excused) return entry.is_excused != grade.is_excused;
  return assignment.full_points() != grade.full_points ||
         entry.outcome().value_or(grade.points) != grade.points;
}

std::optional<double> total_of(const std::vector<GradebookEntry>& entries,
                               const std::vector<const plan::Assignment*>& assignments) {
  double sum = 0;
  double weights = 0;
  for (const auto& [entry, assignment] : std::views::zip(entries, assignments)) {
    if (entry.is_excused) continue;
    if (!entry.points) return std::nullopt;
    sum += worth_of(entry, *assignment);
    weights += assignment->weight;
  }

  if (std::ranges::all_of(entries, &GradebookEntry::is_excused)) return std::nullopt;
  return weights == 0 ? 0 : rounded(100 * sum / weights);
}

Gradebook make_gradebook(const plan::Course& course, const Records& records,
                         const std::map<std::string, RawScores>& scores) {
  Gradebook book;
  for (const plan::Assignment& assignment : course.assignments) {
    const bool is_graded = assignment.kind == plan::AssignmentKind::lab
                               ? scores.contains(assignment.name)
                               : records.marks.contains(assignment.name);
    if (is_graded) book.assignments.push_back(&assignment);
  }

  const RowMaker rows(course, records, scores, book);
  for (const std::string& student : students_of(course, records))
    book.rows[student] = rows.row_of(student);
  return book;
}

const GradebookEntry& Gradebook::entry(const std::string& student,
                                       const std::string& assignment) const {
  const auto column = std::ranges::find(assignments, assignment, &plan::Assignment::name);
  return rows.at(student).entries.at(column - assignments.begin());
}

plan::ByStudent<GradebookEntry> Gradebook::column(const std::string& assignment) const {
  plan::ByStudent<GradebookEntry> entries;
  for (const auto& [student, row] : rows) entries[student] = entry(student, assignment);
  return entries;
}

}  // namespace octet::classroom
