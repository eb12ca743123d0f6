#pragma once

#include <optional>
#include <set>
#include <string>

#include "tools/instructor/class/grading/grading.h"
#include "tools/instructor/class/grading/results_folder.h"

namespace octet::classroom {

/// Spares a team's attempts from being graded twice with the same options.
class ResultsCache {
 public:
  /// If `regrades` is set, we ignore the results of earlier runs.
  ResultsCache(const ResultsFolder& folder, bool regrades) : folder_(folder), regrades_(regrades) {}

  std::optional<AttemptResults> find(const Attempt& attempt, const GradingOptions& options) const;

  AttemptResults find_or_grade(const Attempt& attempt, const GradingOptions& options,
                               const Grader& grader);

 private:
  const ResultsFolder& folder_;
  const bool regrades_;
  std::set<std::string> fresh_;  // the files of the results from this run
};

}  // namespace octet::classroom
