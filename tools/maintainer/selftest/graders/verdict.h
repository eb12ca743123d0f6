#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/maintainer/selftest/check.h"
#include "tools/shared/grading/grades.h"
#include "tools/shared/lessons/page.h"

/// Pure functions that evaluate graders by their results on known solutions.
namespace octet::selftest {

using lab::TestResult;

/// One solution, graded on one or more seeds.
struct GradedSolution {
  enum class Kind { starter, reference, mutant, alternative };
  struct Run {
    std::uint64_t seed = 1;
    std::vector<TestResult> tests;
    std::vector<lab::PartWeights> parts = {};
  };

  Kind kind = Kind::mutant;
  std::string name = {};
  std::string part = {};                    // the variant's part, such as "1a"
  std::vector<std::string> must_fail = {};  // tests that a mutant has to fail
  std::vector<std::string> rules = {};      // those that the variant's description cites
  std::optional<bool> is_capped = {};       // what the catalog claims about a mutant
  std::vector<Run> runs = {};
  std::string error = {};  // why it could not be graded: "does not apply: ..."
  double seconds = 0;

  /// Returns the tests that failed on every seed, since only these count as killing a mutant.
  std::set<std::string> always_fail() const;

  /// Whether this is a mutant that avoids the central idea of its part.
  bool is_lazy() const { return kind == Kind::mutant && name.find("_lazy_") == name.find('_'); }

  /// Returns the highest fraction of the part's points earned on any seed.
  double best_share() const;
};

/// Checks that, on every seed, a starter scores 0, a reference or alternative earns full credit,
/// and a mutant fails the tests in `must_fail`. Lazy designs can earn at most a third of their
/// part. With seed 1, those tests must also cap the score exactly if the catalog says so.
Check check_scores(const GradedSolution& graded);

/// Checks that every rule in the lesson is tested. For each rule, some mutant of the part must cite
/// it in its description and fail a "Must fail" test with a violation that cites it too. If the
/// violations cite no rule at all, we use the test's claim instead.
Check check_rules(const std::string& part, const lab::Page& lesson,
                  const std::vector<GradedSolution>& all);

/// How many mutants fail a test.
struct Kills {
  std::size_t mutants = 0;
  std::size_t unique = 0;  // mutants killed only by this test
};
std::map<std::string, Kills> count_kills(const std::vector<GradedSolution>& all);

}  // namespace octet::selftest
