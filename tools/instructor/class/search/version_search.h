#pragma once

#include <optional>
#include <set>
#include <string>

#include "tools/instructor/class/search/team_scores.h"

namespace octet::classroom {

/// Decides which of a team's versions to grade, and in what order, until we know the best one. Any
/// method that reads or grades can be stopped by a lab::TimeLimit, in which case the next call
/// continues where it left off.
class VersionSearch {
 public:
  /// If `regrades` is set, we ignore the results of earlier runs.
  VersionSearch(const GradingContext& context, plan::Names members, bool regrades);

  /// Goes as far as the saved results allow.
  void look_up() { search({}, context_.job.grading); }

  /// Runs the visible tests on the newest version of each day that compiles.
  void give_feedback(const Grader& grader);

  /// Grades every version that could still be the best, and returns a summary. If one can't be
  /// read or graded, we continue with the others.
  std::string grade(const Grader& grader);

  const plan::Names& members() const { return members_; }
  bool is_finished() const { return is_finished_; }

  /// Copies the results so far. If the search isn't finished, the reason is either the last error
  /// or `otherwise`.
  void add_to(RawScores& scores, const std::string& otherwise) const;

 private:
  struct Candidate {
    Version version;
    std::optional<Rival> rival = {};
  };

  /// Without a grader, these three give up at the first attempt that has no saved results.
  void search(const Grader& grader, const GradingOptions& options);
  bool score(const Candidate& candidate, const Grader& grader, GradingOptions options);
  std::optional<AttemptResults> results_of(const Attempt& attempt, const Grader& grader,
                                           const GradingOptions& options);

  std::optional<Candidate> next_candidate(const std::set<std::string>& skipped) const;
  std::optional<Rival> rival_with(const RawScore& score) const;
  double previous_points(const Version& version) const;
  Attempt open(const Version& version) const;

  const GradingContext& context_;
  const plan::Names members_;
  const bool regrades_;
  TeamScores scores_;

  std::set<std::string> fresh_;  // the files of the results from this run
  std::string in_progress_;      // the ID of the last version that we began to grade
  std::string slow_;             // likewise, as of the end of the previous turn
  std::string error_;
  bool is_finished_ = false;
};

}  // namespace octet::classroom
