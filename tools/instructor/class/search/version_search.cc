#include "tools/instructor/class/search/version_search.h"

#include <algorithm>
#include <ranges>

#include "tools/instructor/class/submissions/contained.h"
#include "tools/shared/process/interrupt.h"

namespace octet::classroom {

VersionSearch::VersionSearch(const GradingContext& context, plan::Names members, bool regrades)
    : context_(context),
      members_(std::move(members)),
      scores_(context, *members_.begin(), regrades),
      cache_(context.results, regrades) {}

void VersionSearch::look_up() {
  search([&](const Candidate& candidate) {
    const std::optional<Attempt> attempt = open_for_tests(candidate.version);
    if (!attempt) return true;

    const GradingOptions options = options_for(candidate);
    const std::optional<AttemptResults> results = cache_.find(*attempt, options);
    if (results) scores_.record(candidate.version, *attempt, options, *results);
    return results.has_value();
  });
}

void VersionSearch::give_feedback(const Grader& grader) {
  scores_.find_versions();
  lab::ObjectCache objects;
  GradingOptions options = context_.feedback;
  options.objects = &objects;

  std::set<int> days_done;
  for (const Version& version : std::views::reverse(scores_.work().versions)) {
    if (days_done.contains(version.late_days)) continue;
    const Attempt attempt = open(version);
    if (!attempt.problem.empty()) continue;

    const AttemptResults results = cache_.find_or_grade(attempt, options, grader);
    if (!results.tests.empty()) days_done.insert(version.late_days);
  }
}

std::string VersionSearch::grade(const Grader& grader) {
  slow_ = in_progress_;
  std::optional<lab::ObjectCache> objects;

  search([&](const Candidate& candidate) {
    in_progress_ = candidate.version.id;
    const std::optional<Attempt> attempt = open_for_tests(candidate.version);
    if (!attempt) return true;

    GradingOptions options = options_for(candidate);
    options.objects = objects ? &*objects : &objects.emplace();
    scores_.record(candidate.version, *attempt, options,
                   cache_.find_or_grade(*attempt, options, grader));
    return true;
  });
  return is_finished_ ? scores_.summary() : "not graded: " + error_;
}

void VersionSearch::add_to(RawScores& scores, const std::string& otherwise) const {
  scores_.add_to(scores);
  for (const std::string& member : members_) {
    scores.unfinished.erase(member);
    if (!is_finished_) scores.unfinished[member] = error_.empty() ? otherwise : error_;
  }
}

void VersionSearch::search(const Scorer& score) {
  is_finished_ = false;
  error_ = run_contained([&] { scores_.find_versions(); }).value_or("");
  if (!error_.empty()) return;

  std::set<std::string> failed;
  std::string last_error;
  while (const std::optional<Candidate> candidate = next_candidate(failed)) {
    lab::TimeLimit::check();
    bool has_score = false;
    const auto error = run_contained([&] { has_score = score(*candidate); });

    if (lab::DelayedInterrupt::is_pending() || (!error && !has_score)) return;
    if (!error) continue;
    failed.insert(candidate->version.id);
    last_error = *error;
  }

  is_finished_ = !next_candidate({});
  if (!is_finished_) error_ = "no result: " + last_error;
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

/// If the version has nothing to test, records that instead.
std::optional<Attempt> VersionSearch::open_for_tests(const Version& version) {
  Attempt attempt = open(version);
  if (attempt.problem.empty()) return attempt;

  scores_.record_problem(version, attempt);
  return std::nullopt;
}

/// Throws unless the version's contents alone determine the result.
Attempt VersionSearch::open(const Version& version) {
  Attempt attempt = context_.folder.open(version, context_.whole_stage);
  if (lab::DelayedInterrupt::is_pending()) throw lab::Failure("interrupted");
  if (!attempt.is_readable) throw ReadError(attempt.problem);

  if (!first_attempt_) first_attempt_ = attempt;
  return attempt;
}

GradingOptions VersionSearch::options_for(const Candidate& candidate) const {
  GradingOptions options = context_.job.grading;
  options.safety_cap = context_.job.course.safety_cap;
  options.rival = candidate.rival;
  return options;
}

}  // namespace octet::classroom
