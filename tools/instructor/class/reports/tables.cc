#include "tools/instructor/class/reports/tables.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "runtime/version.h"
#include "tools/instructor/class/reports/page_data.h"
#include "tools/shared/files/csv_cell.h"
#include "tools/shared/files/files.h"

namespace octet::classroom {
namespace {

using lab::csv_cell;

std::string one_line(const std::string& text) {
  return fmt::format("{}", fmt::join(lab::lines_of(text), "; "));
}

std::string cell_of(const GradebookEntry& entry) {
  return entry.is_excused ? "excused" : points_text(entry.points);
}

}  // namespace

std::string results_table(const Class& all) {
  std::string text = "student,total,bonus";
  for (const lab::Part& part : all.stage.parts) text += "," + part.id;
  text += ",version,attempts,seed,seconds,problem,remarks,other seeds,signs of an attack\n";
  for (const GradedStudent& student : all.students) {
    const AttemptResults& grade = student.grade();
    const auto cell = [&](double points) {
      return student.is_pending() ? "," : "," + points_text(points);
    };
    text += csv_cell(student.student.name) + cell(student.score()) + cell(student.bonus());
    for (const lab::Part& part : all.stage.parts) text += cell(student.score_of(part));
    text += fmt::format(
        ",{},{},{},{:.0f},{},{},{},{}\n", octet_version, student.grades.size(), grade.first_seed,
        grade.seconds, csv_cell(student.is_pending() ? student.entry.explanation() : grade.problem),
        csv_cell(one_line(student.student.attempts.back().remarks)),
        csv_cell(dependence_on_seed(student)), csv_cell(one_line(signs_of_attack(student))));
  }
  return text;
}

std::string gradebook_table(const Gradebook& book) {
  std::string text = "student";
  for (const plan::Assignment* const assignment : book.assignments) text += "," + assignment->name;
  text += ",weighted total,free late days left,status\n";

  for (const auto& [student, row] : book.rows) {
    text += csv_cell(student);

    std::vector<std::string> open;
    for (std::size_t i = 0; i < row.entries.size(); ++i) {
      const GradebookEntry& entry = row.entries[i];
      text += "," + cell_of(entry);
      if (entry.status != Status::final)
        open.push_back(book.assignments[i]->name + " is " + to_text(entry.status));
    }

    if (open.empty())
      open.emplace_back(to_text(row.is_final ? Status::final : Status::provisional));
    text += fmt::format(",{},{},{}\n", points_text(row.total), row.free_days_left,
                        fmt::join(open, " and "));
  }
  return text;
}

std::string registrar_table(const Gradebook& book, const Roster& roster) {
  std::string text = "student number,student,final total\n";
  for (const auto& [student, row] : book.rows) {
    text += fmt::format("{},{},{}\n", csv_cell(roster.students().at(student).identity.sis_id),
                        csv_cell(student), row.is_final ? points_text(row.total) : "");
  }
  return text;
}

std::string reasons_table(const Gradebook& book) {
  std::string text =
      "student,assignment,points,of,weight,points of the tests,commit,result,rule,status\n";
  for (const auto& [student, row] : book.rows) {
    for (std::size_t i = 0; i < row.entries.size(); ++i) {
      const plan::Assignment& assignment = *book.assignments[i];
      const GradebookEntry& entry = row.entries[i];
      const RawScore score = entry.score.value_or(RawScore());
      text += fmt::format("{},{},{},{},{},{},{},{},{},{}\n", csv_cell(student), assignment.name,
                          cell_of(entry), assignment.full_points(), assignment.weight,
                          entry.score ? points_text(score.points) : "", score.commit, score.file,
                          csv_cell(entry.explanation()), to_text(entry.status));
    }
  }
  return text;
}

}  // namespace octet::classroom
