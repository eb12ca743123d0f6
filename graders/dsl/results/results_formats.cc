// Results as JUnit XML, as JSON, and for Gradescope.
#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "graders/dsl/results/results.h"
#include "graders/dsl/results/violation_json.h"
#include "graders/dsl/results/work_json.h"
#include "runtime/untrusted_text.h"

namespace octet::grading {
namespace {

std::string test_case(const Results& results, const TestResult& result) {
  std::string text = fmt::format(R"(    <testcase classname="{}" name="{}" time="{:.3f}")",
                                 xml_escaped(result.placed.test.suite),
                                 xml_escaped(result.placed.test.name), result.outcome.seconds);
  if (result.passed()) return text + "/>\n";
  const std::string message =
      result.outcome.messages.empty() ? "" : result.outcome.messages.front();
  return text + fmt::format(">\n      <failure message=\"{}\">{}</failure>\n    </testcase>\n",
                            xml_escaped(message), xml_escaped(full_output(results, result)));
}

std::string test_suite(const Results& results, const Part& part) {
  std::string cases;
  int tests = 0;
  int failures = 0;
  for (const TestResult& result : results.tests) {
    if (result.placed.part != &part) continue;
    ++tests;
    failures += result.passed() ? 0 : 1;
    cases += test_case(results, result);
  }
  if (tests == 0) return {};
  return fmt::format("  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\">\n{}  </testsuite>\n",
                     xml_escaped(part.id + " " + part.title), tests, failures, cases);
}

}  // namespace

std::string to_junit(const Results& results) {
  const auto failures = std::count_if(results.tests.begin(), results.tests.end(),
                                      [](const TestResult& result) { return !result.passed(); });
  std::string text = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
  text += fmt::format("<testsuites name=\"stage {} {}{}\" tests=\"{}\" failures=\"{}\">\n",
                      results.stage->number, xml_escaped(results.stage->name), incomplete(results),
                      results.tests.size(), failures);
  for (const Part& part : results.stage->parts) text += test_suite(results, part);
  return text + "</testsuites>\n";
}

std::string to_json(const Results& results) {
  nlohmann::ordered_json json{{"stage", results.stage->number},
                              {"name", results.stage->name},
                              {"solution", results.solution},
                              {"score", results.score()},
                              {"max_score", results.max_score()},
                              {"bonus", results.bonus()},
                              {"stage_points", core_points(*results.stage)},
                              {"complete", results.unfinished() == 0},
                              {"tests", nlohmann::ordered_json::array()}};
  for (const TestResult& result : results.tests) {
    json["tests"].push_back({{"name", result.placed.name()},
                             {"part", result.placed.part->id},
                             {"part_state", to_string(result.state)},
                             {"score", result.score()},
                             {"max_score", result.placed.test.points},
                             {"output", result.passed() ? "" : full_output(results, result)},
                             {"seed", result.seed},
                             {"passed", result.passed()},
                             {"claim", result.placed.test.claim},
                             {"challenge", result.placed.part->challenge},
                             {"seeds_run", result.seeds_run},
                             {"fingerprint", fmt::format("{:016x}", result.outcome.fingerprint)},
                             {"seconds", result.outcome.seconds},
                             {"cpu_seconds", result.outcome.cpu_seconds},
                             {"work", nlohmann::json(result.outcome.work)},
                             {"messages", result.outcome.messages},
                             {"violation", nlohmann::json(result.outcome.violation)},
                             {"missing_code", missing_code(result)},
                             {"exhausted", result.outcome.exhausted},
                             {"trace", result.outcome.trace},
                             {"story", numbered_story(result.outcome)},
                             {"printed", result.outcome.printed},
                             {"trace_file", result.outcome.trace_file}});
  }
  return json.dump(2) + "\n";
}

std::string to_gradescope(const Results& results) {
  nlohmann::ordered_json json{
      {"score", results.score() + results.bonus()},
      {"output", fmt::format("Stage {}: {}, {}/{} points and {} bonus{}", results.stage->number,
                             results.stage->name, results.score(), results.max_score(),
                             results.bonus(), incomplete(results))},
      {"visibility", "visible"},
      {"tests", nlohmann::ordered_json::array()}};
  for (const TestResult& result : results.tests) {
    const std::string number =
        fmt::format("{}.{}", result.placed.part->id, result.placed.number_in_part);
    json["tests"].push_back({{"score", result.score()},
                             {"max_score", result.placed.test.points},
                             {"name", result.placed.name()},
                             {"number", number},
                             {"output", full_output(results, result)},
                             {"visibility", "visible"}});
  }
  return json.dump(2) + "\n";
}

}  // namespace octet::grading
