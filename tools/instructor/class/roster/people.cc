#include "tools/instructor/class/roster/people.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <regex>

#include "runtime/parse.h"
#include "runtime/text/untrusted_text.h"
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
const Titles sis_id_titles = {"sis user id",    "sid", "id number", "student id",
                              "student number", "id"};
const Titles remote_titles = {"repository", "url"};

const Titles student_roles = {"", "student", "learner"};
const Titles staff_roles = {"instructor", "teacher", "non-editing teacher",
                            "ta",         "hta",     "teaching assistant",
                            "reader",     "grader",  "observer",
                            "designer",   "manager"};
const Titles active_statuses = {"", "active", "enrolled", "registered"};

/// True for a line such as "Total" or "3 students", which spreadsheets have below the students.
bool is_summary(const std::string& text) {
  static const std::regex summary(
      R"(((grand|class) )?(total|sum|average|mean|median|count)s?(:.{0,40})?|\d{1,9} (students?|participants?|rows?))");
  constexpr std::size_t max_length = 100;
  return text.size() < max_length && std::regex_match(folded(text), summary);
}

bool is_remote(const std::string& text) {
  return text.find_first_of("/:") != std::string::npos && !text.contains(' ');
}

std::string repository_name(const std::string& remote) {
  const std::string name = remote.substr(remote.find_last_of("/:") + 1);
  return name.ends_with(".git") ? name.substr(0, name.size() - 4) : name;
}

/// Splits "NAME URL" at its last space, or between its cells if a spreadsheet has saved it.
std::vector<std::string> words_of(const std::string& line, const std::string& where) {
  for (const char separator : cell_separators) {
    const CsvRows csv = split_csv(line, separator);
    if (csv.malformed_line) continue;
    if (csv.rows.empty()) return {};

    std::vector<std::string> cells = csv.rows.front().cells;
    const bool has_cells = cells.size() > 1 || line.starts_with('"');
    std::erase(cells, "");
    if (has_cells && (cells.size() == 1 || is_remote(cells.back())))
      return split_at_spaces(fmt::format("{}", fmt::join(cells, " ")));

    const bool is_name = cells.size() == 2 && line.contains(", ") && !line.contains('@');
    const bool is_list = line.starts_with('#') || is_remote(split_at_spaces(line).back());
    if (!has_cells || is_name || is_list) continue;
    throw lab::Failure(
        fmt::format("{}: we don't know what the columns of \"{:.60}\" mean; give them titles such "
                    "as name, login, email and id",
                    where, printable_line(line)));
  }
  return split_at_spaces(line);
}

std::vector<ListedStudent> students_in_lines(const fs::path& file) {
  std::vector<ListedStudent> students;
  int number = 0;
  for (const std::string& line : lab::lines_of(lab::read_text(file))) {
    const std::string where = fmt::format("{}:{}", file.string(), ++number);
    std::vector<std::string> words = words_of(line, where);
    if (words.empty() || words.front().starts_with('#')) continue;
    if (is_summary(line)) {
      report_ignored(where, line);
      continue;
    }

    ListedStudent& student = students.emplace_back(ListedStudent{.who = {}, .where = where});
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
    const std::optional<Identity> who = student_in(table, row);
    if (!who) continue;
    students.push_back({*who, table.cell(row, remote_titles), table.where(row)});

    const std::string status = table.cell(row, {"status", "enrollment status"});
    if (std::ranges::contains(active_statuses, folded(status))) continue;
    throw lab::Failure(
        fmt::format("{}: we don't know the status \"{:.40}\"; clear it, or delete the row",
                    table.where(row), printable_line(status)));
  }

  // A last row that differs from all others in this way may well be a footer.
  const auto has_id = [](const ListedStudent& each) {
    return each.who.has_id() || !each.remote.empty();
  };
  if (students.size() > 2 && std::ranges::find_if_not(students, has_id) == students.end() - 1) {
    throw lab::Failure(
        fmt::format("{}: unlike the others, \"{}\" has no ID; add one, or delete the row",
                    students.back().where, students.back().who.label()));
  }

  for (const std::size_t column : table.unused_columns()) {
    if (!is_from_canvas(table))
      report_ignored(table.file, "the column " + table.written_titles[column]);
  }
  return students;
}

}  // namespace

bool is_from_canvas(const Table& table) {
  return table.has({"sis login id"});
}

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

  if (is_from_canvas(table)) {
    who.name = first_name_first(who.name);
    who.sis_id = table.cell(row, {"sis user id"});
    who.canvas_id = table.cell(row, {"id"});
    if (who.name == "Test Student" || who.name == "Points Possible") return std::nullopt;
  }

  const std::string role = table.cell(row, {"role", "roles"});
  const bool is_staff = std::ranges::contains(staff_roles, folded(role));
  if (!is_staff && !std::ranges::contains(student_roles, folded(role))) {
    throw lab::Failure(
        fmt::format("{}: we don't know the role \"{:.40}\"; write student or instructor",
                    table.where(row), printable_line(role)));
  }

  if (!is_staff && !is_summary(who.label()) && who != Identity()) return who;
  if (who != Identity())
    report_ignored(table.where(row), who.label() + (is_staff ? ", " + role : ""));
  return std::nullopt;
}

std::vector<ListedStudent> read_students(const fs::path& file) {
  // In a list without titles, a student may be called "student".
  const auto has_titles = [](const Table& table) {
    return names_students(table) && std::ranges::none_of(table.titles, [](const auto& title) {
             return title.starts_with('/') || title.contains("://");
           });
  };
  const std::optional<Table> table = read_table(file, has_titles);
  std::vector<ListedStudent> students = table ? students_in_table(*table) : students_in_lines(file);
  if (students.empty()) throw lab::Failure(file.string() + " names no students");
  return students;
}

}  // namespace octet::classroom
