#include "tools/student/hints/ranking.h"

#include <algorithm>
#include <functional>

namespace octet::hints {
namespace {

using Scores = std::map<std::string, double>;

std::vector<std::string> best_of(const Scores& scores, std::size_t max) {
  std::vector<std::string> best;
  for (const auto& [text, score] : scores) best.push_back(text);
  std::ranges::stable_sort(best, std::greater(), [&](const auto& text) { return scores.at(text); });
  best.resize(std::min(max, best.size()));
  return best;
}

/// Splits each failure's vote equally among the rules it cites, normalizing the total to at most 1.
Scores votes_for_rules(const Evidence& evidence) {
  Scores votes;
  for (const auto& [test, rules] : evidence.failed) {
    const auto shares = static_cast<double>(rules.size() * evidence.failed.size());
    for (const std::string& rule : rules) votes[rule] += 1 / shares;
  }
  return votes;
}

/// Computes the Jaccard index of the failed tests. A test that has never been run with the mistake
/// counts as half a difference.
double same_tests(const Evidence& evidence, const Mistake& mistake) {
  double both = 0;
  double either = 0;
  for (const auto& [test, rules] : evidence.failed) {
    const bool fails = mistake.fails(test);
    if (fails) ++both;
    const bool is_known = fails || mistake.symptoms.contains(test);
    either += is_known ? 1 : 0.5;
  }

  for (const std::string& test : evidence.passed) either += mistake.fails(test) ? 1 : 0;
  return both / either;
}

/// Returns the fraction of the solution's failures that cite a rule which the mistake violates.
double same_rules(const Evidence& evidence, const Mistake& mistake) {
  const auto is_violated = [&](const std::string& rule) {
    return std::ranges::contains(mistake.rules, rule);
  };
  double same = 0;
  for (const auto& [test, rules] : evidence.failed) {
    if (std::ranges::any_of(rules, is_violated)) ++same;
  }
  return same / static_cast<double>(evidence.failed.size());
}

/// Returns the fraction of the mistake's `must_fail` tests that the solution fails, among those
/// that ran.
double own_tests(const Evidence& evidence, const Mistake& mistake) {
  double failed = 0;
  double passed = 0;
  for (const std::string& test : mistake.must_fail) {
    if (evidence.failed.contains(test)) ++failed;
    if (evidence.passed.contains(test)) ++passed;
  }
  return failed / std::max(1.0, failed + passed);
}

}  // namespace

std::vector<std::string> likely_rules(const Evidence& evidence, std::size_t max) {
  return best_of(votes_for_rules(evidence), max);
}

double fit(const Evidence& evidence, const Mistake& mistake) {
  const double sum =
      same_tests(evidence, mistake) + own_tests(evidence, mistake) + same_rules(evidence, mistake);
  return sum / 3;
}

std::vector<std::string> likely_mistakes(const Evidence& evidence,
                                         const std::vector<Mistake>& mistakes, std::size_t max) {
  Scores scores;
  for (const Mistake& mistake : mistakes) {
    const double score = fit(evidence, mistake);
    if (score == 0) continue;  // it may well belong to another part

    double& best = scores[mistake.sentence];
    best = std::max(best, score);
  }
  return best_of(scores, max);
}

}  // namespace octet::hints
