#include "tools/instructor/class/class_run.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <memory>
#include <mutex>
#include <set>

#include "runtime/text/count_of.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/grading/grader_version.h"
#include "tools/instructor/class/grading/preconditions.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/grading/tasks.h"
#include "tools/instructor/class/grading/unassigned_code.h"
#include "tools/instructor/class/reports/reports.h"
#include "tools/instructor/class/reports/student_page.h"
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

/// An attempt without a grade, which several students may have submitted.
struct Ungraded {
  struct Owner {
    const RecordedStudent* student;
    std::size_t turn;  // the position among her attempts
  };

  const Attempt* attempt = nullptr;
  std::vector<Owner> owners = {};  // none for the starter

  std::set<std::string> students() const {
    std::set<std::string> names;
    for (const Owner& owner : owners) names.insert(owner.student->name);
    return names.empty() ? std::set<std::string>{"the starter"} : names;
  }
};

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
      ignore_unassigned_changes(attempts, stage_);
    });

    if (job_.shard.count == 1) check_stage(project_, stage_, {students_.begin(), students_.end()});
  }

  /// Grades all ungraded attempts. Because a solution could leak a hidden test's inputs to any test
  /// that runs concurrently or later, we first run only the visible tests for the whole class and
  /// base the feedback on that pass. While tests are being withheld, students whose code has
  /// already run a hidden test don't receive new feedback.
  void grade() {
    const std::vector<Ungraded> ungraded = find_ungraded();
    if (ungraded.empty()) return;
    if (job_.delegate) {
      job_.delegate();
      return;
    }

    const Grader grader = make_grader(project_, job_, stage_);
    fs::create_directories(markers_);
    if (withholds_tests_ && !feedback_.tests.empty()) give_feedback(ungraded, grader);

    std::vector<Task> tasks;
    for (const Ungraded& each : ungraded) {
      tasks.push_back({.students = each.students(),
                       .run = [&] { return run_all_tests(each, grader); },
                       .is_needed = [&] { return can_matter(each); }});
    }
    run_tasks(tasks, [&] { publish(); });
  }

  /// Writes the reports, then throws Failure if any student is still without a score.
  void report() {
    Class all{.stage = stage_,
              .has_leaderboard = job_.course.leaderboard,
              .withholds_tests = withholds_tests_,
              .released_code = released_code(project_, stage_),
              .wants_oral_sheets = job_.grading.has_questions};
    load_scores();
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
  bool needs_grading(const std::string& student, const Attempt& attempt) const {
    if (!attempt.problem.empty()) return false;
    if (job_.regrade && (job_.no_fetch || listed_.contains(student))) return true;

    const std::optional<AttemptResults> known = results_.find(attempt, job_.grading);
    return !known || (job_.grading.has_questions && !known->tests.empty() && !known->has_questions);
  }

  /// Returns the attempts that still need grading, with everyone's first attempts before any second
  /// one, and fills `scores_` with the others. If a submission lacks files, which are then taken
  /// from the starter, we grade the starter as well so that we can warn if it earns points by
  /// itself.
  std::vector<Ungraded> find_ungraded() {
    load_scores();

    std::multimap<std::size_t, Ungraded> by_turn;
    std::map<std::string, Ungraded*> by_files;
    bool lacks_files = false;
    for (const RecordedStudent& student : students_) {
      for (std::size_t turn = 0; turn < student.attempts.size(); ++turn) {
        const Attempt& attempt = student.attempts[turn];
        const Version& version = student.work.versions[turn];
        lacks_files |= attempt.problem.empty() && attempt.own.size() < attempt.files.size();
        if (!needs_grading(student.name, attempt)) continue;

        Ungraded*& shared = by_files[results_.name_of(attempt, job_.grading)];
        if (shared == nullptr) shared = &by_turn.emplace(turn, Ungraded{&attempt})->second;
        shared->owners.push_back({&student, turn});
        scores_.versions[version.id] = {.has_result = false, .problem = "not graded yet"};
      }
    }

    std::vector<Ungraded> all;
    for (const auto& [turn, ungraded] : by_turn) {
      if (can_matter(ungraded)) all.push_back(ungraded);
    }
    if (lacks_files && needs_grading("", starter_)) all.push_back({&starter_});
    return all;
  }

  /// False if everyone who submitted this attempt had earned full marks by then.
  bool can_matter(const Ungraded& ungraded) const {
    const std::lock_guard lock(mutex_);
    for (const auto& [student, turn] : ungraded.owners) {
      if (!is_superseded(student->work.versions[turn], job_.assignment, student->name,
                         student->work, scores_.versions))
        return true;
    }
    return ungraded.owners.empty();
  }

  void give_feedback(const std::vector<Ungraded>& ungraded, const Grader& grader) const {
    plan::Names tested;
    for (const auto& marker : fs::directory_iterator(markers_)) tested.insert(marker.path().stem());
    const auto is_tested = [&](const std::string& name) { return tested.contains(name); };

    std::vector<Task> tasks;
    for (const Ungraded& each : ungraded) {
      const auto run_visible_tests = [&]() -> std::string {
        if (std::ranges::all_of(each.students(), is_tested))
          return "no new feedback after hidden tests";
        results_.save(*each.attempt, feedback_, grader(*each.attempt, feedback_));
        return "ran the visible tests";
      };
      tasks.push_back({.students = each.students(), .run = run_visible_tests});
    }
    run_tasks(tasks);
  }

  std::string run_all_tests(const Ungraded& ungraded, const Grader& grader) {
    for (const std::string& name : ungraded.students())
      lab::write_file(markers_ / (name + ".txt"), "");
    const AttemptResults grade = grader(*ungraded.attempt, job_.grading);
    results_.save(*ungraded.attempt, job_.grading, grade);

    for (const auto& [student, turn] : ungraded.owners) load_score(*student, turn);

    if (grade.tests.empty()) return grade.problem;
    return fmt::format("{} of {}{}", grade.score(), stage_.points(),
                       grade.problem.empty() ? "" : "; a part " + grade.problem);
  }

  /// Updates the gradebook with the scores so far, leaving the other students pending.
  void publish() const {
    if (job_.shard.count > 1) return;
    {
      const std::lock_guard lock(mutex_);
      folder_.save_scores(job_.assignment.name, scores_);
    }
    refresh_gradebook(project_, job_);
  }

  void load_scores() {
    for (const RecordedStudent& student : students_) {
      for (std::size_t turn = 0; turn < student.attempts.size(); ++turn) load_score(student, turn);
    }
  }

  /// Copies the saved grade of one attempt into `scores_`.
  void load_score(const RecordedStudent& student, std::size_t turn) {
    const Attempt& attempt = student.attempts[turn];
    const std::optional<AttemptResults> grade = results_of(attempt);
    const RawScore score = grade ? raw_score(attempt, *grade)
                                 : RawScore{.has_result = false, .problem = fault_of(attempt)};

    const std::lock_guard lock(mutex_);
    scores_.versions[student.work.versions[turn].id] = score;
  }

  static std::string fault_of(const Attempt& attempt) {
    return attempt.is_readable ? "the grading machine has failed" : attempt.problem;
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

  /// Gathers a student's results, recording any fault in `faults_`.
  GradedStudent collect(const RecordedStudent& student) {
    GradedStudent graded{{.name = student.name, .team = student.team}};
    std::vector<Attempt>& attempts = graded.student.attempts;
    std::string fault = student.work.problem;

    for (std::size_t i = 0; i < student.attempts.size(); ++i) {
      const Attempt& attempt = student.attempts[i];
      const Version& version = student.work.versions[i];
      const std::optional<AttemptResults> grade = results_of(attempt);
      if (!grade &&
          is_superseded(version, job_.assignment, student.name, student.work, scores_.versions)) {
        scores_.versions.erase(version.id);  // we have skipped it
        continue;
      }
      if (!grade) {
        fault = fault_of(attempt);
        continue;
      }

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
    folder_.save_scores(job_.assignment.name, scores_);
    const Gradebook book = write_gradebook(project_, job_);
    for (GradedStudent& graded : all.students) {
      apply_entry(book.entry(graded.student.name, job_.assignment.name), graded);
      graded.free_days = free_days_section(book, graded.student.name);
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
  mutable std::mutex mutex_;  // guards scores_ while tasks run
  RawScores scores_{.grader = grader_version(project_, stage_),
                    .safety_cap = job_.course.safety_cap};
  const ResultsFolder results_{job_.out(), stage_.number, job_.is_sealed, scores_.grader};
  const RecordsFolder folder_{job_.root};
  const fs::path markers_ = job_.out() / "grades/tested";  // whose code has run all tests
  plan::Names listed_;                                     // students in this run's sources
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

Grader make_grader(const lab::Project& project, const Job& job, const lab::StageFolder& stage) {
  if (job.grader) return job.grader;

  const auto compiler =
      std::make_shared<const lab::SubmissionCompiler>(project, stage, job.is_sealed);
  if (job.is_sealed) {
    lab::check_jail();
    std::vector<fs::path> secrets = job.sources;
    secrets.insert(secrets.end(), {job.out(), job.root, job.assignment.exam_key});
    lab::check_hidden(project, stage, secrets);
  }
  return [compiler, stage](const Attempt& attempt, const GradingOptions& options) {
    return grade_attempt(*compiler, stage, attempt, options);
  };
}

}  // namespace octet::classroom
