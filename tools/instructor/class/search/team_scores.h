#pragma once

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

/// One team's versions, and the raw scores that we know for them.
class TeamScores {
 public:
  /// If `regrades` is set, we ignore the scores of earlier runs.
  TeamScores(const GradingContext& context, std::string member, bool regrades)
      : context_(context), member_(std::move(member)), regrades_(regrades) {}

  /// Lists the versions, reading the repositories that have changed.
  void find_versions();

  const TeamWork& work() const { return work_; }
  const VersionScores& by_version() const { return scores_.versions; }

  void record(const Version& version, const Attempt& attempt, const AttemptResults& results);

  /// Describes the best score, as in "18 of 20".
  std::string summary() const;

  void add_to(RawScores& scores) const;

 private:
  bool can_recall() const;
  void recall_scores();
  std::string file_of(const Attempt& attempt, const GradingOptions& options) const;

  const GradingContext& context_;
  const plan::Assignment& assignment_ = context_.job.assignment;
  const std::string member_;  // any of them
  const bool regrades_;

  TeamWork work_;
  RawScores scores_;
};

}  // namespace octet::classroom
