#include "tools/instructor/class/marks/score_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <regex>

#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/roster/people.h"
#include "tools/shared/console/errors.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

/// Moodle writes "report (Real)" or "Assignment: report (Real)", and Canvas "report (7002)".
bool is_title_of(const std::string& name, const std::string& title) {
  if (title == name || title == name + " (real)" || title.ends_with(": " + name + " (real)"))
    return true;
  const std::string id = parenthesized_end(title);
  return number_in(id) && title == fmt::format("{} ({})", name, id);
}

/// Returns the titles that could be those of the points.
Titles points_titles(const Table& table, const std::string& name, bool is_chosen) {
  Titles titles;
  for (const std::string& title : table.titles) {
    if (is_title_of(folded(name), title)) titles.push_back(title);
  }
  if (!titles.empty() || is_chosen) return titles;

  // The last two are those of a single assignment in Gradescope and in Moodle.
  for (const char* const title : {"points", "total score", "grade"}) {
    if (table.has({title})) return {title};
  }
  return {};
}

/// Converts a lateness such as 25:03:00 to the number of days that have begun.
std::optional<double> days_in(const std::string& lateness) {
  int hours = 0;
  int minutes = 0;
  int seconds = 0;
  char rest = 0;
  if (std::sscanf(lateness.c_str(), "%6d:%2d:%2d%c", &hours, &minutes, &seconds, &rest) != 3)
    return std::nullopt;
  return std::ceil((hours + minutes / 60.0 + seconds / 3600.0) / 24);
}

/// Judges a cell in a column that we don't know.
bool may_affect_grade(const std::string& title, const std::string& cell) {
  static const std::regex decision("late|delay|penal|deduct|bonus|adjust|excus|exten");
  if (const std::optional<double> number = number_in(cell)) return *number != 0;
  return cell.ends_with('%') || (!cell.empty() && std::regex_search(title, decision));
}

class ScoreTable {
 public:
  ScoreTable(Table table, std::string points_title, const plan::Assignment& assignment)
      : table_(std::move(table)), points_title_(std::move(points_title)), assignment_(assignment) {}

  std::vector<ScoreRow> scores() const {
    std::vector<ScoreRow> all;
    for (const Row& row : table_.rows) {
      check_maximum(row);
      const std::string points = folded(table_.cell(row, {points_title_}));
      if (points.empty() || points == "-" || points == "n/a") continue;  // no score yet

      if (const std::optional<Identity> who = student_in(table_, row)) {
        all.push_back({*who, table_.where(row), mark_in(row)});
        if (all.back().mark) add_doubts(row, *all.back().mark);
      } else if (!is_from_canvas(table_)) {
        report_ignored(table_.where(row), "a score that belongs to no student");
      }
    }
    return all;
  }

 private:
  void check_maximum(const Row& row) const {
    const std::string cell =
        row.cells.front() == "Points Possible"
            ? table_.cell(row, {points_title_})
            : table_.cell(row, {points_title_ + " - max points", "max points", "maximum grade"});
    const std::optional<double> maximum = number_in(cell);
    if (!maximum || *maximum == assignment_.max_points()) return;

    throw lab::Failure(fmt::format("{}: these scores are out of {}, but {} has {} points",
                                   table_.where(row), *maximum, assignment_.name,
                                   assignment_.max_points()));
  }

  std::expected<Mark, std::string> mark_in(const Row& row) const {
    const std::string points_cell = table_.cell(row, {points_title_});
    if (folded(points_cell) == "ex" || folded(points_cell) == "excused")
      return Mark{.is_excused = true};
    if (folded(table_.cell(row, {"status"})) == "ungraded")
      return Mark{.problem =
                      "its status is Ungraded; finish marking it, and import the scores again"};

    const std::optional<double> points = number_in(points_cell);
    if (!points || *points < 0 || *points > assignment_.max_points()) {
      return std::unexpected(fmt::format("points must be a number from 0 to {}, not \"{:.40}\"",
                                         assignment_.max_points(), printable_line(points_cell)));
    }

    const std::optional<double> days = late_days_in(row);
    if (!days || *days < 0 || *days > plan::max_days_in_term || *days != std::floor(*days)) {
      return std::unexpected(
          fmt::format("late_days must be a whole number from 0 to {}", plan::max_days_in_term));
    }

    const std::string comment =
        table_.cell(row, {"comment", "comments", "feedback", "feedback comments"});
    constexpr std::size_t max_decimals = 2;
    if (comment.size() <= max_decimals && number_in(comment))
      return std::unexpected("the comment is only a number; write 9.5 rather than 9,5");
    return Mark{.points = *points, .late_days = static_cast<int>(*days), .comment = comment};
  }

  void add_doubts(const Row& row, Mark& mark) const {
    if (mark.is_excused || !mark.problem.empty()) return;
    const std::string status = table_.cell(row, {"status"});
    if (!status.empty() && folded(status) != "graded")
      mark.ungraded.push_back("the status " + printable_line(status));

    // A platform's other columns are about other assignments, or about single questions.
    const auto is_from_moodle = [](const std::string& title) { return title.ends_with(" (real)"); };
    if (is_from_canvas(table_) || table_.has({"submission id", "total lateness (h:m:s)"}) ||
        std::ranges::any_of(table_.titles, is_from_moodle))
      return;

    for (const std::size_t column : table_.unused_columns()) {
      const std::string title = "the column " + printable_line(table_.written_titles[column]);
      report_ignored(table_.file, title);

      if (may_affect_grade(table_.titles[column], row.cells[column]))
        mark.ungraded.push_back(title);
    }
  }

  std::optional<double> late_days_in(const Row& row) const {
    const std::string days = table_.cell(row, {"late_days", "late days", "late-days", "latedays",
                                               "days late", "days_late", "late (days)"});
    if (!days.empty()) return number_in(days);

    const std::string lateness =
        table_.cell(row, {points_title_ + " - lateness (h:m:s)", "lateness (h:m:s)"});
    return lateness.empty() ? 0 : days_in(lateness);
  }

  const Table table_;
  const std::string points_title_;
  const plan::Assignment& assignment_;
};

}  // namespace

std::vector<ScoreRow> read_scores(const fs::path& file, const plan::Assignment& assignment,
                                  const std::string& column) {
  const std::string name = column.empty() ? assignment.name : column;
  const auto titles_in = [&](const Table& table) {
    return points_titles(table, name, !column.empty());
  };

  std::optional<Table> table = read_table(
      file, [&](const Table& each) { return names_students(each) && !titles_in(each).empty(); });
  if (!table) {
    throw lab::Failure(fmt::format(
        "{}: no line names the columns, as in student,points,comment; if the points have another "
        "title than \"{}\", give it with --column",
        file.string(), name));
  }

  const Titles titles = titles_in(*table);
  if (titles.size() > 1) {
    throw lab::Failure(fmt::format("{} has both {} and {}; choose one with --column", file.string(),
                                   titles[0], titles[1]));
  }
  return ScoreTable(std::move(*table), titles.front(), assignment).scores();
}

}  // namespace octet::classroom
