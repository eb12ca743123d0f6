#include "tools/instructor/class/search/team_scores.h"

#include <fmt/format.h>

#include <algorithm>

#include "tools/instructor/class/gradebook/migration.h"
#include "tools/instructor/class/grading/unassigned_code.h"
#include "tools/instructor/class/submissions/repositories.h"

namespace octet::classroom {
namespace {

/// Adds to the attempt's ungraded files a compile error that may not be the assignment's fault.
std::vector<std::string> ungraded_in(const Attempt& attempt, const AttemptResults& results,
                                     const lab::StageFolder& stage) {
  std::vector<std::string> ungraded = attempt.ungraded;
  const bool may_lie_outside = is_unassigned(results.broken_folder, stage) ||
                               has_unclear_origin(results.broken_folder, attempt.files, stage);
  if (results.has_compile_error && may_lie_outside)
    ungraded.push_back("the code, since what may belong to another assignment " + results.problem);
  return ungraded;
}

bool has_work_on(const lab::StageFolder& stage, const Attempt& attempt) {
  const std::set<std::string> edited = lab::folders_with_own_code(attempt.files, stage);
  return std::ranges::any_of(stage.compiled_parts(), [&](const lab::Part& part) {
    const auto has_code_in_it = [&](const lab::Part& assigned) {
      return assigned.id == part.id || std::ranges::contains(assigned.extends, part.id);
    };
    return edited.contains(part.folder) && std::ranges::any_of(stage.parts, has_code_in_it);
  });
}

}  // namespace

void TeamScores::find_versions() {
  const bool is_first_call = work_.team.empty();
  const plan::Team team = whole_team(member_, assignment_, context_.records);
  for (const std::string& remote : remotes_of(team, assignment_, context_.records).all) {
    const std::vector<Snapshot>& snapshots = context_.records.repositories.at(remote).snapshots;
    if (is_first_call && can_recall() && context_.previous.histories.contains(remote))
      scores_.histories[remote] = context_.previous.histories.at(remote);

    const auto known = scores_.histories.find(remote);
    if (known != scores_.histories.end() &&
        snapshots_covered(known->second, snapshots) == snapshots.size()) {
      known->second.snapshots = snapshots.size();
      continue;
    }
    scores_.histories[remote] =
        read_history(context_.folder.mirror_of(remote), snapshots, assignment_.stage);
  }

  work_ = work_of(member_, assignment_, context_.records, scores_);
  if (can_recall()) recall_scores();
}

std::string TeamScores::summary() const {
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

void TeamScores::add_to(RawScores& scores) const {
  for (const auto& [id, score] : scores_.versions) {
    // Two teams can share a commit, and one's upper bound must not replace the other's score.
    const auto [known, is_new] = scores.versions.emplace(id, score);
    const bool is_tighter = !score.is_upper_bound || score.points < known->second.points;
    if (known->second.is_upper_bound && is_tighter) known->second = score;
  }
  for (const auto& [remote, history] : scores_.histories) scores.histories[remote] = history;
}

/// Questions for an oral check aren't part of a score, so asking for them reopens every version.
bool TeamScores::can_recall() const {
  return context_.previous.setup == context_.setup && !regrades_ &&
         !context_.job.grading.has_questions;
}

/// Adopts the last run's scores, which spares us unpacking those versions again.
void TeamScores::recall_scores() {
  for (const Version& version : work_.versions) {
    const auto found = context_.previous.versions.find(version.id);
    if (found == context_.previous.versions.end()) continue;

    const RawScore& score = found->second;
    const bool has_results =
        score.file.empty() || std::filesystem::exists(context_.job.root / score.file);
    if (has_results && !std::ranges::contains(score.ungraded, unlisted_files))
      scores_.versions.insert(*found);
  }
}

void TeamScores::record(const Version& version, const Attempt& attempt,
                        const AttemptResults& results) {
  RawScore& score = scores_.versions[version.id];
  score = {.points = results.total().value(),
           .is_upper_bound = results.is_upper_bound,
           .has_work = has_work_on(assignment_.stage, attempt),
           .ungraded = ungraded_in(attempt, results, assignment_.stage)};
  if (results.is_upper_bound) return;

  score.problem = results.tests.empty() ? results.problem : "";
  score.commit = attempt.commit;
  score.file = attempt.problem.empty() ? file_of(attempt, context_.job.grading) : "";
  score.remarks = attempt.remarks;
  score.warning = results.fallback;
  score.signs = attempt.signs;
  if (!context_.feedback.tests.empty() && !attempt.own.empty())
    score.feedback_file = file_of(attempt, context_.feedback);
}

std::string TeamScores::file_of(const Attempt& attempt, const GradingOptions& options) const {
  return (context_.job.out() / context_.results.name_of(attempt, options))
      .lexically_relative(context_.job.root);
}

}  // namespace octet::classroom
