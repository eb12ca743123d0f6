#include "tools/maintainer/selftest/graders/verdict.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace octet::selftest {
namespace {

std::string problem_of_starter(const GradedSolution& starter) {
  for (const auto& run : starter.runs) {
    for (const TestResult& test : run.tests) {
      if (!test.passed) continue;
      return fmt::format("scores on {} with seed {}: this test passes without a solution",
                         test.name, run.seed);
    }
  }
  return {};
}

/// Alternatives are exempt from other parts' challenges, and those named *_without_later_parts are
/// exempt from all later parts.
bool is_required(const GradedSolution& correct, const TestResult& test) {
  if (correct.name.ends_with("_without_later_parts")) return test.part <= correct.part;
  if (correct.kind != GradedSolution::Kind::alternative || !test.challenge) return true;
  return correct.part == test.part;
}

std::string problem_of_correct(const GradedSolution& correct) {
  for (const auto& run : correct.runs) {
    for (const TestResult& test : run.tests) {
      if (test.passed || !is_required(correct, test)) continue;
      return fmt::format("fails {} with seed {}:\n{}", test.name, run.seed, test.output);
    }
  }
  return {};
}

/// Only seed 1 counts, because a random test might find a different violation with another seed.
std::string problem_with_cap(const GradedSolution& mutant) {
  const GradedSolution::Run& run = mutant.runs.front();
  if (run.seed != 1) return {};

  const auto harmful = std::ranges::find_if(run.tests, [&](const TestResult& test) {
    return test.triggers_cap && std::ranges::contains(mutant.must_fail, test.name);
  });
  const bool is_capped = harmful != run.tests.end();
  if (mutant.is_capped == is_capped) return {};

  if (!mutant.is_capped)
    return fmt::format("lacks the line 'Capped: {}'", is_capped ? "yes" : "no");
  if (!is_capped) return "must be capped, but shows neither a crash nor a violation of safety";
  return fmt::format("must not be capped, but is in {}:\n{}", harmful->name,
                     harmful->first_message());
}

std::string problem_of_mutant(const GradedSolution& mutant) {
  const std::set<std::string> failing = mutant.always_fail();
  if (mutant.must_fail.empty()) return "it names no test: add a line 'Must fail: Suite.Name'";
  if (failing.empty()) return "survives: none of the tests that ran fails on every seed";

  for (const std::string& name : mutant.must_fail) {
    if (!std::ranges::contains(mutant.runs.front().tests, name, &TestResult::name)) {
      return fmt::format("must fail {}, which does not exist or never calls what it changes", name);
    }
    if (!failing.contains(name)) {
      return fmt::format("must fail {}, but fails only {}", name, fmt::join(failing, ", "));
    }
  }

  if (mutant.is_lazy() && mutant.best_share() > 1.0 / 3) {
    return fmt::format("earns {:.0f}% of part {}, but a lazy design may earn at most a third",
                       100 * mutant.best_share(), mutant.part);
  }
  return problem_with_cap(mutant);
}

/// Returns the rules that a test's violations cite, or else those of its claim.
std::vector<std::string> violated_rules(const TestResult& test) {
  std::vector<std::string> rules = test.violation.rules;
  for (const lab::Violation& later : test.later_violations) {
    rules.insert(rules.end(), later.rules.begin(), later.rules.end());
  }
  return rules.empty() ? test.claimed_rules : rules;
}

bool fails_because_of(const GradedSolution& mutant, const std::string& rule) {
  if (mutant.runs.empty() || !std::ranges::contains(mutant.rules, rule)) return false;
  return std::ranges::any_of(mutant.runs.front().tests, [&](const TestResult& test) {
    return !test.passed && std::ranges::contains(mutant.must_fail, test.name) &&
           std::ranges::contains(violated_rules(test), rule);
  });
}

}  // namespace

std::set<std::string> GradedSolution::always_fail() const {
  std::map<std::string, std::size_t> failures;
  for (const Run& run : runs) {
    for (const TestResult& test : run.tests) {
      if (!test.passed) ++failures[test.name];
    }
  }
  std::set<std::string> always;
  for (const auto& [test, count] : failures) {
    if (count == runs.size()) always.insert(test);
  }
  return always;
}

double GradedSolution::best_share() const {
  double best = 0;
  for (const Run& run : runs) {
    const auto own = std::ranges::find(run.parts, part, &lab::PartWeights::id);
    if (own == run.parts.end()) continue;
    double earned = 0;
    double total = 0;
    for (const auto& [test, weight] : own->weights) {
      const auto result = std::ranges::find(run.tests, test, &TestResult::name);
      if (result != run.tests.end() && result->passed) earned += weight;
      total += weight;
    }
    best = std::max(best, earned / total);
  }
  return best;
}

Check check_scores(const GradedSolution& graded) {
  const bool nothing_ran =
      graded.runs.empty() || std::ranges::any_of(graded.runs, [](const GradedSolution::Run& run) {
        return run.tests.empty();
      });

  const auto problem = [&](std::string (*judge_kind)(const GradedSolution&)) {
    if (!graded.error.empty()) return graded.error;
    return nothing_ran ? std::string("ran no test") : judge_kind(graded);
  };
  switch (graded.kind) {
    case GradedSolution::Kind::starter:
      return {"the starter scores 0", problem(problem_of_starter)};
    case GradedSolution::Kind::reference:
      return {"the reference scores everything", problem(problem_of_correct)};
    case GradedSolution::Kind::alternative:
      return {"alternative " + graded.name + " scores everything", problem(problem_of_correct)};
    case GradedSolution::Kind::mutant:
      return {"mutant " + graded.name + " is noticed", problem(problem_of_mutant)};
  }
  return {};
}

Check check_rules(const std::string& part, const lab::Page& lesson,
                  const std::vector<GradedSolution>& all) {
  std::vector<std::string> untested;
  for (const std::string& title : lesson.item_titles()) {
    const std::string number = title.substr(0, title.find(' '));
    const bool is_tolerance = number.ends_with(':');
    if (number.starts_with(part + '.') && !is_tolerance) untested.push_back(number);
  }

  for (const GradedSolution& graded : all) {
    if (graded.part != part) continue;
    std::erase_if(untested,
                  [&](const std::string& rule) { return fails_because_of(graded, rule); });
  }
  return {fmt::format("each rule of {} has a mutant that fails because of it", part),
          untested.empty() ? ""
                           : fmt::format("no mutant cites rule {} in both its description and its "
                                         "failure message; see docs/maintain/mutants.md",
                                         fmt::join(untested, " or "))};
}

std::map<std::string, Kills> count_kills(const std::vector<GradedSolution>& all) {
  std::map<std::string, Kills> kills;
  for (const GradedSolution& graded : all) {
    if (graded.kind != GradedSolution::Kind::mutant) continue;
    const std::set<std::string> failing = graded.always_fail();
    for (const std::string& name : failing) {
      ++kills[name].mutants;
      if (failing.size() == 1) ++kills[name].unique;
    }
  }
  return kills;
}

}  // namespace octet::selftest
