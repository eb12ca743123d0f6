#include "tools/instructor/class/marks/exam_run.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <mutex>

#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/grading/grader_version.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/grading/tasks.h"
#include "tools/instructor/class/intake.h"
#include "tools/instructor/class/reports/reports.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/instructor/exam/dealt.h"
#include "tools/instructor/exam/key.h"
#include "tools/shared/files/csv_cell.h"
#include "tools/shared/process/interrupt.h"
#include "tools/shared/project/parts.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

struct Verdict {
  enum class Kind { no_result, fail, pass };
  Kind kind = Kind::no_result;
  std::string reason = "still being graded";

  const char* word() const {
    if (kind == Kind::no_result) return "no result";
    return kind == Kind::pass ? "pass" : "fail";
  }
};

Verdict verdict_of(const AttemptResults& grade) {
  if (!grade.problem.empty()) return {Verdict::Kind::fail, printable_line(grade.problem)};
  const std::vector<std::string> failed = grade.failed_tests();
  if (failed.empty()) return {Verdict::Kind::pass, ""};
  return {Verdict::Kind::fail, failed.front() + " fails"};
}

/// What a student has handed in for one bug.
struct Repair {
  std::string student;
  std::string seat;  // the name of her folder
  exam::DealtBug bug;
  Attempt attempt = {};
  Verdict verdict = {};
  bool is_queued = false;  // for the grader, which hasn't finished with it
};

/// What we need to grade the repairs of one part.
struct ExamPart {
  lab::StageFolder whole_stage;
  lab::StageFolder stage;  // restricted to the part
  ResultsFolder results;
  Grader grader = {};  // built only if something needs grading
};

bool is_real_folder(const fs::path& path) {
  return fs::is_directory(fs::symlink_status(path));  // a link could point to a classmate's work
}

/// Without a course file, an exam gets a gradebook of its own, which must not replace a term's.
void claim_for_exam(const Job& job) {
  if (fs::exists(job.root / "_records/records.json")) {
    throw lab::Failure(fmt::format(
        "{} contains other results; choose a new folder, or declare the exam in your course file",
        job.root.string()));
  }
  if (!fs::exists(job.root / "exam.csv")) claim_for_term(job.root, job.course);
}

class ExamRun {
 public:
  /// Reads the key, and checks all names without changing any file.
  ExamRun(const lab::Project& project, Job& job)
      : project_(project), job_(job), folder_(job.sources.front()) {
    if (job.sources.size() > 1)
      throw lab::UsageError("all exam submissions must be in a single folder");
    if (!fs::is_directory(folder_)) throw lab::Failure("there is no folder " + folder_.string());

    const std::vector<exam::Hand> key = exam::read_key(job.assignment.exam_key);
    Intake intake(project, job);
    Enrollment& enrollment = intake.enrollment();
    for (const fs::path& entry : fs::directory_iterator(folder_)) {
      const std::string name = entry.filename();
      if (!std::ranges::contains(key, name, &exam::Hand::student) && !lab::is_tool_artifact(name))
        enrollment.reject(printable_line(entry.string()), "the exam's key has no such student");
    }

    plan::Names students;
    for (const exam::Hand& hand : key) {
      const std::string student = job.course.file.empty()
                                      ? enrollment.admit_listed({hand.student}, hand.where)
                                      : enrollment.find({hand.student}, hand.where);
      if (!students.insert(student).second && !student.empty())
        enrollment.reject(hand.where, student + " has two exams");
      add_repairs(student, hand);
    }

    intake.resolve_course();
    intake.accept();
    earlier_ = intake.saved_marks();
    options_.is_verdict_only = true;
  }

  void read_folders() {
    // Without a course file, the instructor is checking that the bugs as dealt earn no points.
    for (const Repair& repair : repairs_) {
      if (job_.course.file.empty() || is_edited(repair)) collected_.insert(repair.student);
    }

    for (Repair& repair : repairs_) {
      if (!is_real_folder(folder_ / repair.seat)) {
        repair.verdict.reason = "the folder is missing";
      } else if (!is_real_folder(folder_of(repair))) {
        repair.verdict.reason = "its folder is missing; collect it, or add a correction";
      } else if (is_of_another_bug(repair)) {
        repair.verdict.reason =
            "its incident.yaml describes another bug; check the folder and the key";
      } else if (!collected_.contains(repair.student) && !repair.bug.dealt.empty()) {
        repair.verdict.reason = "the folders are unchanged";
      } else if (!job_.course.file.empty() && !repair.bug.dealt.empty() && !is_edited(repair)) {
        repair.verdict = {Verdict::Kind::fail, "the folder is unchanged"};
      } else {
        read(repair);
      }
    }
  }

  void grade() {
    plan::Names students;
    for (const Repair& repair : repairs_) {
      if (repair.is_queued) students.insert(repair.student);
    }
    std::vector<Task> tasks;
    for (const std::string& name : students)
      tasks.push_back({.students = {name}, .run = [this, name] { return run(name); }});

    const auto publish = [&] { write_early_reports(project_, job_, {.marks = marks()}, {}); };
    Budgets budgets(job_.budget);
    const std::vector<Task> slow = run_tasks(tasks, budgets, budgets.turn(), publish);
    if (!slow.empty()) std::ignore = run_contained(publish);
    run_tasks(slow, budgets, budgets.whole(), publish);

    for (Repair& repair : repairs_) {
      if (repair.is_queued) repair.verdict.reason = budgets.advice();
    }
  }

  void report() const {
    std::string table = "name,bug,part,result,reason\n";
    plan::Names without_result;
    for (const Repair& graded : repairs_) {
      const Repair repair = as_reported(graded);
      table += fmt::format("{},{},{},{},{}\n", lab::csv_cell(repair.student),
                           lab::csv_cell(repair.bug.folder), repair.bug.part, repair.verdict.word(),
                           lab::csv_cell(repair.verdict.reason));
      if (repair.verdict.kind == Verdict::Kind::no_result && collected_.contains(repair.student) &&
          !job_.assignment.correction_for(repair.student).points)
        without_result.insert(repair.student);
    }

    write_all_reports(project_, job_, {.marks = marks()});
    write_private(job_.out() / "exam.csv", table);
    fmt::print("{}/exam.csv\n", fs::proximate(job_.out()).string());

    if (without_result.empty()) return;
    throw lab::NoResult(
        fmt::format("{} no score yet; fix the problem and rerun this command",
                    count_of(without_result.size(), "student has", "students have")));
  }

 private:
  void add_repairs(const std::string& student, const exam::Hand& hand) {
    if (std::ssize(hand.bugs) != plan::exam_points) {
      throw lab::Failure(
          fmt::format("{}: each student needs {} bugs", hand.where, plan::exam_points));
    }

    for (const exam::DealtBug& bug : hand.bugs) {
      check_part_ids(project_.stage(bug.part.substr(0, 1)), {bug.part});
      repairs_.push_back({student, hand.student, bug});
    }
  }

  fs::path folder_of(const Repair& repair) const {
    return folder_ / repair.seat / repair.bug.folder;
  }

  /// Folders can be mixed up when they are collected, or come from a makeup exam with another seed.
  bool is_of_another_bug(const Repair& repair) const {
    std::string digest;
    const auto error = run_contained([&] { digest = exam::digest_of_incident(folder_of(repair)); });
    return !error && !digest.empty() && !repair.bug.incident.empty() &&
           digest != repair.bug.incident;
  }

  /// A folder that is exactly as we dealt it may never have been collected.
  bool is_edited(const Repair& repair) const {
    if (!is_real_folder(folder_ / repair.seat) || !is_real_folder(folder_of(repair))) return false;
    if (is_of_another_bug(repair) || repair.bug.dealt.empty()) return false;

    std::string digest;
    const auto error = run_contained([&] { digest = exam::digest_of_bug(folder_of(repair)); });
    return error || digest != repair.bug.dealt;
  }

  /// If the key has no digests, only a repaired bug shows that a student's folders were collected.
  void settle(Repair& repair, const Verdict& verdict) {
    repair.verdict = verdict;
    repair.is_queued = false;
    if (verdict.kind == Verdict::Kind::pass) collected_.insert(repair.student);
  }

  /// Withdraws a failure until we know that the folder is the student's work.
  Repair as_reported(Repair repair) const {
    if (repair.verdict.kind == Verdict::Kind::fail && !collected_.contains(repair.student)) {
      repair.verdict = {.reason =
                            "no bug is fixed, and this older key can't show whether the folders "
                            "were collected"};
    }
    return repair;
  }

  ExamPart& part_named(const std::string& id) {
    if (!parts_.contains(id)) {
      const lab::StageFolder whole = project_.stage(id.substr(0, 1));
      const lab::StageFolder stage = with_only(whole, select_parts(whole, {id}));
      const ResultsFolder results(job_.out() / "parts" / id, stage, job_.is_sealed,
                                  grader_version(project_, stage));
      parts_.emplace(id, ExamPart{whole, stage, results});
    }
    return parts_.at(id);
  }

  /// Settles the repair if it can't be graded or has a saved grade, and otherwise queues it.
  void read(Repair& repair) {
    ExamPart& part = part_named(repair.bug.part);
    repair.attempt = read_folder(part.whole_stage, folder_of(repair));
    std::erase(repair.attempt.ungraded, lab::incident_file);

    if (!repair.attempt.problem.empty()) {
      repair.verdict.reason = repair.attempt.problem;
    } else if (const std::optional<AttemptResults> saved = saved_grade(repair)) {
      settle(repair, verdict_of(*saved));
    } else {
      repair.is_queued = true;
      if (!part.grader) part.grader = make_grader(project_, job_, part.stage);
    }
  }

  std::optional<AttemptResults> saved_grade(const Repair& repair) const {
    if (job_.regrade) return std::nullopt;
    return parts_.at(repair.bug.part).results.find(repair.attempt, options_);
  }

  /// Grades the student's queued repairs, unless a classmate's identical one has been graded since.
  std::string run(const std::string& student) {
    std::vector<std::string> lines;
    for (Repair& repair : repairs_) {
      if (repair.student != student || !repair.is_queued) continue;
      const ExamPart& part = parts_.at(repair.bug.part);
      Verdict verdict;
      const auto error = run_contained([&] {
        std::optional<AttemptResults> grade = saved_grade(repair);
        if (!grade) grade = part.grader(repair.attempt, options_);
        part.results.save(repair.attempt, options_, *grade);
        verdict = verdict_of(*grade);
      });
      if (lab::DelayedInterrupt::is_pending()) break;

      const std::lock_guard lock(mutex_);
      settle(repair, error ? Verdict{.reason = *error} : verdict);
      lines.push_back(describe(repair));
    }
    return fmt::to_string(fmt::join(lines, ", "));
  }

  static std::string describe(const Repair& repair) {
    const std::string what = fmt::format("{} in {}", repair.bug.folder, repair.bug.part);
    if (repair.verdict.kind == Verdict::Kind::pass) return what + " is fixed";
    const char* const state =
        repair.verdict.kind == Verdict::Kind::fail ? "is not fixed" : "has no result";
    return fmt::format("{} {} ({})", what, state, repair.verdict.reason);
  }

  Marks marks() const {
    const std::lock_guard lock(mutex_);
    Marks marks;
    plan::Names waiting;
    for (const Repair& graded : repairs_) {
      const Repair repair = as_reported(graded);

      // If we have graded her before, this folder is probably from another room or day.
      const bool is_absent = !collected_.contains(repair.student);
      const auto earlier = earlier_.find(repair.student);
      if (is_absent && earlier != earlier_.end() && earlier->second.problem.empty()) continue;

      Mark& mark = marks[repair.student];
      mark.time = now_;
      mark.comment += (mark.comment.empty() ? "" : ", ") + describe(repair);
      if (repair.verdict.kind == Verdict::Kind::pass) ++mark.points;
      if (repair.verdict.kind == Verdict::Kind::no_result) mark.problem = describe(repair);
      if (repair.verdict.kind == Verdict::Kind::fail) {
        for (const std::string& file : repair.attempt.ungraded)
          mark.ungraded.push_back(repair.bug.folder + "/" + file);
      }

      // With an older key, a folder that is still being graded may yet show that she was there.
      const bool is_waiting = graded.attempt.problem.empty() && !graded.attempt.own.empty() &&
                              graded.verdict.kind == Verdict::Kind::no_result;
      if (is_waiting) waiting.insert(repair.student);
      mark.is_absent = is_absent && !waiting.contains(repair.student);
      if (mark.is_absent) mark.problem = repair.verdict.reason;
    }
    return marks;
  }

  const lab::Project& project_;
  const Job& job_;
  const fs::path folder_;
  const plan::Timestamp now_ = job_.clock();
  Marks earlier_;
  plan::Names collected_;  // students who have edited at least one folder
  GradingOptions options_ = job_.grading;
  std::map<std::string, ExamPart> parts_;  // by id
  std::vector<Repair> repairs_;
  mutable std::mutex mutex_;  // guards the verdicts and collected_ while tasks run
};

}  // namespace

void grade_exam(const lab::Project& project, Job job) {
  const lab::DelayedInterrupt interrupt("run the same command again to resume");
  if (job.course.file.empty()) {
    claim_for_exam(job);
  } else {
    claim_for_term(job.root, job.course);
  }

  ExamRun run(project, job);
  run.read_folders();
  if (!interrupt.is_pending()) run.grade();
  if (!interrupt.is_pending()) run.report();
}

}  // namespace octet::classroom
