#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "tools/instructor/class/class_run.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/gradebook/standings.h"
#include "tools/instructor/class/grading/results_folder.h"

namespace octet::classroom {

/// What all teams share during one run.
struct GradingContext {
  const Job& job;
  const lab::StageFolder& whole_stage;
  const RecordsFolder& folder;
  const ResultsFolder& results;
  const Records& records;
  const RawScores& previous;  // from the last run
  const std::string& setup;   // of this run, as in RawScores
  GradingOptions feedback;    // selects the visible tests
};

/// Searches one team's versions for the best one. Any method that reads or grades can be stopped by
/// a lab::TimeLimit, in which case the next call continues where it left off.
class TeamGrading {
 public:
  /// If `regrades` is set, we ignore the results of earlier runs.
  TeamGrading(const GradingContext& context, plan::Names members, bool regrades);

  /// Goes as far as the saved results allow.
  void look_up();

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

  /// Returns the first version that we have read, if any.
  const std::optional<Attempt>& first_attempt() const { return first_attempt_; }

 private:
  struct Candidate {
    Version version;
    std::optional<Rival> rival = {};
  };

  void read_histories();
  std::set<std::string> remotes_of(const plan::Team& team) const;
  bool can_recall() const;
  void recall_scores();
  std::optional<Rival> rival_with(const RawScore& score) const;
  void search(const Grader* grader);
  std::optional<Candidate> next_candidate(const std::set<std::string>& skipped) const;
  double previous_points(const Version& version) const;
  Attempt open(const Version& version);
  std::optional<AttemptResults> saved(const Attempt& attempt, const GradingOptions& options) const;
  bool score(const Candidate& candidate, const Grader* grader, lab::ObjectCache* objects);
  void record(const Version& version, const Attempt& attempt, const AttemptResults& results);
  std::string path_in_term(const std::string& name) const;

  const GradingContext& context_;
  const plan::Assignment& assignment_ = context_.job.assignment;
  const plan::Names members_;
  const bool regrades_;

  TeamWork work_;
  RawScores scores_;
  std::set<std::string> fresh_;  // the files of the results from this run
  std::optional<Attempt> first_attempt_;
  std::string in_progress_;  // the ID of the last version that we began to grade
  std::string slow_;         // likewise, as of the end of the previous turn
  std::string error_;
  bool is_finished_ = false;
};

}  // namespace octet::classroom
