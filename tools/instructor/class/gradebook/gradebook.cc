#include "tools/instructor/class/gradebook/gradebook.h"

#include <fmt/format.h>

#include <algorithm>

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

class RowMaker {
 public:
  RowMaker(const plan::Course& course, const Records& records,
           const std::map<std::string, RawScores>& scores, const Gradebook& book)
      : course_(course), records_(records), scores_(scores), graded_(book.assignments) {}

  GradebookRow row_of(const std::string& student) const {
    std::vector<Choices> choices;
    std::vector<std::vector<Spending>> options;
    for (const plan::Assignment* const assignment : graded_) {
      choices.push_back(choices_in(*assignment, student));
      options.emplace_back();
      for (const GradebookEntry& entry : choices.back())
        options.back().push_back({entry.free_days, worth_of(entry, *assignment)});
    }

    const std::vector<std::size_t> chosen = best_spending(options, course_.free_late_days);
    GradebookRow row{.free_days_left = course_.free_late_days};
    for (std::size_t i = 0; i < choices.size(); ++i) {
      row.entries.push_back(choices[i][chosen[i]]);
      row.free_days_left -= row.entries.back().free_days;
    }

    if (const plan::Assignment* const rival = first_unsettled(row)) {
      for (std::size_t i = 0; i < choices.size(); ++i) {
        if (choices[i].size() > 1) wait_for(*rival, row.entries[i]);
      }
    }
    row.total = total_of(row);
    return row;
  }

 private:
  Choices choices_in(const plan::Assignment& assignment, const std::string& student) const {
    if (assignment.kind == plan::AssignmentKind::lab) {
      const RawScores& scores = scores_.at(assignment.name);
      return choices_of(course_, assignment, student,
                        work_of(student, assignment, records_, scores), scores.versions);
    }
    const auto [work, scores] = marked_work(student, assignment, records_);
    return choices_of(course_, assignment, student, work, scores);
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

  std::optional<double> total_of(const GradebookRow& row) const {
    double sum = 0;
    double weights = 0;
    for (std::size_t i = 0; i < row.entries.size(); ++i) {
      if (!row.entries[i].points) return std::nullopt;
      sum += worth_of(row.entries[i], *graded_[i]);
      weights += graded_[i]->weight;
    }
    return weights == 0 ? 0 : rounded(100 * sum / weights);
  }

  const plan::Course& course_;
  const Records& records_;
  const std::map<std::string, RawScores>& scores_;
  const std::vector<const plan::Assignment*>& graded_;
};

}  // namespace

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
