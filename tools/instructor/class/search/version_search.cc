#include "tools/instructor/class/search/version_search.h"

#include <algorithm>
#include <ranges>

#include "tools/instructor/class/submissions/contained.h"
#include "tools/shared/process/interrupt.h"

namespace octet::classroom {

VersionSearch::VersionSearch(const GradingContext& context, plan::Names members, bool regrades)
    : context_(context),
      members_(std::move(members)),
      regrades_(regrades),
      scores_(context, *members_.begin(), regrades) {}

void VersionSearch::give_feedback(const Grader& grader) {
  scores_.find_versions();
  lab::ObjectCache objects;
  GradingOptions options = context_.feedback;
  options.objects = &objects;

  std::set<int> days_done;
  for (const Version& version : std::views::reverse(scores_.work().versions)) {
    if (days_done.contains(version.late_days)) continue;
    if (!results_of(open(version), grader, options)->tests.empty())
      days_done.insert(version.late_days);
  }
}

std::string VersionSearch::grade(const Grader& grader) {
  slow_ = in_progress_;
  lab::ObjectCache objects;
  GradingOptions options = context_.job.grading;
  options.objects = &objects;

  search(grader, options);
  return is_finished_ ? scores_.summary() : "not graded: " + error_;
}

void VersionSearch::add_to(RawScores& scores, const std::string& otherwise) const {
  scores_.add_to(scores);
  for (const std::string& member : members_) {
    scores.unfinished.erase(member);
    if (!is_finished_) scores.unfinished[member] = error_.empty() ? otherwise : error_;
  }
}

void VersionSearch::search(const Grader& grader, const GradingOptions& options) {
  is_finished_ = false;
  error_ = run_contained([&] { scores_.find_versions(); }).value_or("");
  if (!error_.empty()) return;

  std::set<std::string> failed;
  std::string last_error;
  while (const std::optional<Candidate> candidate = next_candidate(failed)) {
    lab::TimeLimit::check();
    bool has_score = false;
    const auto error = run_contained([&] { has_score = score(*candidate, grader, options); });

    if (lab::DelayedInterrupt::is_pending() || (!error && !has_score)) return;
    if (!error) continue;
    failed.insert(candidate->version.id);
    last_error = *error;
  }

  is_finished_ = !next_candidate({});
  if (!is_finished_) error_ = "no result: " + last_error;
}

bool VersionSearch::score(const Candidate& candidate, const Grader& grader,
                          GradingOptions options) {
  if (grader) in_progress_ = candidate.version.id;
  options.rival = candidate.rival;

  const Attempt attempt = open(candidate.version);
  const std::optional<AttemptResults> results = results_of(attempt, grader, options);
  if (results) scores_.record(candidate.version, attempt, *results);
  return results.has_value();
}

std::optional<AttemptResults> VersionSearch::results_of(const Attempt& attempt,
                                                        const Grader& grader,
                                                        const GradingOptions& options) {
  if (!attempt.problem.empty()) return without_tests(attempt.problem);

  const std::string file = context_.results.name_of(attempt, options);
  std::optional<AttemptResults> results = context_.results.find(attempt, options);
  const bool lacks_questions = results && options.has_questions && !results->has_questions &&
                               !results->tests.empty() && !results->is_upper_bound;
  if (results && (fresh_.contains(file) || (!regrades_ && !lacks_questions))) return results;
  if (!grader) return std::nullopt;

  results = grader(attempt, options);
  context_.results.save(attempt, options, *results);
  fresh_.insert(file);
  return results;
}

/// Members can have different corrections, so we serve one after the other.
std::optional<VersionSearch::Candidate> VersionSearch::next_candidate(
    const std::set<std::string>& skipped) const {
  for (const std::string& member : members_) {
    const Standings standings(context_.job.assignment, member, scores_.work(),
                              scores_.by_version());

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

std::optional<Rival> VersionSearch::rival_with(const RawScore& score) const {
  if (score.file.empty()) return Rival();
  const std::optional<AttemptResults> results =
      load_results(context_.job.root / score.file, context_.job.course.safety_cap);
  if (!results) return std::nullopt;
  return Rival{results->total(), results->failed_tests()};
}

double VersionSearch::previous_points(const Version& version) const {
  const auto score = context_.previous.versions.find(version.id);
  const bool is_known = score != context_.previous.versions.end() && !score->second.is_upper_bound;
  return is_known ? score->second.points : 0;
}

/// Throws unless the version's contents alone determine the result.
Attempt VersionSearch::open(const Version& version) const {
  Attempt attempt = context_.folder.open(version, context_.whole_stage);
  if (lab::DelayedInterrupt::is_pending()) throw lab::Failure("interrupted");
  if (!attempt.is_readable) throw ReadError(attempt.problem);
  return attempt;
}

}  // namespace octet::classroom
