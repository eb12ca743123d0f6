#include "tools/instructor/class/team_grading.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "tools/instructor/class/grading/unassigned_code.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/instructor/class/submissions/missing_work.h"
#include "tools/instructor/class/submissions/repositories.h"
#include "tools/shared/system/interrupt.h"

namespace octet::classroom {
namespace {

/// Explains why a score might be unfairly low, or returns "".
std::string why_review(const Attempt& attempt, const AttemptResults& results,
                       const lab::StageFolder& stage) {
  if (attempt.is_ambiguous)
    return fmt::format("commit {:.10} contains several solutions", attempt.commit);
  if (std::string doubt = doubt_about(attempt, stage); !doubt.empty()) return doubt;
  if (!results.has_compile_error) return {};

  if (is_unassigned(results.broken_folder, stage))
    return "code outside this assignment " + results.problem;
  if (has_unclear_origin(results.broken_folder, attempt.files, stage))
    return "code that may be outside this assignment " + results.problem;
  return {};
}

}  // namespace

TeamGrading::TeamGrading(const GradingContext& context, plan::Names members, bool regrades)
    : context_(context), members_(std::move(members)), regrades_(regrades) {}

void TeamGrading::look_up() {
  search(nullptr);
}

void TeamGrading::give_feedback(const Grader& grader) {
  read_histories();
  lab::ObjectCache objects;
  GradingOptions options = context_.feedback;
  options.objects = &objects;

  std::set<int> days_done;
  for (const Version& version : std::views::reverse(work_.versions)) {
    if (days_done.contains(version.late_days)) continue;
    const Attempt attempt = open(version);
    if (!attempt.problem.empty()) continue;

    std::optional<AttemptResults> results = saved(attempt, options);
    if (!results) {
      results = grader(attempt, options);
      context_.results.save(attempt, options, *results);
      fresh_.insert(context_.results.name_of(attempt, options));
    }
    if (!results->tests.empty()) days_done.insert(version.late_days);
  }
}

std::string TeamGrading::grade(const Grader& grader) {
  search(&grader);
  if (!is_finished_) return "not graded: " + error_;

  const AttemptResults* best = nullptr;
  const GradedStudent all = results_of(*members_.begin());
  for (const AttemptResults& each : all.grades) {
    if (best == nullptr || each.total() >= best->total()) best = &each;
  }

  if (best == nullptr) return "nothing to grade";
  if (best->tests.empty()) return best->problem;
  return fmt::format("{} of {}{}", best->score(), assignment_.stage.points(),
                     best->problem.empty() ? "" : "; a part " + best->problem);
}

void TeamGrading::add_to(RawScores& scores, const std::string& otherwise) const {
  for (const auto& [id, score] : scores_.versions) {
    // Two teams can share a commit, and one's upper bound must not replace the other's score.
    const auto [known, is_new] = scores.versions.emplace(id, score);
    const bool is_tighter = !score.is_upper_bound || score.points < known->second.points;
    if (known->second.is_upper_bound && is_tighter) known->second = score;
  }
  for (const auto& [remote, history] : scores_.histories) scores.histories[remote] = history;

  for (const std::string& member : members_) {
    scores.unfinished.erase(member);
    if (!is_finished_) scores.unfinished[member] = error_.empty() ? otherwise : error_;
  }
}

GradedStudent TeamGrading::results_of(const std::string& member) const {
  GradedStudent student{{.name = member, .team = work_.team}};
  for (const Version& version : work_.versions) {
    if (!graded_.contains(version.id)) continue;
    const auto& [attempt, results] = graded_.at(version.id);
    student.student.attempts.push_back(attempt);
    student.grades.push_back(results);
  }
  return student;
}

std::optional<AttemptResults> TeamGrading::feedback_on(const Attempt& attempt) const {
  const std::set<std::string>& visible = context_.feedback.tests;
  if (visible.empty() || attempt.own.empty()) return std::nullopt;

  std::optional<AttemptResults> feedback = context_.results.find(attempt, context_.feedback);
  if (feedback)
    std::erase_if(feedback->tests, [&](const auto& test) { return !visible.contains(test.name); });
  return feedback;
}

void TeamGrading::read_histories() {
  const std::string& member = *members_.begin();
  for (const std::string& remote : work_of(member, assignment_, context_.records, {}).remotes) {
    const std::vector<Snapshot>& snapshots = context_.records.repositories.at(remote).snapshots;
    const auto known = scores_.histories.find(remote);
    if (known != scores_.histories.end() && known->second.snapshots == snapshots.size()) continue;

    History history = read_history(context_.folder.mirror_of(remote), snapshots, assignment_.stage);
    scores_.histories[remote] = std::move(history);
  }
  work_ = work_of(member, assignment_, context_.records, scores_);
}

/// Without a grader, we stop at the first version that needs one.
void TeamGrading::search(const Grader* grader) {
  is_finished_ = false;
  error_ = run_contained([&] { read_histories(); }).value_or("");
  if (!error_.empty()) return;

  std::optional<lab::ObjectCache> objects;
  std::set<std::string> failed;
  std::string last_error;
  if (grader != nullptr) slow_ = in_progress_;

  while (const std::optional<Candidate> candidate = next_candidate(failed)) {
    lab::TimeLimit::check();
    if (grader != nullptr) in_progress_ = candidate->version.id;

    bool has_score = false;
    const auto error = run_contained([&] {
      if (grader != nullptr && !objects) objects.emplace();
      has_score = score(*candidate, grader, objects ? &*objects : nullptr);
    });

    if (lab::DelayedInterrupt::is_pending() || (!error && !has_score)) return;
    if (!error) continue;
    failed.insert(candidate->version.id);
    last_error = *error;
  }

  is_finished_ = !next_candidate({});
  if (!is_finished_) error_ = "no result: " + last_error;
}

/// Members can have different corrections, so we serve one after the other.
std::optional<TeamGrading::Candidate> TeamGrading::next_candidate(
    const std::set<std::string>& skipped) const {
  for (const std::string& member : members_) {
    const Standings standings(assignment_, member, work_, scores_.versions);

    // We begin with the results that we already have, so that no new commit can stand in their way.
    // For the same reason, a version that has run out of time goes last.
    std::vector<const Version*> ungraded = standings.ungraded();
    std::ranges::stable_sort(ungraded, std::greater(),
                             [&](const Version* each) { return previous_points(*each); });
    std::ranges::stable_partition(ungraded, [&](const Version* each) { return each->id != slow_; });

    for (const Version* const version : ungraded) {
      if (skipped.contains(version->id)) continue;

      // Uploads are few, and the class page shows the progress between them, so they run all tests.
      const Version* const rival = standings.rival_of(*version);
      if (rival == nullptr || version->remote.empty()) return Candidate{*version};
      const AttemptResults& best = graded_.at(rival->id).results;
      return Candidate{*version, Rival{best.total(), best.failed_tests()}};
    }
  }
  return std::nullopt;
}

double TeamGrading::previous_points(const Version& version) const {
  const auto score = context_.previous.versions.find(version.id);
  const bool is_known = score != context_.previous.versions.end() && !score->second.is_upper_bound;
  return is_known ? score->second.points : 0;
}

/// Throws unless the version's contents alone determine the result.
Attempt TeamGrading::open(const Version& version) {
  Attempt attempt = context_.folder.open(version, context_.whole_stage);
  if (lab::DelayedInterrupt::is_pending()) throw lab::Failure("interrupted");
  if (!attempt.is_readable && !attempt.is_ambiguous) throw ReadError(attempt.problem);

  const std::string doubt = doubt_about(attempt, assignment_.stage);
  if (!doubt.empty() && doubt != attempt.problem) attempt.remarks += doubt + '\n';

  if (!first_attempt_) first_attempt_ = attempt;
  return attempt;
}

std::optional<AttemptResults> TeamGrading::saved(const Attempt& attempt,
                                                 const GradingOptions& options) const {
  if (regrades_ && !fresh_.contains(context_.results.name_of(attempt, options)))
    return std::nullopt;
  return context_.results.find(attempt, options);
}

/// Returns false if that would require a grader and there is none.
bool TeamGrading::score(const Candidate& candidate, const Grader* grader,
                        lab::ObjectCache* objects) {
  const Attempt attempt = open(candidate.version);
  if (!attempt.problem.empty()) {
    record(candidate.version, attempt, without_tests(attempt.problem));
    return true;
  }

  GradingOptions options = context_.job.grading;
  options.safety_cap = context_.job.course.safety_cap;
  options.rival = candidate.rival;
  options.objects = objects;
  const std::string name = context_.results.name_of(attempt, options);

  std::optional<AttemptResults> results = saved(attempt, options);
  const bool lacks_questions = results && options.has_questions && !results->has_questions &&
                               !results->tests.empty() && !results->is_upper_bound;
  if (!results || (lacks_questions && !fresh_.contains(name))) {
    if (grader == nullptr) return false;
    results = (*grader)(attempt, options);
    context_.results.save(attempt, options, *results);
    fresh_.insert(name);
  }

  results->file = (context_.job.out() / name).lexically_relative(context_.job.root);
  record(candidate.version, attempt, *results);
  return true;
}

void TeamGrading::record(const Version& version, const Attempt& attempt, AttemptResults results) {
  if (results.is_upper_bound) {
    scores_.versions[version.id] = {.points = results.total().value(), .is_upper_bound = true};
    return;
  }

  scores_.versions[version.id] = {.points = results.total().value(),
                                  .problem = results.tests.empty() ? results.problem : "",
                                  .commit = attempt.commit,
                                  .file = results.file,
                                  .remarks = attempt.remarks,
                                  .needs_review = why_review(attempt, results, assignment_.stage),
                                  .warning = results.fallback};
  graded_[version.id] = {attempt, std::move(results)};
}

}  // namespace octet::classroom
