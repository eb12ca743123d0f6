#include "tools/instructor/class/reports/platform_tables.h"

#include <fmt/format.h>

#include <algorithm>

#include "tools/instructor/class/reports/page_data.h"
#include "tools/shared/files/csv_cell.h"

namespace octet::classroom {
namespace {

using lab::csv_cell;

constexpr const char* excused = "EX";

/// If all that we have is a name from the staff's list, they have chosen it to be a login or an
/// address.
Identity for_platforms(Identity who) {
  if (!who.has_id()) (who.name.contains('@') ? who.email : who.login) = who.name;
  return who;
}

/// Returns the cells of the assignments, each preceded by a comma.
std::string titles_of(const Sheet& sheet) {
  std::string text;
  for (const auto& [title, full] : sheet.columns) text += "," + csv_cell(title);
  return text;
}

std::string points_of(const SheetRow& row, const char* if_excused = excused) {
  std::string text;
  for (const std::string& points : row.points)
    text += "," + (points == excused ? if_excused : points);
  return text;
}

}  // namespace

bool SheetRow::is_complete() const {
  return !std::ranges::contains(points, "");
}

Sheet sheet_of(const Gradebook& book, const std::vector<const plan::Assignment*>& assignments,
               const Roster& roster) {
  Sheet sheet;
  for (const plan::Assignment* const assignment : assignments) {
    const auto has_points = [&](const auto& row) {
      return book.entry(row.first, assignment->name).status != Status::pending;
    };
    if (std::ranges::any_of(book.rows, has_points))
      sheet.columns.emplace_back(assignment->name, assignment->full_points());
  }

  for (const auto& [student, entries] : book.rows) {
    SheetRow row{roster.students().at(student).identity};
    for (const auto& [assignment, full] : sheet.columns) {
      const GradebookEntry& entry = book.entry(student, assignment);
      row.points.push_back(entry.is_excused ? excused : points_text(entry.points));
    }
    if (!std::ranges::all_of(row.points, &std::string::empty)) sheet.rows.push_back(std::move(row));
  }
  return sheet;
}

std::string canvas_table(const Sheet& sheet) {
  std::string text = "Student,ID,SIS User ID,SIS Login ID,Section" + titles_of(sheet);
  text += "\nPoints Possible,,,,";
  for (const auto& [title, full] : sheet.columns) text += fmt::format(",{}", full);
  text += "\n";

  for (const SheetRow& row : sheet.rows) {
    if (!row.is_complete()) continue;
    const Identity who = for_platforms(row.student);
    text += fmt::format("{},{},{},{},{}\n", csv_cell(who.name), csv_cell(who.canvas_id),
                        csv_cell(who.sis_id), csv_cell(who.login.empty() ? who.email : who.login),
                        points_of(row));
  }
  return text;
}

std::string moodle_table(const Sheet& sheet) {
  std::string text = "Full name,Email address,Username,ID number" + titles_of(sheet) + "\n";
  for (const SheetRow& row : sheet.rows) {
    if (!row.is_complete()) continue;
    const Identity who = for_platforms(row.student);
    text +=
        fmt::format("{},{},{},{}{}\n", csv_cell(who.name), csv_cell(who.email), csv_cell(who.login),
                    csv_cell(who.sis_id), points_of(row, /*if_excused=*/"-"));
  }
  return text;
}

std::string gradescope_table(const Sheet& sheet) {
  constexpr const char* punctual = "00:00:00";
  std::string text = "First Name,Last Name,SID,Email";
  for (const auto& [title, full] : sheet.columns)
    text +=
        fmt::format(",{0},{0} - Max Points,{0} - Submission Time,{0} - Lateness (H:M:S)", title);
  text += ",Total Lateness (H:M:S)\n";

  for (const SheetRow& row : sheet.rows) {
    const Identity who = for_platforms(row.student);
    text += fmt::format("{},,{},{}", csv_cell(who.name),
                        csv_cell(who.sis_id.empty() ? who.login : who.sis_id), csv_cell(who.email));
    for (std::size_t i = 0; i < row.points.size(); ++i) {
      text += fmt::format(",{},{},,{}", row.points[i], sheet.columns[i].second, punctual);
    }
    text += fmt::format(",{}\n", punctual);
  }
  return text;
}

const std::map<std::string, std::string (*)(const Sheet&)>& tables_for_platforms() {
  static const std::map<std::string, std::string (*)(const Sheet&)> all = {
      {"canvas", canvas_table}, {"gradescope", gradescope_table}, {"moodle", moodle_table}};
  return all;
}

}  // namespace octet::classroom
