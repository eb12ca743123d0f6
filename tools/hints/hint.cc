#include "tools/hints/hint.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "runtime/read_file.h"
#include "tools/hints/offer.h"
#include "tools/hints/pages.h"
#include "tools/hints/ranking.h"
#include "tools/project/files.h"

namespace octet::hints {
namespace {

namespace fs = std::filesystem;
using Tests = std::vector<lab::Grade>;

constexpr std::size_t max_rules = 2;
constexpr std::size_t max_mistakes = 3;

Tests failures_to_explain(const lab::Grade& grade, const std::string& part) {
  Tests failures;
  for (const lab::Grade& test : grade.at("tests")) {
    if (shows_mistake(test) && (part.empty() || test.at("part") == part)) failures.push_back(test);
  }
  if (failures.empty()) return {};
  // The student may have corrected what an earlier run has found.
  const auto is_earlier = [](const lab::Grade& test) { return test.value("earlier", false); };
  if (!std::ranges::all_of(failures, is_earlier)) std::erase_if(failures, is_earlier);
  const lab::Grade first = failures.front().at("part");
  std::erase_if(failures, [&](const lab::Grade& test) { return test.at("part") != first; });
  return failures;
}

/// The line that names a handler that threw, crashed or hung. Empty after any other failure.
std::string failed_handler(const lab::Grade& test) {
  const std::string message = message_of(test);
  const std::string line = message.substr(0, message.find('\n'));
  const auto has = [&](const char* words) { return line.find(words) != std::string::npos; };
  return has(" threw in ") || has(" does not return from its handler ") ? line : "";
}

/// The innermost function of the solution in the trace of a crash, or an empty text.
std::string own_frame(const lab::Grade& test) {
  for (const std::string& frame : test.value("trace", std::vector<std::string>())) {
    const auto is_in = [&](const char* folder) { return frame.find(folder) != std::string::npos; };
    if (!is_in("graders/") && !is_in("runtime/") && !is_in("/api/")) return frame;
  }
  return "";
}

Evidence evidence_of(const lab::Grade& grade, const Tests& failures) {
  Evidence evidence;
  for (const lab::Grade& test : failures) {
    const std::string broken = test.value(lab::Grade::json_pointer("/violation/rule"), "");
    FailedTest failed{symptom_of(message_of(test)), cited_rules(message_of(test))};
    if (failed.rules.empty()) failed.rules = cited_rules(broken);
    if (failed.rules.empty() && failed_handler(test).empty()) {
      failed.rules = cited_rules(test.value("claim", ""));
    }
    evidence.failed[test.value("name", "")] = failed;
  }
  for (const lab::Grade& test : grade.at("tests")) {
    if (test.value("passed", false)) evidence.passed.insert(test.value("name", ""));
  }
  return evidence;
}

/// A crash breaks no particular rule, and few known mistakes crash.
std::string crash_hint(const Tests& failures) {
  for (const lab::Grade& test : failures) {
    const std::string frame = own_frame(test);
    if (!frame.empty()) return fmt::format("First find out why it stops in {}.\n\n", frame);
    const std::string handler = failed_handler(test);
    if (!handler.empty()) return fmt::format("First find out why {}\n\n", handler);
  }
  return "";
}

std::string rules_hint(const Evidence& evidence, const fs::path& root) {
  std::map<fs::path, std::string> pages;
  for (const std::string& number : likely_rules(evidence, max_rules)) {
    const Rule rule = find_rule(root, number);
    if (!rule.text.empty()) pages[rule.page] += rule.text;
  }
  if (pages.empty()) return "Compare your code with each rule on the page of the part.\n";
  std::vector<std::string> texts;
  for (const auto& [page, rules] : pages) {
    texts.push_back(fmt::format("Compare your code with each sentence here, from {}:\n\n{}",
                                page.string(), rules));
    const std::string reading = first_reading(root / page);
    if (!reading.empty()) texts.push_back("To read more:\n\n" + reading);
  }
  return fmt::to_string(fmt::join(texts, "\n"));
}

std::string mistakes_hint(const Evidence& evidence, const fs::path& stage) {
  const auto sentences = likely_mistakes(evidence, read_mistakes(stage), max_mistakes);
  if (sentences.empty()) return "No known mistake fails like your solution.\n";
  return fmt::format(
      "These known mistakes fail most like your solution:\n\n- {}\n\n"
      "Your mistake may be another one in the same mechanism.\n",
      fmt::join(sentences, "\n- "));
}

}  // namespace

std::vector<std::string> hints_for(const lab::Grade& grade, const fs::path& stage,
                                   const std::string& part) {
  const Tests failures = failures_to_explain(grade, part);
  if (failures.empty()) return {};
  const Evidence evidence = evidence_of(grade, failures);
  std::string subject = failures.front().value("name", "");
  if (failures.size() > 1) subject += fmt::format(" and {} more", failures.size() - 1);
  const auto heading = [&](int number) {
    return fmt::format("Hint {} of 2 for part {}: your solution has failed {}.\n\n", number,
                       failures.front().value("part", ""), subject);
  };
  return {heading(1) + crash_hint(failures) + rules_hint(evidence, stage.parent_path()),
          heading(2) + mistakes_hint(evidence, stage)};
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
