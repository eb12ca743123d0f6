#include "graders/harness/runner/further_runs.h"

#include <utility>

namespace octet::grading {

std::uint64_t further_seed(std::uint64_t first_seed, std::uint32_t number) {
  constexpr std::uint64_t distance = 1'000;  // leaves the seeds in between to --seeds
  return first_seed + distance * number;
}

FurtherRuns::FurtherRuns(Options options, std::uint64_t seed, Outcome outcome)
    : options_(options), seed_(seed), outcome_(std::move(outcome)) {}

bool FurtherRuns::is_searching() const {
  if (judged_ == count_ || outcome_.no_result) return false;
  return outcome_.passed || (options_.looks_for_harm && outcome_.harm() == nullptr);
}

std::optional<FurtherRuns::Run> FurtherRuns::start_next() {
  if (is_searching()) {
    if (started_ == count_) return std::nullopt;
    return Run{.seed = further_seed(options_.first_seed, ++started_)};
  }

  if (!needs_explanation_ || std::exchange(is_explaining_, true)) return std::nullopt;
  return Run{.seed = seed_, .verdict_only = false};
}

void FurtherRuns::record(const Run& run, Outcome outcome) {
  if (!run.verdict_only) {
    take_explanation(std::move(outcome));
    return;
  }

  waiting_.emplace(run.seed, std::move(outcome));
  while (is_searching()) {
    auto next = waiting_.extract(further_seed(options_.first_seed, judged_ + 1));
    if (next.empty()) return;
    judge(next.key(), std::move(next.mapped()));
  }
}

void FurtherRuns::judge(std::uint64_t seed, Outcome outcome) {
  ++judged_;
  if (outcome.passed) return;

  const bool has_given_up = outcome.further_seeds == 0;
  if (has_given_up) count_ = judged_;

  const bool is_worse = outcome_.passed || outcome.no_result || outcome.harm() != nullptr;
  if (!is_worse) return;

  seed_ = seed;
  outcome_ = std::move(outcome);
  needs_explanation_ = options_.explains && !outcome_.no_result;
}

/// A solution that isn't deterministic can behave differently the second time, which must not
/// change what its failure costs.
void FurtherRuns::take_explanation(Outcome explained) {
  needs_explanation_ = false;

  const bool costs_the_same = !explained.passed && !explained.no_result &&
                              (explained.harm() == nullptr) == (outcome_.harm() == nullptr) &&
                              explained.audit.empty() == outcome_.audit.empty();
  if (costs_the_same) outcome_ = std::move(explained);
}

}  // namespace octet::grading
