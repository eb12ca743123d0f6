#include "tools/student/hints/hint.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <span>

#include "runtime/contains.h"
#include "runtime/read_file.h"
#include "runtime/support/builtin_properties.h"
#include "tools/shared/project/page.h"
#include "tools/shared/system/files.h"
#include "tools/student/hints/offer.h"
#include "tools/student/hints/pages.h"
#include "tools/student/hints/ranking.h"

namespace octet::hints {
namespace {

namespace fs = std::filesystem;
using lab::TestResult;
using Tests = std::vector<TestResult>;

constexpr std::size_t max_rules = 2;
constexpr std::size_t max_mistakes = 3;
// Thresholds on fit() for presenting a known mistake as a close match or as a guess. See
// docs/MUTANTS.md for the resulting accuracy.
constexpr double min_close_fit = 0.8;
constexpr double min_loose_fit = 0.45;
// If more tests than this fail, we offer only guesses, because serious mistakes all look alike.
constexpr std::size_t max_telling_failures = 10;

/// Whether the test ran and failed, if only because it reached unwritten code.
bool has_failed(const TestResult& test) {
  return !test.passed && test.part_state == lab::PartState::compiled;
}

/// Returns the tests of one part for which `is_failure` holds.
Tests failures_to_explain(const lab::Grade& grade, const std::string& part,
                          const std::function<bool(const TestResult&)>& is_failure) {
  std::set<std::string> parts = {part};
  for (const TestResult& test : grade.tests) {
    if (part.empty() && !test.earlier) parts.insert(test.part);
  }

  Tests failures;
  for (const TestResult& test : grade.tests) {
    if (is_failure(test) && parts.contains(test.part)) failures.push_back(test);
  }
  if (failures.empty()) return {};

  // Prefer the latest run, since the student might already have fixed the earlier failures.
  if (!std::ranges::all_of(failures, &TestResult::earlier))
    std::erase_if(failures, std::mem_fn(&TestResult::earlier));
  const std::string first = failures.front().part;
  std::erase_if(failures, [&](const TestResult& test) { return test.part != first; });
  return failures;
}

/// Returns the line identifying a handler that threw, crashed or hung, or an empty string for other
/// failures.
std::string failed_handler(const TestResult& test) {
  const std::string message = test.first_message();
  return test.violation.property == handler_property ? message.substr(0, message.find('\n')) : "";
}

/// Returns the innermost stack frame in the student's code, or an empty string.
std::string own_frame(const TestResult& test) {
  for (const std::string& frame : test.trace) {
    const auto is_in = [&](const char* folder) { return frame.find(folder) != std::string::npos; };
    if (!is_in("graders/") && !is_in("runtime/") && !is_in("/api/")) return frame;
  }
  return "";
}

Evidence evidence_of(const lab::Grade& grade, const Tests& failures) {
  Evidence evidence;
  for (const TestResult& test : failures) {
    FailedTest failed{symptom_of(test.first_message()), cited_rules(test.first_message())};
    if (failed.rules.empty()) failed.rules = cited_rules(test.violation.rule);
    if (failed.rules.empty() && failed_handler(test).empty()) {
      failed.rules = cited_rules(test.claim);
    }
    evidence.failed[test.name] = failed;
  }

  for (const TestResult& test : grade.tests) {
    if (test.passed) evidence.passed.insert(test.name);
  }
  return evidence;
}

/// Crashes need a separate hint, because they violate no particular rule and match few known
/// mistakes.
std::string crash_hint(const Tests& failures) {
  for (const TestResult& test : failures) {
    const std::string frame = own_frame(test);
    if (!frame.empty())
      return fmt::format("In {}, your code stops in {}. Find out why.\n\n", test.name, frame);
    const std::string handler = failed_handler(test);
    if (!handler.empty()) return fmt::format("In {}, find out why {}\n\n", test.name, handler);
  }
  return "";
}

/// Quotes the most relevant rules, always including the one cited by `first`, the failure shown on
/// the scorecard.
std::string rules_hint(const Evidence& evidence, const std::string& first, const fs::path& root) {
  std::vector<std::string> numbers = likely_rules(evidence, max_rules);
  const std::vector<std::string>& shown = evidence.failed.at(first).rules;
  if (!shown.empty() && !contains(numbers, shown.front())) numbers.back() = shown.front();

  std::map<fs::path, std::string> pages;
  for (const std::string& number : numbers) {
    const Rule rule = find_rule(root, number);
    if (!rule.text.empty()) pages[rule.page] += rule.text;
  }
  if (pages.empty()) return "Compare your code with each rule in the part's lesson.\n";

  std::vector<std::string> texts;
  for (const auto& [page, rules] : pages) {
    texts.push_back(fmt::format("Compare your code with each sentence here, from {}:\n\n{}",
                                page.string(), rules));
    const std::string reading = lab::Page::load(root / page).first_reading();
    if (!reading.empty()) texts.push_back("To read more:\n\n" + reading);
  }
  return fmt::to_string(fmt::join(texts, "\n"));
}

/// Whether the failures point to a particular mechanism. Random and exhaustive tests don't, since
/// they catch all kinds of mistakes with the same message.
bool is_telling(const Evidence& evidence) {
  const auto is_directed = [](const auto& failure) {
    const auto has = [&](const char* word) {
      return failure.first.find(word) != std::string::npos;
    };
    return !has("Random") && !has("ModelCheck") && !has("EveryShort");
  };
  return evidence.failed.size() <= max_telling_failures &&
         std::ranges::any_of(evidence.failed, is_directed);
}

std::string mistakes_hint(const Evidence& evidence, const fs::path& stage) {
  const std::vector<Mistake> known = read_mistakes(stage);
  const auto best = [&](double min_fit) {
    std::vector<Mistake> fitting = known;
    std::erase_if(fitting, [&](const Mistake& each) { return fit(evidence, each) < min_fit; });
    return fmt::to_string(fmt::join(likely_mistakes(evidence, fitting, max_mistakes), "\n- "));
  };

  const std::string close = best(min_close_fit);
  if (!close.empty() && is_telling(evidence)) {
    return fmt::format(
        "These known mistakes fail the tests in much the same way as your solution:\n\n- {}\n\n"
        "Yours may be a different mistake, but it probably breaks the same rule.\n",
        close);
  }
  if (!close.empty()) {
    return fmt::format(
        "Many different mistakes fail like your solution, so these are only guesses:\n\n- {}\n\n"
        "The failing run is better evidence. Look for the first step that surprises you.\n",
        close);
  }

  const std::string loose = best(min_loose_fit);
  const std::string guesses =
      loose.empty()
          ? "No known mistake fails like your solution."
          : "These known mistakes share some of your failures, so they are only guesses:\n\n- " +
                loose;
  return guesses +
         "\n\nThe failing run is the best evidence. Look for the first step that surprises you.\n";
}

/// Lists the topics of the hints in the `earlier` steps, or returns an empty string if they have
/// none. A mistake often stays hidden until the tests of a later step bring it out.
std::string earlier_topics(std::span<const lab::Step> earlier) {
  std::string topics;
  for (std::size_t i = 0; i < earlier.size(); ++i) {
    for (const lab::StepHint& hint : earlier[i].hints) {
      topics += fmt::format("- Step {}: {}\n", i + 1, hint.topic);
    }
  }
  if (topics.empty()) return "";

  return "the mistake could also be in code from an earlier step.\n\n"
         "The lesson has a folded hint on each of these:\n\n" +
         topics;
}

/// Quotes the lesson's hints for the earliest step with one of the `failures`. If that step shows a
/// mistake rather than unwritten code, the topics of the earlier steps' hints follow.
std::vector<std::string> step_hints(const Tests& failures, const fs::path& stage) {
  const std::vector<lab::Step> steps = find_steps(stage, failures.front().part);
  const auto step = std::ranges::find_if(steps, [&](const lab::Step& each) {
    return std::ranges::any_of(
        failures, [&](const TestResult& test) { return contains(each.tests, test.name); });
  });
  if (step == steps.end()) return {};

  std::vector<std::string> hints;
  for (const auto& [topic, text] : step->hints) {
    hints.push_back(fmt::format("from step {} of the lesson, \"{}\".\n\n{}\n\n{}",
                                step - steps.begin() + 1, step->title, topic, text));
  }

  const bool shows_mistake = std::ranges::any_of(failures, [&](const TestResult& test) {
    return test.shows_mistake() && contains(step->tests, test.name);
  });
  const std::string earlier = earlier_topics({steps.begin(), step});
  if (shows_mistake && !earlier.empty()) hints.push_back(earlier);
  return hints;
}

/// Returns a hint about the rules that the `mistakes` break, and one about similar known mistakes.
std::vector<std::string> failure_hints(const lab::Grade& grade, const Tests& mistakes,
                                       const fs::path& stage) {
  const bool is_shown = contains(mistakes, grade.first_failure, &TestResult::name);
  const std::string first = is_shown ? grade.first_failure : mistakes.front().name;
  std::string heading = "your solution has failed " + first;
  if (mistakes.size() > 1) heading += fmt::format(" and {} more", mistakes.size() - 1);
  heading += ".\n\n";

  const Evidence evidence = evidence_of(grade, mistakes);
  return {heading + crash_hint(mistakes) + rules_hint(evidence, first, stage.parent_path()),
          heading + mistakes_hint(evidence, stage)};
}

}  // namespace

std::optional<lab::Grade> latest_grade(const lab::Project& project,
                                       const std::vector<int>& stages) {
  const lab::SavedGrades saved(project);
  const auto saved_at = [&](int stage) { return saved.saved_at(stage); };
  const int stage = std::ranges::max(stages, {}, saved_at);

  const fs::path file = project.state() / program_grade_file;
  const std::optional<lab::Grade> of_program = lab::read_grade(file);
  const bool is_program_later = of_program && contains(stages, of_program->stage) &&
                                fs::last_write_time(file) > saved_at(stage);
  return is_program_later ? of_program : saved.last(stage);
}

std::vector<std::string> hints_for(const lab::Grade& grade, const fs::path& stage,
                                   const std::string& part) {
  const Tests mistakes = failures_to_explain(grade, part, &TestResult::shows_mistake);
  const Tests failures =
      failures_to_explain(grade, mistakes.empty() ? part : mistakes.front().part, has_failed);
  if (failures.empty()) return {};

  std::vector<std::string> hints = step_hints(failures, stage);
  if (!mistakes.empty()) {
    std::ranges::copy(failure_hints(grade, mistakes, stage), std::back_inserter(hints));
  }

  for (std::size_t i = 0; i < hints.size(); ++i) {
    hints[i].insert(
        0, fmt::format("Hint {} of {} for part {}: ", i + 1, hints.size(), failures.front().part));
  }
  return hints;
}

std::string next_hint(const std::vector<std::string>& hints, const fs::path& shown) {
  const std::string before = try_read_file(shown).value_or("");
  std::string all;
  for (const std::string& hint : hints) {
    all += (all.empty() ? "" : "\n") + hint;
    if (before.starts_with(all)) continue;
    lab::write_with_folders(shown, all);
    return &hint == &hints.back() ? hint : hint + "\nFor the next hint, run this command again.\n";
  }
  return all;
}

}  // namespace octet::hints
