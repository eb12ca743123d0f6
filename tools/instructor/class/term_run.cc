#include "tools/instructor/class/term_run.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <exception>
#include <ranges>

#include "runtime/text/shell_quote.h"
#include "tools/instructor/class/intake.h"
#include "tools/instructor/class/reports/reports.h"
#include "tools/instructor/release/history.h"
#include "tools/student/plan/term.h"

namespace octet::classroom {
namespace {

using Tasks = std::vector<std::string>;

bool needs_grading(const plan::Assignment& lab, const Job& job, const Books& books) {
  if (lab.due > job.clock() || !books.records.runs.contains(lab.name)) return false;
  if (!books.gradebook.has(lab.name)) return true;

  const RawScores& scores = books.scores.at(lab.name);
  return scores.withholds_tests || scores.safety_cap != job.course.safety_cap ||
         !std::ranges::all_of(books.gradebook.column(lab.name) | std::views::values,
                              &GradebookEntry::is_settled);
}

void add_release(const lab::Project& project, const Job& job, Tasks& tasks) {
  const std::filesystem::path& folder = job.course.releases;
  const bool has_release = release::has_release(folder);
  const release::Contents last =
      has_release ? release::last_contents(project, folder) : release::Contents();
  const plan::Release due = plan::due_release(job.course, project.stages(), job.clock());

  const bool has_solutions = std::ranges::all_of(job.course.parts(), [&](const std::string& part) {
    return std::stoi(part) > due.solutions || std::ranges::contains(last.solved_parts, part);
  });
  if (due.through <= last.through && has_solutions) return;

  tasks.push_back(
      fmt::format("{}: ./lab release --through {}{} --out {}{}",
                  due.through > last.through ? "a release is due" : "you can release our solutions",
                  std::max(due.through, last.through),
                  has_solutions ? "" : fmt::format(" --solutions {}", due.solutions),
                  shell_quote(folder), has_release ? " --update" : ""));
}

void add_assignment(const plan::Assignment& assignment, const Job& job, const Gradebook& book,
                    Tasks& tasks) {
  const std::string& name = assignment.name;
  if (!book.has(name)) {
    if (assignment.due <= job.clock())
      tasks.push_back(fmt::format("{0} has no grades: ./lab grade-class {0} SUBMISSIONS", name));
    return;
  }

  plan::Names asked, blocked;
  for (const auto& [student, entry] : book.column(name)) {
    if (!entry.questions.empty()) asked.insert(student);
    if (entry.is_blocked) blocked.insert(student);
  }
  if (!blocked.empty())
    tasks.push_back(fmt::format("{} has no score for {}", name, fmt::join(blocked, ", ")));
  if (asked.empty()) return;
  tasks.push_back(fmt::format(
      "review {} in {}/class.html, then close it: ./lab grade-class {} --close",
      fmt::join(asked, ", "), std::filesystem::proximate(job.out_of(assignment)).string(), name));
}

void print_tasks(const lab::Project& project, const Job& job, const Gradebook& book) {
  Tasks tasks;
  add_release(project, job, tasks);
  for (const plan::Assignment& assignment : job.course.assignments)
    add_assignment(assignment, job, book, tasks);

  fmt::print("\n{}\n", tasks.empty() ? "Nothing needs you." : "For you to do:");
  for (const std::string& task : tasks) fmt::print("  {}\n", task);
  if (!book.rows.empty() &&
      std::ranges::all_of(book.rows | std::views::values, &GradebookRow::is_final))
    fmt::print("All grades are final, and registrar.csv has the totals.\n");
}

}  // namespace

void run_term(const lab::Project& project, Job job) {
  std::exception_ptr first_failure;
  const auto attempt = [&](const Job& step) {
    try {
      grade_class(project, step);
    } catch (const UnacceptedChanges&) {
      throw;
    } catch (const lab::Failure& failure) {
      if (first_failure) fmt::print(stderr, "{}\n", failure.what());
      if (!first_failure) first_failure = std::current_exception();
    }
  };

  std::vector<plan::Assignment> labs = job.course.assignments;
  std::erase_if(labs, [](const auto& each) { return each.kind != plan::AssignmentKind::lab; });
  job.assignment = labs.front();
  job.is_of_term = true;
  claim_for_term(job.root, job.course);

  // The snapshot can't wait, not even for yesterday's run to end.
  Job snapshot = job;
  snapshot.snapshot_only = true;
  if (!job.sources.empty()) attempt(snapshot);
  const lab::FileLock lock(project, (job.root / "_records/term.lock").c_str(), "with this term");

  Job resolved = job;
  Intake(project, resolved).accept_course();
  const Books before = read_books(project, resolved);
  for (const plan::Assignment& lab : labs) {
    if (!needs_grading(lab, job, before)) continue;
    Job grading = job;
    grading.assignment = lab;
    grading.no_fetch = true;
    grading.tests = plan::split_tests(job.course, lab.stage);
    attempt(grading);
  }

  resolved.assignment = {};
  print_tasks(project, resolved, write_all_reports(project, resolved, {}).gradebook);
  if (first_failure) std::rethrow_exception(first_failure);
}

}  // namespace octet::classroom
