#include "graders/harness/results/ungraded.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>
#include <vector>

#include "graders/harness/results/failures.h"
#include "runtime/text/count_of.h"

namespace octet::grading {
namespace {

/// Returns the earlier stage whose unwritten code the test reached, or 0.
int unfinished_stage(const Results& results, const TestResult& result) {
  const std::string& location = result.outcome.missing_code;
  for (int stage = 1; stage < results.stage->number; ++stage) {
    if (location.starts_with(fmt::format("stage{}-", stage))) return stage;
  }
  return 0;
}

}  // namespace

std::string missing_locations(const Results& results, const Palette& palette) {
  std::vector<std::string> locations;
  std::map<std::string, Failures> tests;
  for (const TestResult& result : results.tests) {
    const std::string& location = result.outcome.missing_code;
    if (location.empty() || !is_reported(results, result)) continue;
    if (tests[location].empty()) locations.push_back(location);
    tests[location].push_back(&result);
  }

  std::string text;
  for (const std::string& location : locations) {
    const Failures& all = tests[location];
    std::string names = "for " + all.front()->registered.name();
    if (all.size() > 1) names += " and " + count_of(all.size() - 1, "other test");
    text += fmt::format("  {} {}\n", location, palette.faint(names));
  }
  return text.empty() ? text : "\nNot written yet:\n" + text;
}

std::string earlier_stage_advice(const Results& results) {
  for (const TestResult& result : results.tests) {
    const int stage = unfinished_stage(results, result);
    if (stage == 0) continue;

    Results on_ours{results.stage, results.solution, {}};
    on_ours.solution.on_reference = true;
    on_ours.solution.sanitizer.clear();  // unavailable with --on-reference
    return fmt::format(
        "\nThese tests also run your solution to stage {}, which is incomplete.\n"
        "Finish it first, or use ours if your course has released it:\n  {}\n",
        stage, grade_command(on_ours, *result.registered.part));
  }
  return {};
}

const TestResult* first_if_untouched(const Results& results) {
  const TestResult* first = nullptr;
  for (const TestResult& result : results.tests) {
    if (result.state == PartState::not_begun) continue;
    if (result.outcome.missing_code.empty()) return nullptr;
    if (first == nullptr) first = &result;
  }
  return first != nullptr && unfinished_stage(results, *first) == 0 ? first : nullptr;
}

std::string where_to_begin(const Results& results, const TestResult& first) {
  const std::string lab = fmt::format("stage{}-{}/{}", results.stage->number, results.stage->name,
                                      first.registered.part->page);
  const std::string chapter = std::filesystem::path(lab).replace_filename("README.md");
  return fmt::format(
      "\n{}:\n"
      "  read  {}\n"
      "  edit  {}\n"
      "  then  {}\n",
      results.solution.is_begun
          ? "Every test stops at code that is not written yet, so continue here"
          : "Nothing is written yet, so this is where you begin",
      chapter == lab ? lab : chapter + "\n  and   " + lab, first.outcome.missing_code,
      rerun_command(results, first));
}

std::string compile_errors(const Results& results, const Palette& palette) {
  std::map<std::string, std::string> parts;
  for (const Part& part : results.stage->parts) {
    const TestResult* const first = results.first_test(part);
    if (first && first->state == PartState::broken) parts[failure_text(*first)] += " " + part.id;
  }
  std::string text;
  for (const auto& [error, ids] : parts) {
    text += fmt::format("\n{}\n    {}", palette.bad("NOT GRADED" + ids), error);
  }
  return text;
}

std::string machine_faults(const Results& results, const Palette& palette) {
  std::map<std::string, std::size_t> tests;
  for (const TestResult& result : results.tests) {
    if (result.outcome.no_result) ++tests[failure_text(result)];
  }
  std::string text;
  for (const auto& [fault, count] : tests) {
    text += fmt::format("\n{} for {}\n    {}", palette.bad("NO RESULT"), count_of(count, "test"),
                        fault);
  }
  return text;
}

std::string unfinished_tests(const Results& results) {
  const std::size_t count = results.unfinished();
  if (count == 0) return {};
  if (!results.is_cut_short()) {
    const auto looping = std::prev(std::ranges::find_if(results.tests, &TestResult::is_postponed));
    return fmt::format("\n{} run while {} loops endlessly.\n",
                       count_of(count, "test won't", "tests won't"), looping->registered.name());
  }

  // Tests start in this order, so the first unfinished one has run longest.
  const auto slow = std::ranges::find_if(results.tests, [](const TestResult& result) {
    return result.seeds_left > 0 && !result.is_postponed;
  });
  return fmt::format(
      "\nThe run reached its time limit. {} not finished; {} was still running.\n"
      "Allow more minutes with --time-limit, or grade a single part or test.\n{}",
      count_of(count, "test has", "tests have"), slow->registered.name(),
      results.solution.kind == GradedCode::Kind::program
          ? "\"Speed\" in stage4-raft/lessons/any-language.md says how to make a program faster.\n"
          : "");
}

}  // namespace octet::grading
