#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "graders/harness/results/outcome.h"

namespace octet::grading {

/// Returns the further seed with this number, counting from 1: after 7, come 1007, 2007 and so on.
std::uint64_t further_seed(std::uint64_t first_seed, std::uint32_t number);

/// Decides the verdict of a test that has asked for further seeds (further_seeds.h).
///
/// Runs can finish in any order, but we judge them in the order of their seeds, so the verdict
/// doesn't depend on timing. The first failure decides, unless it is harmless and a later one would
/// cap the score. These runs don't explain their failures, so we repeat the one that has decided.
class FurtherRuns {
 public:
  struct Run {
    std::uint64_t seed = 0;
    bool verdict_only = true;
  };

  struct Options {
    std::uint64_t first_seed = 1;
    bool looks_for_harm = false;  // the part has safety rules
    bool explains = true;
  };

  /// `outcome` is that of the requested seeds, of which `seed` has produced it.
  FurtherRuns(Options options, std::uint64_t seed, Outcome outcome);

  /// Returns a run that can start now, if any.
  std::optional<Run> start_next();
  void record(const Run& run, Outcome outcome);

  bool is_done() const { return !is_searching() && !needs_explanation_; }
  std::uint64_t seed() const { return seed_; }
  const Outcome& outcome() const { return outcome_; }

 private:
  bool is_searching() const;
  void judge(std::uint64_t seed, Outcome outcome);
  void take_explanation(Outcome explained);

  Options options_;
  std::uint64_t seed_;
  Outcome outcome_;
  std::uint32_t count_ = outcome_.further_seeds;
  std::uint32_t started_ = 0;
  std::uint32_t judged_ = 0;
  std::map<std::uint64_t, Outcome> waiting_;  // by seed, until the earlier ones have finished
  bool needs_explanation_ = false;
  bool is_explaining_ = false;
};

}  // namespace octet::grading
