#include "tools/instructor/class/marks/by_hand.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <charconv>

#include "runtime/contains.h"
#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/marks/marks.h"
#include "tools/instructor/class/reports/reports.h"
#include "tools/instructor/class/submissions/text_files.h"
#include "tools/shared/system/errors.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

/// Returns the number in `cell` if it is between 0 and `max`.
template <class Number>
std::optional<Number> number_in(const std::string& cell, Number max) {
  Number number = 0;
  const char* const end = cell.data() + cell.size();
  const auto [rest, error] = std::from_chars(cell.data(), end, number);
  const bool is_valid = error == std::errc() && rest == end && number >= 0 && number <= max;
  return is_valid ? std::optional(number) : std::nullopt;
}

/// Returns the column titles in a canonical spelling, so that "Late days" is found as well.
std::vector<std::string> column_titles(const fs::path& file, const std::vector<CsvRow>& rows) {
  std::vector<std::string> titles = rows.empty() ? std::vector<std::string>() : rows.front().cells;
  for (std::string& title : titles) {
    for (char& letter : title)
      letter =
          letter == ' ' ? '_' : static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  }
  if (std::ranges::count(titles, "student") != 1 || std::ranges::count(titles, "points") != 1) {
    throw lab::Failure(
        fmt::format("{}: the first line must name the columns once each, separated by commas, as "
                    "in: student,points,comment",
                    file.string()));
  }

  constexpr std::string_view known[] = {"student", "points", "late_days", "comment", ""};
  for (const std::string& title : titles) {
    if (!contains(known, title))
      fmt::print(stderr, "{}: ignoring the column {}\n", file.string(), printable_line(title));
  }
  return titles;
}

/// Collects the marks from several files, along with everything that is wrong with them.
class ScoreReader {
 public:
  explicit ScoreReader(const Job& job) : job_(job), known_(job.course, job.root) {}

  void read(const fs::path& file) {
    if (!fs::is_regular_file(file)) {
      throw lab::Failure(
          fmt::format("{} is graded by hand and needs a CSV file, but there is no file {}",
                      job_.assignment.name, file.string()));
    }
    const std::vector<CsvRow> rows = read_csv(file);
    const std::vector<std::string> titles = column_titles(file, rows);

    for (std::size_t i = 1; i < rows.size(); ++i) {
      const std::string problem = add(rows[i].cells, titles);
      if (!problem.empty())
        problems_.push_back(fmt::format("{}:{}: {}", file.string(), rows[i].line, problem));
    }
  }

  /// Throws lab::Failure if any row was wrong.
  const Marks& marks() const {
    if (problems_.empty()) return marks_;
    throw lab::Failure(fmt::format("no grade was changed; correct these lines first:\n{}",
                                   fmt::join(problems_, "\n")));
  }

 private:
  /// Returns what is wrong with the row, or "" if it is fine.
  std::string add(const std::vector<std::string>& cells, const std::vector<std::string>& titles) {
    // If rows could omit cells, a decimal comma would go unnoticed.
    if (cells.size() != titles.size()) {
      return fmt::format(
          "there are {} cells for {} columns; keep the commas of empty cells, write 9.5 rather "
          "than 9,5, and put quotation marks around text with commas",
          cells.size(), titles.size());
    }
    std::map<std::string, std::string> row;
    for (std::size_t i = 0; i < cells.size(); ++i) row[titles[i]] = cells[i];

    const std::string& student = row["student"];
    if (std::string problem = known_.problem_with(student); !problem.empty()) return problem;
    if (row["points"].empty()) return {};  // someone else may be grading her

    const double max = job_.assignment.max_points();
    const std::optional<double> points = number_in(row["points"], max);
    if (!points)
      return fmt::format("points must be a number from 0 to {}, not \"{}\"", max,
                         printable_line(row["points"]));
    const std::optional<int> late_days =
        row["late_days"].empty() ? 0 : number_in(row["late_days"], plan::max_days_in_term);
    if (!late_days)
      return fmt::format("late_days must be a whole number from 0 to {}, not \"{}\"",
                         plan::max_days_in_term, printable_line(row["late_days"]));

    if (number_in(row["comment"], max_decimals))
      return "the comment is only a number; write 9.5 rather than 9,5";

    const Mark mark{.points = *points,
                    .late_days = *late_days,
                    .comment = row["comment"],
                    .time = job_.clock()};
    if (!marks_.emplace(student, mark).second)
      return printable_line(student) + " already has a score";
    return conflict_with_saved(student, mark);
  }

  std::string conflict_with_saved(const std::string& student, const Mark& mark) const {
    if (job_.regrade || !saved_.contains(student)) return {};
    const Mark& old = saved_.at(student);
    if (old.points == mark.points && old.late_days == mark.late_days) return {};

    return fmt::format("{} already has {} points with {}; to replace them, add --regrade",
                       printable_line(student), old.points,
                       count_of(static_cast<std::size_t>(old.late_days), "late day"));
  }

  static constexpr int max_decimals = 99;

  const Job& job_;
  const KnownStudents known_;
  const Marks saved_ = saved_marks(job_);
  Marks marks_;
  std::vector<std::string> problems_;
};

}  // namespace

void grade_by_hand(const lab::Project& project, const Job& job) {
  ScoreReader reader(job);
  for (const fs::path& file : job.sources) reader.read(fs::proximate(file));
  const Marks before = saved_marks(job);
  save_marks(project, job, reader.marks());

  print_changed_marks(before, reader.marks());
  for (const auto& [student, mark] : reader.marks()) {
    if (mark.late_days == 0) continue;
    fmt::print("{}: {} points, {} late\n", student, mark.points,
               count_of(static_cast<std::size_t>(mark.late_days), "day"));
  }
  fmt::print("recorded {}\n", count_of(reader.marks().size(), "score"));
  write_mark_pages(write_gradebook(project, job), job);
  fmt::print("{}/students/\n", fs::proximate(job.out()).string());
}

}  // namespace octet::classroom
