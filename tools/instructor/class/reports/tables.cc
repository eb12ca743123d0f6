#include "tools/instructor/class/reports/tables.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <regex>

#include "runtime/version.h"
#include "tools/shared/system/csv_cell.h"
#include "tools/shared/system/files.h"

namespace octet::classroom {
namespace {

using lab::csv_cell;

std::string one_line(const std::string& text) {
  return fmt::format("{}", fmt::join(lab::lines_of(text), "; "));
}

/// Student name split into the fields that platforms use, such as the ID in "leeann (12345)" or the
/// email address in "Ann Lee (ann@example.org)".
struct Identity {
  std::string name;
  std::string number = {};
  std::string mail = {};
};

Identity identity_of(const std::string& name) {
  static const std::regex known(R"((.+) \((?:(\d+)|(\S+@\S+))\))");
  std::smatch found;
  if (std::regex_match(name, found, known))
    return {csv_cell(found.str(1)), found.str(2), csv_cell(found.str(3))};
  return {csv_cell(name), "", name.find('@') == std::string::npos ? "" : csv_cell(name)};
}

/// Returns the column titles, each preceded by a comma.
std::string titles_of(const Sheet& sheet) {
  std::string text;
  for (const auto& [title, full] : sheet.columns) text += "," + csv_cell(title);
  return text;
}

std::string cell_of(std::optional<double> points) {
  return points ? fmt::format("{}", *points) : "";
}

}  // namespace

std::string results_table(const Class& all) {
  std::string text = "student,total,bonus";
  for (const lab::Part& part : all.stage.parts) text += "," + part.id;
  text += ",version,attempts,seed,seconds,problem,remarks,other seeds,signs of an attack\n";
  for (const GradedStudent& student : all.students) {
    const AttemptResults& grade = student.grade();
    const auto cell = [&](double points) {
      return student.is_pending() ? "," : "," + cell_of(points);
    };
    text += csv_cell(student.student.name) + cell(student.score()) + cell(student.bonus());
    for (const lab::Part& part : all.stage.parts) text += cell(student.score_of(part));
    text += fmt::format(
        ",{},{},{},{:.0f},{},{},{},{}\n", octet_version, student.grades.size(), grade.first_seed,
        grade.seconds, csv_cell(student.is_pending() ? student.entry.waits_for : grade.problem),
        csv_cell(one_line(student.student.attempts.back().remarks)),
        csv_cell(dependence_on_seed(student)), csv_cell(one_line(signs_of_attack(student))));
  }
  return text;
}

std::vector<std::string> changed_scores(const Class& all, const std::string& earlier) {
  std::vector<std::string> changes;
  for (const GradedStudent& student : all.students) {
    const std::string name = "\n" + csv_cell(student.student.name) + ",";
    const std::size_t row = earlier.find(name);
    if (row == std::string::npos || student.is_pending()) continue;
    const std::size_t total = row + name.size();
    const std::string before = earlier.substr(total, earlier.find(',', total) - total);
    const std::string now = fmt::format("{}", student.score());
    if (before.empty() || before == now) continue;
    changes.push_back(fmt::format("{}: {} points (was {})", student.student.name, now, before));
  }
  return changes;
}

std::string gradebook_table(const Gradebook& book) {
  std::string text =
      "student" + titles_of(sheet_of(book)) + ",weighted total,free late days left,status\n";
  for (const auto& [student, row] : book.rows) {
    text += csv_cell(student);

    std::vector<std::string> open;
    for (std::size_t i = 0; i < row.entries.size(); ++i) {
      const GradebookEntry& entry = row.entries[i];
      text += "," + cell_of(entry.points);
      if (entry.status != Status::final)
        open.push_back(book.assignments[i]->name + " is " + to_text(entry.status));
    }

    if (open.empty()) open.emplace_back(to_text(Status::final));
    text += fmt::format(",{},{},{}\n", cell_of(row.total), row.free_days_left,
                        fmt::join(open, " and "));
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
                          cell_of(entry.points), assignment.full_points(), assignment.weight,
                          entry.score ? cell_of(score.points) : "", score.commit, score.file,
                          csv_cell(entry.explanation()), to_text(entry.status));
    }
  }
  return text;
}

Sheet sheet_of(const Gradebook& book) {
  Sheet sheet;
  for (const plan::Assignment* const assignment : book.assignments) {
    sheet.columns.emplace_back(assignment->name, assignment->full_points());
  }

  for (const auto& [student, row] : book.rows) {
    const auto has_points = [](const GradebookEntry& entry) { return entry.points.has_value(); };
    if (std::ranges::none_of(row.entries, has_points)) continue;
    for (const GradebookEntry& entry : row.entries)
      sheet.rows[student].push_back(cell_of(entry.points));
  }
  return sheet;
}

std::string canvas_table(const Sheet& sheet) {
  std::string text = "Student,ID,SIS User ID,SIS Login ID,Section" + titles_of(sheet);
  text += "\nPoints Possible,,,,";
  for (const auto& [title, full] : sheet.columns) text += fmt::format(",{}", full);
  text += "\n";

  for (const auto& [student, points] : sheet.rows) {
    const auto [name, number, mail] = identity_of(student);
    const std::string login = mail.empty() ? name : mail;
    text += fmt::format("{},{},,{},,{}\n", name, number, number.empty() ? login : "",
                        fmt::join(points, ","));
  }
  return text;
}

std::string gradescope_table(const Sheet& sheet) {
  std::string text = "First Name,Last Name,SID,Email";
  for (const auto& [title, full] : sheet.columns) {
    text += fmt::format(",{},{}", csv_cell(title), csv_cell(title + " - Max Points"));
  }
  for (const auto& [student, points] : sheet.rows) {
    const auto [name, number, mail] = identity_of(student);
    text += fmt::format("\n{},,{},{}", name, mail.empty() ? name : "", mail);
    for (std::size_t i = 0; i < points.size(); ++i)
      text += fmt::format(",{},{}", points[i], sheet.columns[i].second);
  }
  return text + "\n";
}

std::string moodle_table(const Sheet& sheet) {
  std::string text =
      fmt::format("Identifier,Full name,Email address{}\n",
                  sheet.is_worksheet ? ",Grade,Last modified (grade)" : titles_of(sheet));
  for (const auto& [student, points] : sheet.rows) {
    const auto [name, number, mail] = identity_of(student);
    text += fmt::format("{},{},{},{}{}\n", number.empty() ? "" : "Participant " + number, name,
                        mail, fmt::join(points, ","), sheet.is_worksheet ? "," : "");
  }
  return text;
}

const std::map<std::string, std::string (*)(const Sheet&)>& tables_for_platforms() {
  static const std::map<std::string, std::string (*)(const Sheet&)> all = {
      {"canvas", canvas_table}, {"gradescope", gradescope_table}, {"moodle", moodle_table}};
  return all;
}

}  // namespace octet::classroom
