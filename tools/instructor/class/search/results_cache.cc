#include "tools/instructor/class/search/results_cache.h"

namespace octet::classroom {

std::optional<AttemptResults> ResultsCache::find(const Attempt& attempt,
                                                 const GradingOptions& options) const {
  if (fresh_.contains(folder_.name_of(attempt, options))) return folder_.find(attempt, options);
  if (regrades_) return std::nullopt;

  std::optional<AttemptResults> results = folder_.find(attempt, options);
  const bool lacks_questions = results && options.has_questions && !results->has_questions &&
                               !results->tests.empty() && !results->is_upper_bound;
  return lacks_questions ? std::nullopt : results;
}

AttemptResults ResultsCache::find_or_grade(const Attempt& attempt, const GradingOptions& options,
                                           const Grader& grader) {
  if (std::optional<AttemptResults> saved = find(attempt, options)) return *saved;

  AttemptResults results = grader(attempt, options);
  folder_.save(attempt, options, results);
  fresh_.insert(folder_.name_of(attempt, options));
  return results;
}

}  // namespace octet::classroom
