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
  for (const auto& [test, failure] : evidence.failed) {
    const auto shares = static_cast<double>(failure.rules.size() * evidence.failed.size());
    for (const std::string& rule : failure.rules) votes[rule] += 1 / shares;
  }
  return votes;
}

Symptom symptom_in(const Mistake& mistake, const std::string& test) {
  return mistake.symptoms.contains(test) ? mistake.symptoms.at(test) : "";
}

bool fails(const Mistake& mistake, const std::string& test) {
  return mistake.must_fail.contains(test) || !symptom_in(mistake, test).empty();
}

/// We square the similarity because even unrelated messages share some words.
double match(const Symptom& one, const Symptom& other) {
  return similarity(one, other) * similarity(one, other);
}

/// Computes the Jaccard index of the failed tests, giving a test up to double weight when the
/// messages also match.
double same_tests(const Evidence& evidence, const Mistake& mistake) {
  double both = 0;
  double either = 0;
  for (const auto& [test, failure] : evidence.failed) {
    if (fails(mistake, test)) both += 1 + match(failure.symptom, symptom_in(mistake, test));
    const bool is_known = fails(mistake, test) || mistake.symptoms.contains(test);
    either += is_known ? 1 : 0.5;
  }
  for (const std::string& test : evidence.passed) either += fails(mistake, test) ? 1 : 0;
  return both / either;
}

/// Estimates the fraction of the solution's failure messages that the mistake produces in any test.
double same_messages(const Evidence& evidence, const Mistake& mistake) {
  double sum = 0;
  for (const auto& [test, failure] : evidence.failed) {
    double best = 0;
    for (const auto& [other, symptom] : mistake.symptoms) {
      best = std::max(best, match(failure.symptom, symptom));
    }
    sum += best;
  }
  return sum / static_cast<double>(evidence.failed.size());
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
  return (same_tests(evidence, mistake) / 2 + own_tests(evidence, mistake) +
          same_messages(evidence, mistake)) /
         3;
}

std::vector<std::string> likely_mistakes(const Evidence& evidence,
                                         const std::vector<Mistake>& mistakes, std::size_t max) {
  Scores votes = votes_for_rules(evidence);
  Scores scores;
  for (const Mistake& mistake : mistakes) {
    double score = same_tests(evidence, mistake) + own_tests(evidence, mistake);
    for (const std::string& rule : mistake.rules) score += votes[rule];
    // Skip a mistake that shares no test or rule with the failures, because it might belong to
    // another part even if its messages are similar.
    if (score == 0) continue;
    double& best = scores[mistake.sentence];
    best = std::max(best, score + same_messages(evidence, mistake));
  }
  return best_of(scores, max);
}

}  // namespace octet::hints
