#include "tools/instructor/class/roster/people.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "runtime/parse.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/text_file.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

// The titles of Canvas, Moodle, Gradescope and Classroom 50, and the obvious ones.
const Titles name_titles = {"student", "name", "full name", "student name"};
const Titles first_name_titles = {"first name", "first_name", "firstname"};
const Titles last_name_titles = {"last name", "last_name", "lastname", "surname"};
const Titles login_titles = {"sis login id", "login", "username"};
const Titles email_titles = {"email", "email address", "e-mail"};
const Titles sis_id_titles = {"sis user id", "sid", "id number", "student id", "id"};
const Titles remote_titles = {"repository", "url"};

bool is_remote(const std::string& text) {
  return text.find_first_of("/:") != std::string::npos && text.find(' ') == std::string::npos;
}

std::string repository_name(const std::string& remote) {
  const std::string name = remote.substr(remote.find_last_of("/:") + 1);
  return name.ends_with(".git") ? name.substr(0, name.size() - 4) : name;
}

/// Splits "NAME URL" at its last space, or between its cells if a spreadsheet has saved it.
std::vector<std::string> words_of(const std::string& line) {
  for (const char separator : cell_separators) {
    const CsvRows csv = split_csv(line, separator);
    if (csv.malformed_line) continue;
    if (csv.rows.empty()) return {};

    std::vector<std::string> cells = csv.rows.front().cells;
    const bool has_cells = cells.size() > 1 || line.starts_with('"');
    std::erase(cells, "");
    if (has_cells && (cells.size() == 1 || is_remote(cells.back())))
      return split_at_spaces(fmt::format("{}", fmt::join(cells, " ")));
  }
  return split_at_spaces(line);
}

std::vector<ListedStudent> students_in_lines(const fs::path& file) {
  std::vector<ListedStudent> students;
  int number = 0;
  for (const std::string& line : lab::lines_of(lab::read_text(file))) {
    ++number;
    std::vector<std::string> words = words_of(line);
    if (words.empty() || words.front().starts_with('#')) continue;

    ListedStudent& student = students.emplace_back();
    student.where = fmt::format("{}:{}", file.string(), number);
    if (is_remote(words.back())) {
      student.remote = words.back();
      words.pop_back();
    }
    student.who.name =
        words.empty() ? repository_name(student.remote) : fmt::format("{}", fmt::join(words, " "));
  }
  return students;
}

std::vector<ListedStudent> students_in_table(const Table& table) {
  std::vector<ListedStudent> students;
  for (const Row& row : table.rows) {
    if (const std::optional<Identity> who = student_in(table, row))
      students.push_back({*who, table.cell(row, remote_titles), table.where(row)});
  }
  return students;
}

}  // namespace

bool names_students(const Table& table) {
  return table.has(name_titles) || table.has(last_name_titles) || table.has(login_titles) ||
         table.has(email_titles) || table.has(sis_id_titles);
}

std::optional<Identity> student_in(const Table& table, const Row& row) {
  Identity who{.name = table.cell(row, name_titles),
               .login = table.cell(row, login_titles),
               .email = table.cell(row, email_titles),
               .sis_id = table.cell(row, sis_id_titles)};
  if (table.has(last_name_titles)) {
    const std::string both =
        table.cell(row, first_name_titles) + " " + table.cell(row, last_name_titles);
    who.name = fmt::format("{}", fmt::join(split_at_spaces(both), " "));
  }

  const bool is_from_canvas = table.has({"sis login id"});
  if (is_from_canvas) {
    if (who.name == "Student, Test" || who.name == "Points Possible") return std::nullopt;
    who.name = first_name_first(who.name);
    who.sis_id = table.cell(row, {"sis user id"});
    who.canvas_id = table.cell(row, {"id"});
  }

  const std::string role = folded(table.cell(row, {"role"}));
  const bool is_staff = role == "instructor" || role == "teacher" || role == "ta";
  if (is_staff || who == Identity()) return std::nullopt;
  return who;
}

std::vector<ListedStudent> read_students(const fs::path& file) {
  // In a list without titles, a student may be called "student".
  const auto has_titles = [](const Table& table) {
    return names_students(table) && std::ranges::none_of(table.titles, [](const auto& title) {
             return title.starts_with('/') || title.find("://") != std::string::npos;
           });
  };
  const std::optional<Table> table = read_table(file, has_titles);
  std::vector<ListedStudent> students = table ? students_in_table(*table) : students_in_lines(file);
  if (students.empty()) throw lab::Failure(file.string() + " names no students");
  return students;
}

}  // namespace octet::classroom
