#include "tools/instructor/class/reports/books.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "tools/instructor/class/gradebook/changes.h"
#include "tools/instructor/class/gradebook/publication.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/grading/grader_version.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/reports/closing_list.h"
#include "tools/instructor/class/reports/platform_tables.h"
#include "tools/instructor/class/reports/tables.h"
#include "tools/instructor/class/roster/enrollment.h"
#include "tools/shared/project/file_lock.h"
#include "tools/student/plan/accepted.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

std::string key_of(const Books& books) {
  return hex_digest(fmt::format("{} {}", books.losses, books.changes)).substr(0, 8);
}

std::string describe_changes(const Books& books) {
  std::string text = "no grade or report was written, because of these changes:\n";
  for (const std::string& line : books.losses) text += "  " + line + "\n";
  for (const std::string& line : books.changes) text += "  " + line + "\n";
  return text + "If you intend them all, repeat the command with --accept " + key_of(books) +
         ".\nOtherwise, undo your edit or write a correction. The course file that you last "
         "accepted is "
         "_records/course.yaml in the results folder.";
}

void write_tables(const Job& job, Books& books) {
  const auto write = [&](const fs::path& file, const std::string& table) {
    write_private(file, table);
    books.tables.push_back(file);
  };
  write(job.root / "gradebook.csv", gradebook_table(books.gradebook));
  write(job.root / "reasons.csv", reasons_table(books.gradebook));
  write(job.root / "registrar.csv", registrar_table(books.gradebook, books.records.roster));

  for (const auto& [platform, table] : tables_for_platforms()) {
    const std::string name = platform + ".csv";
    const bool is_stale = fs::exists(job.root / name);  // refresh any old export
    if (!is_stale && !std::ranges::contains(job.formats, platform)) continue;

    const auto export_of = [&](const std::vector<const plan::Assignment*>& columns) {
      return table(sheet_of(books.gradebook, columns, books.records.roster));
    };
    write(job.root / name, export_of(books.gradebook.assignments));
    if (job.course.file.empty()) continue;

    for (const plan::Assignment* const assignment : books.gradebook.assignments) {
      const fs::path folder = job.out_of(*assignment);
      if (fs::exists(folder)) write_private(folder / name, export_of({assignment}));
    }
    if (!job.assignment.name.empty()) books.tables.push_back(job.out() / name);
  }
}

void warn_of_old_scores(const lab::Project& project, const Job& job, const Books& books) {
  for (const plan::Assignment* const each : books.gradebook.assignments) {
    if (each->name == job.assignment.name || each->kind != plan::AssignmentKind::lab) continue;
    const RawScores& scores = books.scores.at(each->name);
    if (scores.grader != grader_version(project, each->stage)) {
      fmt::print(stderr, "the tests of {} have changed; to apply them, grade it again\n",
                 each->name);
    } else if (scores.safety_cap != job.course.safety_cap) {
      fmt::print(stderr, "the safety cap has changed; grade {} again to apply it\n", each->name);
    }
  }
}

void warn_of_partial_exports(const Job& job, const Books& books) {
  if (!fs::exists(job.root / "canvas.csv") && !fs::exists(job.root / "moodle.csv")) return;
  const Sheet sheet = sheet_of(books.gradebook, books.gradebook.assignments, books.records.roster);

  std::vector<std::string> omitted;
  for (const SheetRow& row : sheet.rows) {
    if (!row.is_complete()) omitted.push_back(row.student.label());
  }
  if (omitted.empty()) return;
  fmt::print(stderr,
             "importing a blank cell would clear a grade, so only the assignments' own tables have "
             "these students: {}\n",
             fmt::join(omitted, ", "));
}

}  // namespace

UnacceptedChanges::UnacceptedChanges(const Books& books) : Failure(describe_changes(books)) {}

Books read_books(const lab::Project& project, const Job& job, const News& news) {
  const RecordsFolder folder(job.root);
  Books books{folder.read(), folder.read_scores()};
  Records& records = books.records;
  for (const plan::Assignment& each : job.course.assignments)
    records.assignments.try_emplace(each.name);

  const std::string& name = job.assignment.name;
  if (news.scores) books.scores[name] = *news.scores;
  if (news.marks) {
    Marks& marks = records.marks[name];
    for (const auto& [student, mark] : *news.marks) marks[student] = mark;
  }
  for (const std::string& student : news.reopened)
    records.publications[name][student].final_since = {};

  const plan::Course accepted =
      Enrollment(records.roster, {})
          .resolved(plan::recorded_course(project, job.course).value_or(plan::Course()));
  reopen_corrected(accepted, job.course, records.publications);
  books.gradebook = make_gradebook(job.course, records, books.scores);
  books.changes = changed_finals(accepted, books.gradebook, records.publications);

  books.losses = lost_decisions(accepted, job.course, students_of(job.course, records));
  if (const auto tests = plan::revealed_tests(project, job.course, job.clock()); !tests.empty()) {
    books.losses.push_back(fmt::format("students who can still hand in would see hidden tests: {}",
                                       fmt::join(tests, ", ")));
  }
  return books;
}

Books update_books(const lab::Project& project, const Job& job, const News& news,
                   Occasion occasion) {
  const RecordsFolder folder(job.root);
  const lab::FileLock lock(project, folder.lock_file().c_str(), "with the records");
  Books books = read_books(project, job, news);
  const std::string& name = job.assignment.name;

  const bool needs_consent = !books.losses.empty() || !books.changes.empty();
  if (needs_consent && (occasion != Occasion::end || !job.accepted.contains(key_of(books))))
    throw UnacceptedChanges(books);
  if (occasion == Occasion::progress) {
    for (const auto& [student, entry] : books.gradebook.column(name)) {
      if (entry.status == Status::final && !entry.is_settled) throw UnacceptedChanges(books);
    }
  }

  Publications& publications = books.records.publications;
  if (occasion != Occasion::snapshot) {
    for (const std::string& change : publish(books.gradebook, publications, job.clock()))
      fmt::print("{}\n", change);
  }
  if (occasion == Occasion::end && books.gradebook.has(name))
    note_shown(books.gradebook, name, publications);

  if (news.scores) folder.save_scores(name, *news.scores);
  if (news.marks) folder.save_marks(name, books.records.marks.at(name));
  folder.save_publications(publications);
  plan::record_course(job.course);
  plan::remember_course(project, job.course);

  if (occasion != Occasion::snapshot) write_tables(job, books);
  return books;
}

void print_remarks(const lab::Project& project, const Job& job, const Books& books) {
  // A run of the whole term ends without an assignment, and then remarks on all of them.
  const bool is_last = !job.is_of_term || job.assignment.name.empty();
  if (is_last) warn_of_old_scores(project, job, books);
  if (is_last) warn_of_partial_exports(job, books);

  // Each remark appears once, with all the students to whom it applies.
  std::map<std::string, std::vector<std::string>> students;
  for (const auto& [student, row] : books.gradebook.rows) {
    for (std::size_t i = 0; i < row.entries.size(); ++i) {
      const GradebookEntry& entry = row.entries[i];
      const std::string& name = books.gradebook.assignments[i]->name;
      const bool is_current = name == job.assignment.name;

      const bool is_listed = (is_current || job.is_of_term) && is_on_closing_list(entry);
      if (is_last && entry.status != Status::final && !is_listed) {
        students[fmt::format("{} is {} ({})", name, to_text(entry.status), entry.waits_for)]
            .push_back(student);
      }
      if (!is_current) continue;
      for (const std::string& warning : entry.warnings)
        students[name + ": " + warning].push_back(student);
    }
  }

  for (const auto& [remark, names] : students)
    fmt::print(stderr, "{}: {}\n", remark, fmt::join(names, ", "));
}

}  // namespace octet::classroom
