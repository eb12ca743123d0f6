#include "tools/instructor/class/reports/reports.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "runtime/contains.h"
#include "runtime/text/count_of.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/grading/grader_version.h"
#include "tools/instructor/class/reports/class_page.h"
#include "tools/instructor/class/reports/student_page.h"
#include "tools/instructor/class/reports/tables.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/shared/system/file_lock.h"
#include "tools/student/quiz/questions.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

/// Describes the entries of `decisions` whose names are probably misspelled, which would silently
/// disable them.
std::vector<std::string> unknown_names(const auto& decisions, const plan::Course& course,
                                       const plan::Names& known) {
  std::vector<std::string> problems;
  for (const auto& [student, decision] : decisions) {
    if (known.contains(student) || course.dropped.contains(student)) continue;
    problems.push_back(
        fmt::format("{}: no student named \"{}\" has submitted anything", decision.where, student));
  }
  return problems;
}

/// The gradebook together with what it was computed from.
struct Books {
  Records records;
  std::map<std::string, RawScores> scores;
  Gradebook gradebook = {};
  std::vector<fs::path> tables = {};  // the files that we have written
};

void write_tables(const Job& job, Books& books) {
  const auto write = [&](const std::string& name, const std::string& table) {
    replace_file(job.root / name, table);
    books.tables.push_back(job.root / name);
  };
  write("gradebook.csv", gradebook_table(books.gradebook));
  write("reasons.csv", reasons_table(books.gradebook));

  Sheet sheet = sheet_of(books.gradebook);
  sheet.is_worksheet = job.course.file.empty();
  for (const auto& [platform, table] : tables_for_platforms()) {
    const bool is_stale = fs::exists(job.root / (platform + ".csv"));  // refresh any old export
    if (is_stale || contains(job.formats, platform)) write(platform + ".csv", table(sheet));
  }
}

Books update_books(const lab::Project& project, const Job& job) {
  const RecordsFolder folder(job.root);
  const lab::FileLock lock(project, folder.lock_file().c_str(), "with the records");
  Books books{folder.read(), folder.read_scores()};
  for (const plan::Assignment& each : job.course.assignments)
    books.records.assignments.try_emplace(each.name);
  books.gradebook = make_gradebook(job.course, books.records, books.scores);

  const plan::Names known = students_of(job.course, books.records);
  for (const plan::Assignment* const assignment : books.gradebook.assignments) {
    const auto problems = unknown_names(assignment->corrections, job.course, known);
    if (!problems.empty()) throw lab::Failure(problems.front() + "; correct the name");
  }

  write_tables(job, books);
  return books;
}

/// An unknown name in an extension is no error, since that student might not have submitted yet.
void warn_of_extensions(const plan::Course& course, const Books& books) {
  const plan::Names known = students_of(course, books.records);
  for (const plan::Assignment* const assignment : books.gradebook.assignments) {
    for (const std::string& problem : unknown_names(assignment->extensions, course, known))
      fmt::print(stderr, "{}\n", problem);
  }
}

void warn_of_old_scores(const lab::Project& project, const plan::Course& course,
                        const Books& books) {
  const auto counts = [&](const std::string& name) {
    return contains(books.gradebook.assignments, name, &plan::Assignment::name);
  };
  const auto warn_of_removal = [](const std::string& name) {
    fmt::print(stderr, "{} is no longer in the course file, so its grades don't count\n", name);
  };
  for (const auto& [name, marks] : books.records.marks) {
    if (!counts(name)) warn_of_removal(name);
  }

  for (const auto& [name, scores] : books.scores) {
    if (!counts(name) || course.assignment(name).kind != plan::AssignmentKind::lab) {
      warn_of_removal(name);
    } else if (scores.grader != grader_version(project, course.assignment(name).stage)) {
      fmt::print(stderr, "the tests of {} have changed; to apply them, grade it again\n", name);
    } else if (scores.safety_cap != course.safety_cap) {
      fmt::print(stderr, "the safety cap has changed; grade {} again to apply it\n", name);
    }
  }
}

/// Prints each remark once, with all the students to whom it applies.
void print_remarks(const Gradebook& book, const plan::Assignment& current,
                   const AssignmentRecord& submitted) {
  std::map<std::string, std::vector<std::string>> students;
  std::string unverified;

  for (const auto& [student, row] : book.rows) {
    const bool is_partner =
        current.kind == plan::AssignmentKind::lab && current.team_of(student).size() > 1;
    if (is_partner && !submitted.contains(student))
      students["these partners have no submission, so check their names"].push_back(student);
    for (std::size_t i = 0; i < row.entries.size(); ++i) {
      const GradebookEntry& entry = row.entries[i];
      const std::string& name = book.assignments[i]->name;
      if (entry.status != Status::final) {
        students[fmt::format("{} is {} ({})", name, to_text(entry.status), entry.waits_for)]
            .push_back(student);
      }
      for (const auto& [hash, seen] : entry.unverified) {
        if (name == current.name)
          unverified += fmt::format("  {}, {}\n    accepted: [{}]\n", student, seen, hash);
      }
      if (name != current.name && entry.score) continue;
      for (const std::string& warning : entry.warnings)
        students[name + ": " + warning].push_back(student);
    }
  }

  for (const auto& [remark, names] : students)
    fmt::print(stderr, "{}: {}\n", remark, fmt::join(names, ", "));
  if (unverified.empty()) return;
  fmt::print(stderr,
             "Decide on each unverified date separately. To reject one, add a correction with\n"
             "points and late_days. To trust it, add its hash to the assignment's list\n"
             "(without a course file, use --accept):\n{}",
             unverified);
}

/// Writes the student and staff versions of the oral exam sheet for each student with questions.
void write_oral_sheets(const Class& all, const ResultsFolder& results) {
  constexpr std::size_t for_five_minutes = 3;
  const fs::path root = all.stage.folder.parent_path();
  std::size_t count = 0;

  for (const GradedStudent& graded : all.students) {
    const std::string& name = graded.student.name;
    const auto questions = quiz::draw(graded.grade().questions, for_five_minutes, name);
    const std::string file = "oral/" + name;
    for (const char* ending : {".html", ".staff.html"})
      fs::remove(results.path() / (file + ending));

    if (questions.empty()) continue;
    ++count;
    fs::create_directories(results.path() / "oral");
    if (!all.withholds_tests)
      results.write(file + ".html", quiz::sheet(name, questions, quiz::Answers::none, root));
    results.write(file + ".staff.html",
                  quiz::sheet(name + ", for the staff", questions, quiz::Answers::shown, root));
  }

  if (count == 0 && all.wants_oral_sheets) {
    fmt::print(stderr,
               "wrote no oral sheets: questions come from passing tests that simulate a student's "
               "own nodes, and these submissions have none\n");
  }
  if (count == 0) return;
  if (all.withholds_tests)
    fmt::print(stderr,
               "oral sheets can reveal hidden tests, so only the staff copies were written\n");
  fmt::print("{}/oral/ has questions for {} of {}\n", fs::proximate(results.path()).string(), count,
             count_of(all.students.size(), "student"));
}

/// Saves a copy of each report whose feedback is about to disappear, for example because the seed
/// has changed. We can't produce that feedback again while hidden tests are withheld.
void keep_earlier_feedback(const Class& all, const ResultsFolder& results) {
  const fs::path folder = results.path() / "earlier-reports";
  std::vector<std::string> names;
  for (const GradedStudent& graded : all.students) {
    const std::string file = graded.student.name + ".html";
    const std::string report = results.read("students/" + file);
    if (graded.feedback || !has_feedback(report)) continue;
    fs::create_directories(folder);
    replace_file(folder / file, report);
    names.push_back(graded.student.name);
  }

  if (names.empty()) return;
  fmt::print(stderr, "these students' new reports have no feedback: {}\nthe old ones are in {}/\n",
             fmt::join(names, ", "), fs::proximate(folder).string());
}

}  // namespace

std::string write_student_pages(const Class& some, const ResultsFolder& results) {
  if (some.withholds_tests) keep_earlier_feedback(some, results);

  std::string problems;
  for (const GradedStudent& student : some.students) {
    const std::string& name = student.student.name;
    const std::string file = "students/" + name + ".html";
    if (const auto error =
            run_contained([&] { results.write(file, student_page(some, student)); })) {
      std::error_code missing;
      fs::remove(results.path() / file, missing);
      problems += fmt::format("\n{}: {}", name, *error);
    }
  }
  return problems;
}

void write_pages(const Class& all, const ResultsFolder& results) {
  for (const std::string& change : changed_scores(all, results.read("results.csv"))) {
    fmt::print("{}\n", change);
  }
  results.write("results.csv", results_table(all));

  // Remove the reports of anyone who has left or was renamed, so that they can't be sent out.
  const std::string problems = write_student_pages(all, results);
  std::set<std::string> names;
  for (const GradedStudent& student : all.students) names.insert(student.student.name);
  for (const fs::path& old : fs::directory_iterator(results.path() / "students")) {
    if (old.extension() == ".html" && !names.contains(old.stem())) fs::remove(old);
  }

  write_oral_sheets(all, results);
  results.write("class.html", class_page(all, find_similar_code(all)));
  fmt::print("{0}/class.html\n{0}/results.csv\n", fs::proximate(results.path()).string());
  if (!problems.empty()) throw lab::Failure("wrote all reports except these:" + problems);
}

void write_mark_pages(const Gradebook& book, const Job& job) {
  const fs::path folder = job.out() / "students";
  fs::create_directories(folder);
  for (const auto& [student, row] : book.rows)
    replace_file(folder / (student + ".html"), mark_page(book, job.assignment, student));
}

Gradebook write_gradebook(const lab::Project& project, const Job& job) {
  const Books books = update_books(project, job);
  warn_of_extensions(job.course, books);
  warn_of_old_scores(project, job.course, books);
  print_remarks(books.gradebook, job.assignment, books.records.assignments.at(job.assignment.name));

  for (const fs::path& table : books.tables) fmt::print("{}\n", fs::proximate(table).string());
  return books.gradebook;
}

Gradebook refresh_gradebook(const lab::Project& project, const Job& job) {
  return update_books(project, job).gradebook;
}

}  // namespace octet::classroom
