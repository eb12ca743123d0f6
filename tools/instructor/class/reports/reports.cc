#include "tools/instructor/class/reports/reports.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <cstdio>

#include "runtime/read_file.h"
#include "runtime/terminal/screen.h"
#include "runtime/text/count_of.h"
#include "tools/instructor/class/reports/class_page.h"
#include "tools/instructor/class/reports/closing_list.h"
#include "tools/instructor/class/reports/saved_similarity.h"
#include "tools/instructor/class/reports/student_page.h"
#include "tools/instructor/class/reports/tables.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/student/quiz/questions.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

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
    if (graded.feedback || !may_have_early_feedback(report)) continue;
    fs::create_directories(folder);
    write_private(folder / file, report);
    names.push_back(graded.student.name);
  }

  if (names.empty()) return;
  fmt::print(stderr, "these students' new reports have no feedback: {}\nthe old ones are in {}/\n",
             fmt::join(names, ", "), fs::proximate(folder).string());
}

/// Returns a line for each report that we failed to write.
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

/// Removes the reports of anyone who has left or was renamed, so that they can't be sent out.
void remove_other_reports(const fs::path& folder, const plan::Names& students) {
  for (const fs::path& old : fs::directory_iterator(folder / "students")) {
    if (old.extension() == ".html" && !students.contains(old.stem())) fs::remove(old);
  }
}

void write_mark_pages(const plan::Assignment& assignment, const Job& job, const Books& books) {
  const fs::path folder = job.out_of(assignment);
  fs::create_directories(folder / "students");
  for (const auto& [student, row] : books.gradebook.rows) {
    write_private(folder / "students" / (student + ".html"),
                  mark_page(books.gradebook, assignment, student));
  }

  remove_other_reports(folder, students_of(job.course, books.records));
  write_private(folder / "class.html",
                class_page_of_marks(assignment, books.gradebook.column(assignment.name)));
}

/// Returns a digest of all that a lab's pages take from the gradebook.
std::string digest_of_entries(const plan::Assignment& assignment, const Gradebook& book) {
  std::string all;
  for (const auto& [student, entry] : book.column(assignment.name)) {
    all += fmt::format("{} {} {} {} {}\n", student, to_text(entry.status), entry.points.value_or(0),
                       entry.explanation(), free_days_data(book, student).dump());
  }
  return hex_digest(all);
}

void write_lab_pages(const lab::Project& project, const plan::Assignment& assignment,
                     const Job& job, const Books& books) {
  const bool is_current = assignment.name == job.assignment.name;
  const fs::path stamp = job.out_of(assignment) / "grades/reported.txt";
  const std::string digest = digest_of_entries(assignment, books.gradebook);

  // Without a stamp, the pages come from a release whose scores lack what we would show.
  if (!is_current && try_read_file(stamp).value_or(digest) == digest) return;

  const ResultsFolder results(job.out_of(assignment), assignment.stage, job.is_sealed);
  Class all = load_class(assignment, students_of(job.course, books.records), books, job.root);
  all.has_leaderboard = job.course.leaderboard;
  all.wants_oral_sheets = is_current && job.grading.has_questions;

  const std::string& setup = books.scores.at(assignment.name).setup;
  write_pages(all, similar_code_in(all, project, job.root, results, setup), results);
  write_private(stamp, digest);
}

}  // namespace

Books write_all_reports(const lab::Project& project, const Job& job, const News& news) {
  fs::create_directories(job.out());
  Books books = update_books(project, job, news, Occasion::end);
  print_remarks(project, job, books);
  if (!job.is_of_term || job.assignment.name.empty()) {
    for (const fs::path& table : books.tables) fmt::print("{}\n", fs::proximate(table).string());
  }

  for (const plan::Assignment* const assignment : books.gradebook.assignments) {
    if (assignment->kind == plan::AssignmentKind::lab) {
      write_lab_pages(project, *assignment, job, books);
    } else {
      write_mark_pages(*assignment, job, books);
    }
  }
  if (job.assignment.name.empty()) return books;
  fmt::print("{}/class.html\n", fs::proximate(job.out()).string());

  std::fflush(stdout);
  const ClosingList list = closing_list(books.gradebook.column(job.assignment.name));
  const std::string text = as_text(list, job.assignment.name);
  fmt::print(stderr, "{}", isatty(STDERR_FILENO) != 0 ? wrap_text(text, 80) : text);
  return books;
}

void write_early_reports(const lab::Project& project, const Job& job, const News& news,
                         const plan::Names& students) {
  const Books books = update_books(project, job, news, Occasion::progress);
  if (job.assignment.kind != plan::AssignmentKind::lab) {
    write_mark_pages(job.assignment, job, books);
    return;
  }

  const ResultsFolder results(job.out(), job.assignment.stage, job.is_sealed);
  write_student_pages(load_class(job.assignment, students, books, job.root), results);
}

void write_pages(const Class& all, const SimilarCode& similar, const ResultsFolder& results) {
  results.write("results.csv", results_table(all));

  const std::string problems = write_student_pages(all, results);
  plan::Names names;
  for (const GradedStudent& student : all.students) names.insert(student.student.name);
  remove_other_reports(results.path(), names);

  write_oral_sheets(all, results);
  results.write("class.html", class_page(all, similar));
  if (!problems.empty()) throw lab::Failure("wrote all reports except these:" + problems);
}

}  // namespace octet::classroom
