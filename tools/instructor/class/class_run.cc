#include "tools/instructor/class/class_run.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <fstream>
#include <map>
#include <set>

#include "runtime/contains.h"
#include "runtime/text/count_of.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/grading/grader_version.h"
#include "tools/instructor/class/grading/preconditions.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/grading/unassigned_code.h"
#include "tools/instructor/class/reports/reports.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/shared/submission/sealed.h"
#include "tools/shared/system/errors.h"
#include "tools/shared/system/file_lock.h"
#include "tools/shared/system/files.h"
#include "tools/shared/system/interrupt.h"
#include "tools/shared/system/parallel.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

/// Student reconstructed from the records, with one attempt per entry in `work.versions`.
struct RecordedStudent : Student {
  TeamWork work = {};
};

/// One ungraded attempt, shared by all students who submitted identical files.
struct Task {
  std::set<std::string> students;
  const Attempt* attempt = nullptr;
};

/// Runs the tasks in parallel, printing a progress line with each result.
void run_tasks(const std::vector<Task>& tasks,
               const std::function<std::string(const Task&)>& work) {
  const auto start = std::chrono::steady_clock::now();
  std::atomic<std::size_t> finished = 0;

  lab::parallel_for(tasks.size(), [&](std::size_t i) {
    if (lab::DelayedInterrupt::is_pending()) return;

    std::string result;
    if (const auto error = run_contained([&] { result = work(tasks[i]); }))
      result = "not graded: " + *error;
    if (lab::DelayedInterrupt::is_pending()) return;

    const std::size_t done = ++finished;
    const auto left = (std::chrono::steady_clock::now() - start) / done * (tasks.size() - done);
    if (const auto minutes = left / std::chrono::minutes(1))
      result += fmt::format("   ({} min left)", minutes);
    fmt::print("[{}/{}] {}: {}\n", done, tasks.size(), fmt::join(tasks[i].students, ", "), result);
    std::fflush(stdout);
  });
}

/// Stores the gradebook entry in `graded` and drops any attempts after the one that determines the
/// grade.
void apply_entry(const GradebookEntry& entry, GradedStudent& graded) {
  graded.entry = entry;
  while (entry.score && graded.grades.size() > 1 && graded.grade().file != entry.score->file)
    graded.grades.pop_back();
  if (graded.grades.empty())
    graded.grades.push_back(without_tests("we have no gradable submission"));
  graded.student.attempts.resize(graded.grades.size());
}

/// Marks the term's folder as holding results, so that it won't be mistaken for a submission.
/// Throws Failure if it contains unrelated files, which our tables could overwrite.
void claim_for_term(const fs::path& folder, const plan::Course& course) {
  fs::create_directories(folder);
  for (const auto& entry : fs::directory_iterator(folder)) {
    const std::string name = entry.path().filename();
    if (contains(course.assignments, name, &plan::Assignment::name)) continue;
    if (fs::exists(folder / "reasons.csv")) break;
    throw lab::Failure(
        fmt::format("{} contains unrelated files; choose a new folder", folder.string()));
  }
  std::ofstream(folder / "reasons.csv", std::ios::app).close();
}

class ClassRun {
 public:
  ClassRun(const lab::Project& project, const Job& job) : project_(project), job_(job) {}

  void record() {
    if (job_.no_fetch) return;

    const std::vector<Student> listed =
        read_class(whole_stage_, job_.sources, !job_.course.file.empty());
    if (lab::DelayedInterrupt::is_pending()) return;

    check_stage(project_, stage_, listed);
    if (job_.course.file.empty() && job_.assignment.has_deadline() &&
        std::ranges::all_of(listed, [](const Student& each) { return each.remotes.empty(); })) {
      throw lab::UsageError("--deadline applies only to a list of git repositories");
    }

    for (const Student& student : listed) listed_.insert(student.name);
    const lab::FileLock lock(project_, folder_.lock_file().c_str(), "with the records");
    folder_.add(job_.assignment.name, listed, job_.clock);
  }

  /// Throws Failure if a submission could not be recorded.
  void report_snapshot() const {
    const Records records = folder_.read();
    std::string problems;
    for (const auto& [name, student] : records.assignments.at(job_.assignment.name)) {
      std::string problem = student.problem;
      for (const std::string& remote : student.remotes)
        problem += records.repositories.at(remote).problem;
      if (!problem.empty()) problems += fmt::format("\n{}: {}", name, problem);
    }

    if (!problems.empty()) throw lab::Failure("recorded all submissions except these:" + problems);
    fmt::print("recorded the submissions at {}\n", job_.assignment.zone.to_text(job_.clock()));
  }

  /// Reads the work of this shard's students, from this run and earlier ones.
  void open_records() {
    const Records records = folder_.read();
    if (!records.assignments.contains(job_.assignment.name))
      throw lab::Failure("no submissions have been recorded yet; leave out --no-fetch");

    const plan::Names names = students_of(job_.course, records);
    for (const std::string& name : std::set(names.begin(), names.end())) {
      const TeamWork work = work_of(name, job_.assignment, records);
      const auto team = std::distance(names.begin(), names.find(*work.team.begin()));
      if (team % job_.shard.count == job_.shard.number - 1)
        students_.push_back({{name, {}, work.team}, work});
    }

    lab::parallel_for(students_.size(), [&](std::size_t i) {
      if (lab::DelayedInterrupt::is_pending()) return;
      std::vector<Attempt>& attempts = students_[i].attempts;
      const std::vector<Version>& versions = students_[i].work.versions;
      const auto error = run_contained(
          [&] { attempts = folder_.open(versions, records, whole_stage_, job_.assignment.zone); });
      if (error) attempts.assign(versions.size(), {.problem = *error, .is_readable = false});
    });

    if (job_.shard.count == 1) check_stage(project_, stage_, {students_.begin(), students_.end()});
  }

  /// Grades all ungraded attempts. Because a solution could leak a hidden test's inputs to any test
  /// that runs concurrently or later, we first run only the visible tests for the whole class and
  /// base the feedback on that pass. While tests are being withheld, students whose code has
  /// already run a hidden test don't receive new feedback.
  void grade() const {
    const std::vector<Task> tasks = ungraded_tasks();
    if (tasks.empty()) return;
    if (job_.delegate) {
      job_.delegate();
      return;
    }

    const lab::SubmissionCompiler compiler(project_, stage_, job_.is_sealed);
    if (job_.is_sealed) {
      lab::check_jail();
      std::vector<fs::path> folders = job_.sources;
      folders.insert(folders.end(), {job_.out(), job_.root});
      lab::check_hidden(project_, stage_, folders);
    }

    const fs::path markers = job_.out() / "grades/tested";
    fs::create_directories(markers);
    plan::Names tested;
    for (const auto& marker : fs::directory_iterator(markers)) tested.insert(marker.path().stem());
    const auto is_tested = [&](const std::string& name) { return tested.contains(name); };
    const auto give_feedback = [&](const Task& task) {
      if (std::ranges::all_of(task.students, is_tested))
        return "no new feedback after hidden tests";
      results_.save(*task.attempt, feedback_,
                    grade_attempt(compiler, stage_, *task.attempt, feedback_));
      return "ran the visible tests";
    };
    if (withholds_tests_ && !feedback_.tests.empty()) run_tasks(tasks, give_feedback);

    run_tasks(tasks, [&](const Task& task) {
      for (const std::string& name : task.students) lab::write_file(markers / (name + ".txt"), "");
      const AttemptResults grade = grade_attempt(compiler, stage_, *task.attempt, job_.grading);
      results_.save(*task.attempt, job_.grading, grade);
      if (grade.tests.empty()) return grade.problem;
      return fmt::format("{} of {}{}", grade.score(), stage_.points(),
                         grade.problem.empty() ? "" : "; a part " + grade.problem);
    });
  }

  /// Writes the reports, then throws Failure if any student is still without a score.
  void report() {
    Class all{
        stage_, {}, job_.course.leaderboard, withholds_tests_, released_code(project_, stage_)};
    for (const RecordedStudent& student : students_) all.students.push_back(collect(student));

    if (job_.shard.count == 1) write_reports(all);
    if (const auto grade = results_.find(starter_, job_.grading);
        grade && grade->score() + grade->bonus() > 0) {
      fmt::print(
          "{0} scores {1} points unmodified, so submissions with missing files do too.\nTo check "
          "whether a solution was committed there, run: git log -- {0}\n",
          (stage_.folder.filename() / "starter").string(), grade->score() + grade->bonus());
    }

    if (faults_.empty()) return;
    std::fflush(stdout);
    fmt::print(stderr, "{}\n", fmt::join(faults_, "\n"));
    throw lab::Failure(fmt::format("{} no score yet; fix the problem and rerun this command",
                                   count_of(faults_.size(), "student has", "students have")));
  }

 private:
  /// Returns the attempts that still need grading. If a submission lacks files, which are then
  /// taken from the starter, we grade the starter as well so that we can warn if it earns points by
  /// itself.
  std::vector<Task> ungraded_tasks() const {
    std::map<std::string, Task> tasks;
    const auto add = [&](const std::string& name, const Attempt& attempt) {
      const bool is_regraded = job_.regrade && (job_.no_fetch || listed_.contains(name));
      const std::optional<AttemptResults> known = results_.find(attempt, job_.grading);
      const bool lacks_questions =
          known && job_.grading.has_questions && !known->tests.empty() && !known->has_questions;
      if (known && !is_regraded && !lacks_questions) return;
      Task& task = tasks[results_.name_of(attempt, job_.grading)];
      task.students.insert(name);
      task.attempt = &attempt;
    };

    for (const Student& student : students_) {
      for (const Attempt& attempt : student.attempts) {
        if (!attempt.problem.empty()) continue;
        add(student.name, attempt);
        if (attempt.own.size() < attempt.files.size()) add("the starter", starter_);
      }
    }

    std::vector<Task> all;
    for (const auto& [name, task] : tasks) all.push_back(task);
    return all;
  }

  /// Returns nullopt if this machine could not read or grade the attempt.
  std::optional<AttemptResults> results_of(const Attempt& attempt) const {
    if (!attempt.is_readable) return std::nullopt;
    if (!attempt.problem.empty()) return without_tests(attempt.problem);
    std::optional<AttemptResults> grade = results_.find(attempt, job_.grading);
    const fs::path file = job_.out() / results_.name_of(attempt, job_.grading);
    if (!grade) return grade;

    grade->file = file.lexically_relative(job_.root);
    grade->safety_cap = job_.course.safety_cap;
    return grade;
  }

  RawScore raw_score(const Attempt& attempt, const AttemptResults& grade) const {
    RawScore score{.points = (grade.score() + grade.bonus()).value(),
                   .problem = grade.tests.empty() ? grade.problem : "",
                   .commit = attempt.commit,
                   .file = grade.file,
                   .warning = attempt.warning.empty() ? grade.fallback : attempt.warning,
                   .remarks = attempt.remarks};

    if (!unassigned_folder_of(grade.problem, stage_).empty())
      score.needs_review = "code outside this assignment " + grade.problem;
    if (has_unclear_origin(grade.problem, attempt.files, stage_))
      score.needs_review = "code that may be outside this assignment " + grade.problem;
    return score;
  }

  /// Returns the saved feedback, without any tests that have since been hidden or removed.
  std::optional<AttemptResults> feedback_on(const Attempt& attempt) const {
    if (feedback_.tests.empty() || attempt.own.empty()) return std::nullopt;
    std::optional<AttemptResults> saved = results_.find(attempt, feedback_);
    if (saved)
      std::erase_if(saved->tests, [&](auto& test) { return !feedback_.tests.contains(test.name); });
    return saved;
  }

  /// Gathers a student's results, recording them in `scores_` and any fault in `faults_`.
  GradedStudent collect(const RecordedStudent& student) {
    GradedStudent graded{{.name = student.name, .team = student.team}};
    std::vector<Attempt>& attempts = graded.student.attempts;
    std::string fault = student.work.problem;

    for (std::size_t i = 0; i < student.attempts.size(); ++i) {
      const Attempt& attempt = student.attempts[i];
      const Version& version = student.work.versions[i];
      const std::optional<AttemptResults> grade = results_of(attempt);
      if (!grade) {
        fault = attempt.is_readable ? "the grading machine has failed" : attempt.problem;
        scores_.versions[version.id] = {.has_result = false, .problem = fault};
        continue;
      }

      scores_.versions[version.id] = raw_score(attempt, *grade);
      if (!version.remote.empty() && !attempts.empty() && attempts.back().files == attempt.files)
        continue;
      attempts.push_back(attempt);
      graded.grades.push_back(*grade);
    }

    if (!fault.empty() && !job_.assignment.correction_for(student.name).points)
      faults_.push_back(student.name + ": " + fault);
    return graded;
  }

  void write_reports(Class& all) const {
    const Gradebook book = write_gradebook(project_, job_, scores_);
    const auto column =
        std::ranges::find(book.assignments, job_.assignment.name, &plan::Assignment::name) -
        book.assignments.begin();
    for (GradedStudent& graded : all.students) {
      apply_entry(book.rows.at(graded.student.name).entries.at(column), graded);
      graded.feedback = feedback_on(graded.student.attempts.back());
    }

    if (withholds_tests_)
      fmt::print("reports withhold hidden tests unless you add --early, because {}\n", why_open_);
    write_pages(all, results_);
  }

  const lab::Project& project_;
  const Job& job_;
  const lab::StageFolder& stage_ = job_.assignment.stage;
  const lab::StageFolder whole_stage_ = project_.stage(std::to_string(stage_.number));
  const Attempt starter_{.files = lab::with_starter_files({}, stage_)};
  const std::string why_open_ =
      job_.tests.hidden.empty() ? "" : job_.assignment.why_open(job_.clock());
  const bool withholds_tests_ = !why_open_.empty();
  const GradingOptions feedback_{.seed = job_.grading.seed, .tests = job_.tests.visible};
  RawScores scores_{.grader = grader_version(project_, stage_),
                    .safety_cap = job_.course.safety_cap};
  const ResultsFolder results_{job_.out(), stage_.number, job_.is_sealed, scores_.grader};
  const RecordsFolder folder_{job_.root};
  plan::Names listed_;  // students in this run's sources
  std::vector<RecordedStudent> students_;
  std::vector<std::string> faults_;  // one line per student without a score
};

}  // namespace

void grade_class(const lab::Project& project, const Job& job) {
  const lab::DelayedInterrupt interrupt("run the same command again to resume");
  check_tree(project, job.assignment.stage);
  if (job.out() != job.root) claim_for_term(job.root, job.course);

  ClassRun run(project, job);
  run.record();
  if (interrupt.is_pending()) return;
  if (job.snapshot_only) {
    run.report_snapshot();
    return;
  }

  run.open_records();
  if (!interrupt.is_pending()) run.grade();
  if (!interrupt.is_pending()) run.report();
}

}  // namespace octet::classroom
