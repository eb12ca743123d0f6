#include "graders/harness/registry.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <map>
#include <set>

namespace octet::grading {
namespace {

bool has_test(const Part& part, const GradedTest& test) {
  return std::ranges::contains(part.suites, test.suite);
}

/// Strips "_test.cc" so that "resp" will sort before "resp_limits".
std::string file_stem(const GradedTest& test) {
  return test.file.substr(0, test.file.rfind("_test.cc"));
}

/// True if an entry of SAFETY is a rule, such as "2", "L1" or "4b.3", rather than a test's name.
bool is_rule(const std::string& entry) {
  return entry.starts_with('L') ? entry.find_first_not_of("0123456789", 1) == std::string::npos
                                : entry.find_first_of("0123456789") == 0;
}

bool is_named_in_safety(const RegisteredTest& test) {
  return std::ranges::any_of(test.part->safety, [&](const std::string& entry) {
    return !is_rule(entry) && test.matches(entry);
  });
}

/// Returns the full names of the rules among the entries, such as "4b.2" for "2".
std::vector<std::string> rules_among(const std::vector<std::string>& entries, const Part& part) {
  std::vector<std::string> rules;
  for (const std::string& entry : entries) {
    if (!is_rule(entry)) continue;
    const bool is_number = entry.find_first_not_of("0123456789") == std::string::npos;
    rules.push_back(is_number ? part.id + "." + entry : entry);
  }
  return rules;
}

}  // namespace

bool RegisteredTest::matches(const std::string& pattern) const {
  return fnmatch(pattern.c_str(), name().c_str(), 0) == 0;
}

RuleKinds RegisteredTest::rule_kinds() const {
  RuleKinds kinds{.safety = rules_among(part->safety, *part),
                  .cost = rules_among(part->cost, *part)};
  const std::vector<std::string>& claimed = test.claim.rules;
  const bool is_named = is_named_in_safety(*this);
  if (is_named) kinds.safety.insert(kinds.safety.end(), claimed.begin(), claimed.end());

  const auto is_safety_rule = [&](const std::string& rule) {
    return std::ranges::contains(kinds.safety, rule);
  };
  if (is_named || std::ranges::any_of(claimed, is_safety_rule)) {
    kinds.of_claim = FailureKind::safety;
  } else if (!claimed.empty() && std::ranges::contains(kinds.cost, claimed.front())) {
    kinds.of_claim = FailureKind::cost;
  }
  return kinds;
}

void declare_test(const GradedTest& test) {
  const auto is_same = [&](const GradedTest& linked) {
    return linked.name == test.name && linked.suite == test.suite;
  };
  if (std::ranges::none_of(graded_tests(), is_same)) graded_tests().push_back(test);
}

std::vector<RegisteredTest> assign_to_parts(const Stage& stage,
                                            const std::vector<GradedTest>& tests) {
  std::multimap<std::string, GradedTest> by_file;  // keeps the order within a file
  for (const GradedTest& test : tests) by_file.emplace(file_stem(test), test);

  std::vector<RegisteredTest> registered;
  for (const Part& part : stage.parts) {
    int number = 0;
    for (const std::string& suite : part.suites) {
      for (const auto& [file, test] : by_file) {
        if (test.suite == suite) registered.push_back({test, &part, ++number});
      }
    }
  }
  return registered;
}

void sort_by_steps(std::vector<RegisteredTest>& tests, const std::vector<std::string>& steps) {
  // A step is a comma-separated list of test names.
  const auto position = [](const std::string& step, const RegisteredTest& test) {
    return ("," + step + ",").find("," + test.name() + ",");
  };

  for (RegisteredTest& test : tests) {
    while (test.step < steps.size() && position(steps[test.step], test) == std::string::npos) {
      ++test.step;
    }
  }

  std::ranges::stable_sort(tests, {}, [&](const RegisteredTest& test) {
    const bool is_named = test.step < steps.size();
    return std::tuple(test.part, test.step, is_named ? position(steps[test.step], test) : 0);
  });
}

void add_weights(Stage& stage, const std::vector<GradedTest>& tests) {
  for (Part& part : stage.parts) {
    for (const GradedTest& test : tests) {
      if (has_test(part, test)) part.weights[test.suite + "." + test.name] = test.weight;
    }
  }
}

std::string find_error(const Stage& stage, const std::vector<GradedTest>& tests) {
  std::set<std::string> names;
  for (const GradedTest& test : tests) {
    const std::string name = test.suite + "." + test.name;
    const auto parts =
        std::ranges::count_if(stage.parts, [&](const Part& part) { return has_test(part, test); });
    if (parts == 0) return fmt::format("the suite of {} is in no part", name);
    if (parts > 1) return fmt::format("the suite of {} is in more than one part", name);
    if (test.weight <= 0) return fmt::format("the weight of {} is not positive", name);
    if (!names.insert(name).second) return fmt::format("{} is defined twice", name);
  }

  for (const Part& part : stage.parts) {
    if (part.hidden_weight > 0) continue;  // this tree lacks some of the tests
    const auto has_match = [&](const std::string& pattern) {
      return std::ranges::any_of(tests, [&](const GradedTest& test) {
        return has_test(part, test) && RegisteredTest{test}.matches(pattern);
      });
    };

    if (!has_match("*")) return fmt::format("part {} has no tests", part.id);
    for (const std::string& pattern : part.safety) {
      if (!is_rule(pattern) && !has_match(pattern))
        return fmt::format("SAFETY {} matches no test of part {}", pattern, part.id);
    }
  }

  return {};
}

}  // namespace octet::grading
