#include "tools/instructor/class/class_run.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <deque>
#include <expected>
#include <map>
#include <mutex>
#include <utility>

#include "runtime/storage/replace_file.h"
#include "runtime/text/count_of.h"
#include "tools/instructor/class/grading/grader_version.h"
#include "tools/instructor/class/grading/preconditions.h"
#include "tools/instructor/class/grading/tasks.h"
#include "tools/instructor/class/intake.h"
#include "tools/instructor/class/reports/reports.h"
#include "tools/instructor/class/search/version_search.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/process/interrupt.h"
#include "tools/shared/process/parallel.h"
#include "tools/shared/project/file_lock.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

using Teams = std::vector<VersionSearch*>;

bool has_any_of(const VersionSearch& team, const plan::Names& students) {
  return std::ranges::any_of(team.members(),
                             [&](const std::string& member) { return students.contains(member); });
}

/// Returns a digest of everything besides a student's files that her raw scores depend on.
std::string setup_of(const Job& job, const std::string& grader) {
  std::string all =
      fmt::format("{} {} {} {} {} {}", grader, job.grading.seed, job.is_sealed,
                  job.course.safety_cap, job.grading.fresh, job.tests.visible.empty());
  for (const auto& [name, text] : lab::with_starter_files({}, job.assignment.stage))
    all += name + text;
  return hex_digest(all);
}

/// One run, in which everyone gets a turn before we return to those who need longer.
class ClassRun {
 public:
  ClassRun(const lab::Project& project, Job& job) : project_(project), job_(job) {}

  void record() {
    Intake intake(project_, job_);
    if (job_.no_fetch) {
      intake.accept_course();
    } else {
      listed_ = intake.collect(budgets_, unfetched_);
    }
  }

  /// Throws NoResult if a submission could not be recorded.
  void finish_snapshot() {
    fetch_again();
    std::ignore = run_contained([&] { update_books(project_, job_, {}, Occasion::snapshot); });

    std::string problems;
    for (const auto& [name, student] : records_.assignments.at(job_.assignment.name)) {
      std::string problem = student.problem;
      for (const std::string& remote : student.remotes)
        problem += records_.repositories.at(remote).problem;
      if (!problem.empty()) problems += fmt::format("\n{}: {}", name, problem);
    }

    if (!problems.empty()) throw lab::NoResult("recorded all submissions except these:" + problems);
    fmt::print("recorded the submissions at {}\n", job_.assignment.zone.to_text(job_.clock()));
  }

  /// Forms the teams of this shard, and looks up their saved results.
  void open_records() {
    check_starter(stage_);
    records_ = folder_.read();
    if (!records_.assignments.contains(job_.assignment.name))
      throw lab::Failure("no submissions have been recorded yet; leave out --no-fetch");

    // Hidden tests must not run without their precautions just because an edit has lost them.
    if (job_.accepted.empty()) {
      if (const Books books = read_books(project_, job_); !books.losses.empty())
        throw UnacceptedChanges(books);
    }

    previous_ = folder_.read_scores(job_.assignment.name);
    scores_.collected = last_collection(job_.assignment.name, records_);
    scores_.setup = setup_of(job_, scores_.grader);

    const plan::Names names = students_of(job_.course, records_);
    std::map<std::string, plan::Names> members;  // by the first partner
    for (const std::string& name : names) {
      members[*whole_team(name, job_.assignment, records_).begin()].insert(name);
      if (publication_of(name, job_.assignment, records_).final_grade() == nullptr)
        open_.insert(name);
    }

    int position = 0;
    for (const auto& [first, team] : members) {
      if (position++ % job_.shard.count != job_.shard.number - 1) continue;
      const auto is_listed = [&](const std::string& name) { return listed_.contains(name); };
      const bool regrades = job_.regrade && (job_.no_fetch || std::ranges::any_of(team, is_listed));
      teams_.emplace_back(context_, team, regrades && !job_.delegate);
    }

    look_up(budgets_.glance());
  }

  /// Gives a turn to each team, except those that exceeded their budget in the previous run.
  void grade_front_of_queue() {
    Teams teams = unfinished_teams(previous_.slow);
    if (withholds_tests_ && !context_.feedback.tests.empty()) give_feedback(teams);
    run_tasks(tasks_for(teams), budgets_, budgets_.turn(), [&] { publish(); });
  }

  /// Writes everyone else's reports, and then spends the remaining budgets of those who need them.
  void grade_back_of_queue() {
    plan::Names waiting = slow_students();
    for (const Student& student : unfetched_) waiting.insert(student.name);

    // A correction ends the wait for a student whose work is too slow to grade.
    std::erase_if(waiting, [&](const std::string& name) {
      return job_.assignment.correction_for(name).points.has_value();
    });
    if (waiting.empty()) return;

    write_reports("still being graded");
    fmt::print("all others are done; still working on {}, unless you press Ctrl-C\n",
               fmt::join(waiting, ", "));
    std::fflush(stdout);

    fetch_again();
    Teams teams;
    for (VersionSearch& team : teams_) {
      if (has_any_of(team, waiting)) teams.push_back(&team);
    }
    run_tasks(tasks_for(teams), budgets_, budgets_.whole(), [&] { publish(); });
  }

  /// Lets other processes do the grading, and then reads their results.
  void delegate() {
    fetch_again();
    if (job_.regrade || !unfinished_teams().empty() || !unfetched_.empty()) job_.delegate();
    look_up(budgets_.whole());
  }

  /// Writes the reports, then throws NoResult if any student is still without a score.
  void report() {
    write_reports(job_.delegate ? "no job has graded it" : budgets_.advice());

    const std::vector<std::string> all = faults();
    if (all.empty()) return;
    std::fflush(stdout);
    fmt::print(stderr, "{}\n", fmt::join(all, "\n"));
    throw lab::NoResult(fmt::format("{} no score yet; fix the problem and rerun this command",
                                    count_of(all.size(), "student has", "students have")));
  }

 private:
  void fetch_again() {
    const lab::FileLock lock(project_, folder_.lock_file().c_str(), "with the records");
    folder_.fetch(unfetched_, budgets_, budgets_.turn(), job_.clock);
    records_ = folder_.read();
  }

  /// Returns the teams whose search isn't finished, other than those of the `excluded` students.
  Teams unfinished_teams(const plan::Names& excluded = {}) {
    Teams teams;
    for (VersionSearch& team : teams_) {
      if (!team.is_finished() && !has_any_of(team, excluded)) teams.push_back(&team);
    }
    return teams;
  }

  plan::Names slow_students() {
    plan::Names names;
    for (const VersionSearch* const team : unfinished_teams(had_turn_))
      names.insert_range(team->members());
    return names;
  }

  void look_up(Budgets::Duration limit) {
    lab::parallel_for(teams_.size(), [&](std::size_t i) {
      if (lab::DelayedInterrupt::is_pending()) return;
      std::ignore = budgets_.spend(teams_[i].members(), limit, [&] { teams_[i].look_up(); });
    });

    for (const VersionSearch& team : teams_) team.add_to(scores_, "not graded yet");
  }

  void prepare_grader() {
    if (!grader_) grader_ = make_grader(project_, job_, stage_);
    fs::create_directories(markers_);
  }

  /// Runs only the visible tests, for the whole class before any hidden test, because a solution
  /// could leak a hidden test's inputs to any test that runs concurrently or later. For the same
  /// reason, students whose code has already run a hidden test get no new feedback. Removes the
  /// teams that use up their turn on this.
  void give_feedback(Teams& teams) {
    if (teams.empty()) return;
    prepare_grader();
    plan::Names tested;
    const Renaming labels = records_.roster.labels_by_id();
    for (const fs::path& marker : fs::directory_iterator(markers_)) {
      const std::string id = marker.stem();
      tested.merge(labels.contains(id) ? plan::Names{labels.at(id)}
                                       : records_.roster.matches({id}));
    }

    std::vector<Task> tasks;
    for (VersionSearch* const team : teams) {
      const auto run_visible_tests = [&, team]() -> std::string {
        if (has_any_of(*team, tested)) return "no new feedback after hidden tests";
        team->give_feedback(grader_);
        return "ran the visible tests";
      };
      tasks.push_back({.students = team->members(), .run = run_visible_tests});
    }

    for (const Task& slow : run_tasks(tasks, budgets_, budgets_.turn()))
      std::erase_if(teams,
                    [&](const VersionSearch* team) { return has_any_of(*team, slow.students); });
  }

  std::vector<Task> tasks_for(const Teams& teams) {
    if (!teams.empty()) prepare_grader();
    std::vector<Task> tasks;
    for (VersionSearch* const team : teams)
      tasks.push_back({.students = team->members(), .run = [this, team] { return grade(*team); }});
    return tasks;
  }

  std::string grade(VersionSearch& team) {
    for (const std::string& name : team.members()) {
      const std::string& id = records_.roster.students().at(name).id;
      replace_file(markers_ / (id + ".txt"), "", private_file);
    }
    std::string summary = team.grade(grader_);
    if (lab::DelayedInterrupt::is_pending()) return summary;

    const std::lock_guard lock(mutex_);
    team.add_to(scores_, "not graded yet");
    had_turn_.insert(team.members().begin(), team.members().end());
    unreported_.insert(team.members().begin(), team.members().end());
    return summary;
  }

  /// Updates the gradebook with the scores so far, and writes the reports of those who are done.
  void publish() {
    if (job_.shard.count > 1) return;
    std::unique_lock lock(mutex_);
    const News news{.scores = scores_, .reopened = open_};
    const plan::Names done = std::exchange(unreported_, {});
    lock.unlock();
    write_early_reports(project_, job_, news, done);
  }

  /// `reason` explains why an unfinished team has no score.
  void write_reports(const std::string& reason) {
    for (const VersionSearch& team : teams_) team.add_to(scores_, reason);
    if (job_.shard.count > 1) return;

    unreported_.clear();
    scores_.slow = slow_students();
    if (withholds_tests_)
      fmt::print("reports withhold hidden tests unless you add --early, because {}\n",
                 closed_.error());
    write_all_reports(project_, job_, {.scores = scores_, .reopened = open_});
  }

  /// Returns a line for each student whose work we could not read or grade.
  std::vector<std::string> faults() const {
    std::vector<std::string> lines;
    for (const VersionSearch& team : teams_) {
      for (const std::string& name : team.members()) {
        const TeamWork work = work_of(name, job_.assignment, records_, scores_);
        if (work.problem.empty() || !open_.contains(name)) continue;
        const GradebookEntry entry =
            entry_of(job_.course, job_.assignment, name, work, scores_.versions, /*free_days=*/0);
        if (entry.is_blocked) lines.push_back(name + ": " + work.problem);
      }
    }
    return lines;
  }

  const lab::Project& project_;
  Job& job_;
  const lab::StageFolder& stage_ = job_.assignment.stage;
  const lab::StageFolder whole_stage_ = project_.stage(std::to_string(stage_.number));
  const std::expected<void, std::string> closed_ = job_.tests.hidden.empty()
                                                       ? std::expected<void, std::string>()
                                                       : job_.assignment.check_closed(job_.clock());
  const bool withholds_tests_ = !closed_;

  RawScores scores_{.grader = grader_version(project_, stage_),
                    .safety_cap = job_.course.safety_cap,
                    .withholds_tests = withholds_tests_,
                    .visible_tests = job_.tests.visible};
  const ResultsFolder results_{job_.out(), stage_, job_.is_sealed, scores_.grader};
  const RecordsFolder folder_{job_.root};
  const fs::path markers_ = job_.out() / "grades/tested";  // whose code has run all tests
  Records records_;
  RawScores previous_;
  const GradingContext context_{
      .job = job_,
      .whole_stage = whole_stage_,
      .folder = folder_,
      .results = results_,
      .records = records_,
      .previous = previous_,
      .setup = scores_.setup,
      .feedback = {.seed = job_.grading.seed, .tests = job_.tests.visible}};

  Budgets budgets_{job_.budget};
  Grader grader_;                   // built only if something needs grading
  plan::Names listed_;              // students in this run's sources
  plan::Names open_;                // whose grades weren't final before this run
  std::vector<Student> unfetched_;  // whose repositories were too slow at first
  std::deque<VersionSearch> teams_;

  std::mutex mutex_;      // guards scores_ and the following while tasks run
  plan::Names had_turn_;  // whose search has ended within its time limit
  plan::Names unreported_;
};

}  // namespace

void grade_class(const lab::Project& project, Job job) {
  const lab::DelayedInterrupt interrupt("run the same command again to resume");
  check_tree(project, job.assignment.stage);
  if (job.out() != job.root) claim_for_term(job.root, job.course);

  ClassRun run(project, job);
  run.record();
  if (interrupt.is_pending()) return;
  if (job.snapshot_only) {
    run.finish_snapshot();
    return;
  }

  run.open_records();
  if (interrupt.is_pending()) return;
  if (job.delegate) {
    run.delegate();
  } else {
    run.grade_front_of_queue();
    if (!interrupt.is_pending()) run.grade_back_of_queue();
  }
  if (!interrupt.is_pending()) run.report();
}

}  // namespace octet::classroom
