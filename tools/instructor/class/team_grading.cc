#include "tools/instructor/class/team_grading.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "runtime/contains.h"
#include "tools/instructor/class/gradebook/migration.h"
#include "tools/instructor/class/grading/unassigned_code.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/instructor/class/submissions/repositories.h"
#include "tools/shared/process/interrupt.h"

namespace octet::classroom {
namespace {

/// Adds to the attempt's ungraded files a compile error that may not be the assignment's fault.
std::vector<std::string> ungraded_in(const Attempt& attempt, const AttemptResults& results,
                                     const lab::StageFolder& stage) {
  std::vector<std::string> ungraded = attempt.ungraded;
  const bool may_lie_outside = is_unassigned(results.broken_folder, stage) ||
                               has_unclear_origin(results.broken_folder, attempt.files, stage);
  if (results.has_compile_error && may_lie_outside)
    ungraded.push_back("her code, since what may belong to another assignment " + results.problem);
  return ungraded;
}

bool has_work_on(const lab::StageFolder& stage, const Attempt& attempt) {
  const std::set<std::string> edited = lab::folders_with_own_code(attempt.files, stage);
  return std::ranges::any_of(stage.compiled_parts(), [&](const lab::Part& part) {
    const auto has_code_in_it = [&](const lab::Part& assigned) {
      return assigned.id == part.id || contains(assigned.extends, part.id);
    };
    return edited.contains(part.folder) && std::ranges::any_of(stage.parts, has_code_in_it);
  });
}

/// Whether the snapshots that `history` lacks show nothing new.
bool is_current(const History& history, const std::vector<Snapshot>& snapshots) {
  if (history.snapshots == 0 || history.snapshots > snapshots.size()) return false;
  const std::vector<Branch>& known = snapshots[history.snapshots - 1].branches;
  return std::ranges::all_of(snapshots | std::views::drop(history.snapshots),
                             [&](const Snapshot& each) { return each.branches == known; });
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

  const RawScore* best = nullptr;
  for (const Version& version : work_.versions) {
    const auto score = scores_.versions.find(version.id);
    if (score == scores_.versions.end() || score->second.is_upper_bound) continue;
    if (best == nullptr || score->second.points >= best->points) best = &score->second;
  }

  if (best == nullptr) return "nothing to grade";
  if (!best->problem.empty()) return best->problem;
  const AttemptResults results =
      load_results(context_.job.root / best->file, context_.job.course.safety_cap)
          .value_or(AttemptResults());
  return fmt::format("{} of {}{}", results.score(), assignment_.stage.points(),
                     results.problem.empty() ? "" : "; a part " + results.problem);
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

void TeamGrading::read_histories() {
  const bool is_first_call = work_.team.empty();
  const std::string& member = *members_.begin();
  for (const std::string& remote : remotes_of(whole_team(member, assignment_, context_.records))) {
    const std::vector<Snapshot>& snapshots = context_.records.repositories.at(remote).snapshots;
    if (is_first_call && can_recall() && context_.previous.histories.contains(remote))
      scores_.histories[remote] = context_.previous.histories.at(remote);

    const auto known = scores_.histories.find(remote);
    if (known != scores_.histories.end() && is_current(known->second, snapshots)) {
      known->second.snapshots = snapshots.size();
      continue;
    }
    History history = read_history(context_.folder.mirror_of(remote), snapshots, assignment_.stage);
    scores_.histories[remote] = std::move(history);
  }

  work_ = work_of(member, assignment_, context_.records, scores_);
  if (can_recall()) recall_scores();
}

std::set<std::string> TeamGrading::remotes_of(const plan::Team& team) const {
  const AssignmentRecord& submitted = context_.records.assignments.at(assignment_.name);
  std::set<std::string> remotes;
  for (const std::string& member : team) {
    if (submitted.contains(member)) remotes.merge(std::set(submitted.at(member).remotes));
  }
  return remotes;
}

/// Questions for an oral check aren't part of a score, so asking for them reopens every version.
bool TeamGrading::can_recall() const {
  return context_.previous.setup == context_.setup && !regrades_ &&
         !context_.job.grading.has_questions;
}

/// Adopts the last run's scores, which spares us unpacking those versions again.
void TeamGrading::recall_scores() {
  for (const Version& version : work_.versions) {
    const auto found = context_.previous.versions.find(version.id);
    if (found == context_.previous.versions.end()) continue;

    const RawScore& score = found->second;
    const bool has_results =
        score.file.empty() || std::filesystem::exists(context_.job.root / score.file);
    if (has_results && !contains(score.ungraded, unlisted_files)) scores_.versions.insert(*found);
  }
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
      return Candidate{*version, rival_with(*standings.score_of(*rival))};
    }
  }
  return std::nullopt;
}

std::optional<Rival> TeamGrading::rival_with(const RawScore& score) const {
  if (score.file.empty()) return Rival();
  const std::optional<AttemptResults> results =
      load_results(context_.job.root / score.file, context_.job.course.safety_cap);
  if (!results) return std::nullopt;
  return Rival{results->total(), results->failed_tests()};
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
  if (!attempt.is_readable) throw ReadError(attempt.problem);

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

  results->file = path_in_term(name);
  record(candidate.version, attempt, *results);
  return true;
}

void TeamGrading::record(const Version& version, const Attempt& attempt,
                         const AttemptResults& results) {
  RawScore& score = scores_.versions[version.id];
  score = {.points = results.total().value(),
           .is_upper_bound = results.is_upper_bound,
           .has_work = has_work_on(assignment_.stage, attempt),
           .ungraded = ungraded_in(attempt, results, assignment_.stage)};
  if (results.is_upper_bound) return;

  score.problem = results.tests.empty() ? results.problem : "";
  score.commit = attempt.commit;
  score.file = results.file;
  score.remarks = attempt.remarks;
  score.warning = results.fallback;
  score.signs = attempt.signs;
  if (!context_.feedback.tests.empty() && !attempt.own.empty())
    score.feedback_file = path_in_term(context_.results.name_of(attempt, context_.feedback));
}

std::string TeamGrading::path_in_term(const std::string& name) const {
  return (context_.job.out() / name).lexically_relative(context_.job.root);
}

}  // namespace octet::classroom
