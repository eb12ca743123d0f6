#include "tools/instructor/class/reports/books.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/instructor/class/gradebook/publication.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/grading/grader_version.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/reports/closing_list.h"
#include "tools/instructor/class/reports/platform_tables.h"
#include "tools/instructor/class/reports/tables.h"
#include "tools/shared/project/file_lock.h"

#include <algorithm>

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

void write_tables(const Job& job, Books& books) {
  const auto write = [&](const fs::path& file, const std::string& table) {
    write_private(file, table);
    books.tables.push_back(file);
  };
  write(job.root / "gradebook.csv", gradebook_table(books.gradebook));
  write(job.root / "reasons.csv", reasons_table(books.gradebook));

  for (const auto& [platform, table] : tables_for_platforms()) {
    const std::string name = platform + ".csv";
    const bool is_stale = fs::exists(job.root / name);  // refresh any old export
    if (!is_stale && !std::ranges::contains(job.formats, platform)) continue;

    const auto export_of = [&, table = table](const std::vector<const plan::Assignment*>& columns) {
      return table(sheet_of(books.gradebook, columns, books.records.roster));
    };
    write(job.root / name, export_of(books.gradebook.assignments));
    if (job.course.file.empty()) continue;

    for (const plan::Assignment* const assignment : books.gradebook.assignments) {
      const fs::path folder = job.out_of(*assignment);
      if (fs::exists(folder)) write_private(folder / name, export_of({assignment}));
    }
    books.tables.push_back(job.out() / name);
  }
}

void warn_of_old_scores(const lab::Project& project, const Job& job, const Books& books) {
  const plan::Course& course = job.course;
  const auto counts = [&](const std::string& name) {
    return std::ranges::contains(books.gradebook.assignments, name, &plan::Assignment::name);
  };
  const auto warn_of_removal = [](const std::string& name) {
    fmt::print(stderr, "{} is no longer in the course file, so its grades don't count\n", name);
  };
  for (const auto& [name, marks] : books.records.marks) {
    if (!counts(name)) warn_of_removal(name);
  }

  for (const auto& [name, scores] : books.scores) {
    if (name == job.assignment.name) continue;
    if (!counts(name) || course.assignment(name).kind != plan::AssignmentKind::lab) {
      warn_of_removal(name);
    } else if (scores.grader != grader_version(project, course.assignment(name).stage)) {
      fmt::print(stderr, "the tests of {} have changed; to apply them, grade it again\n", name);
    } else if (scores.safety_cap != course.safety_cap) {
      fmt::print(stderr, "the safety cap has changed; grade {} again to apply it\n", name);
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

Books update_books(const lab::Project& project, const Job& job, ShowsList shows_list) {
  const RecordsFolder folder(job.root);
  const lab::FileLock lock(project, folder.lock_file().c_str(), "with the records");
  Books books{folder.read(), folder.read_scores()};
  for (const plan::Assignment& each : job.course.assignments)
    books.records.assignments.try_emplace(each.name);
  books.gradebook = make_gradebook(job.course, books.records, books.scores);

  Publications& publications = books.records.publications;
  for (const std::string& change : publish(books.gradebook, publications, job.clock()))
    fmt::print("{}\n", change);
  if (shows_list == ShowsList::yes) note_shown(books.gradebook, job.assignment.name, publications);
  folder.save_publications(publications);

  write_tables(job, books);
  return books;
}

void print_remarks(const lab::Project& project, const Job& job, const Books& books) {
  warn_of_old_scores(project, job, books);
  warn_of_partial_exports(job, books);

  // Each remark appears once, with all the students to whom it applies.
  std::map<std::string, std::vector<std::string>> students;
  for (const auto& [student, row] : books.gradebook.rows) {
    for (std::size_t i = 0; i < row.entries.size(); ++i) {
      const GradebookEntry& entry = row.entries[i];
      const std::string& name = books.gradebook.assignments[i]->name;
      const bool is_current = name == job.assignment.name;

      if (entry.status != Status::final && !(is_current && is_on_closing_list(entry))) {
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
