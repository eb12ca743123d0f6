// Results as JUnit XML, as JSON, and for Gradescope.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "graders/harness/results/results.h"
#include "graders/harness/results/scorecard.h"
#include "graders/harness/results/violation_json.h"
#include "graders/harness/results/work_json.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/version.h"

namespace octet::grading {
namespace {

std::vector<std::string> messages_in_full(const Outcome& outcome) {
  std::vector<std::string> texts;
  for (const FailureMessage& message : outcome.messages) texts.push_back(message.in_full());
  return texts;
}

std::string test_case(const Results& results, const TestResult& result) {
  std::string text = fmt::format(R"(    <testcase classname="{}" name="{}" time="{:.3f}")",
                                 xml_escaped(result.registered.test.suite),
                                 xml_escaped(result.registered.test.name), result.outcome.seconds);
  if (result.passed()) return text + "/>\n";
  const std::string message =
      result.outcome.messages.empty() ? "" : result.outcome.messages.front().in_full();
  return text + fmt::format(">\n      <{0} message=\"{1}\">{2}</{0}>\n    </testcase>\n",
                            result.outcome.no_result ? "error" : "failure", xml_escaped(message),
                            xml_escaped(full_output(results, result)));
}

/// Totals for a JUnit suite, in which a test without a result is an error.
struct JunitCounts {
  int tests = 0;
  int failures = 0;
  int errors = 0;

  void add(const TestResult& result) {
    ++tests;
    if (!result.passed()) ++(result.outcome.no_result ? errors : failures);
  }
  std::string attributes() const {
    return fmt::format(R"(tests="{}" failures="{}" errors="{}")", tests, failures, errors);
  }
};

std::string test_suite(const Results& results, const Part& part) {
  std::string cases = fmt::format(
      "    <properties><property name=\"version\" value=\"{}\"/></properties>\n", octet_version);
  JunitCounts counts;

  for (const TestResult& result : results.tests) {
    if (result.registered.part != &part) continue;
    counts.add(result);
    cases += test_case(results, result);
  }

  if (counts.tests == 0) return {};
  return fmt::format("  <testsuite name=\"{}\" {}>\n{}  </testsuite>\n",
                     xml_escaped(part.id + " " + part.title), counts.attributes(), cases);
}

/// The weights let ./lab combine the results of runs that select different tests.
nlohmann::ordered_json parts_json(const Results& results) {
  auto parts = nlohmann::ordered_json::array();
  for (const Part& part : results.stage->parts) {
    const Tally tally = results.tally(part);
    parts.push_back({{"id", part.id},
                     {"title", part.title},
                     {"challenge", part.challenge},
                     {"score", tally.score},
                     {"max_score", tally.max},
                     {"points", part.points},
                     {"hidden_weight", part.hidden_weight},
                     {"weights", part.weights}});
    if (!results.machine_fault().empty()) parts.back().erase("score");
  }
  return parts;
}

}  // namespace

std::string to_junit(const Results& results) {
  JunitCounts counts;
  for (const TestResult& result : results.tests) counts.add(result);
  std::string text = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
  text += fmt::format("<testsuites name=\"stage {} {}{}\" {}>\n", results.stage->number,
                      xml_escaped(results.stage->name), incomplete(results), counts.attributes());
  for (const Part& part : results.stage->parts) text += test_suite(results, part);
  return text + "</testsuites>\n";
}

std::string to_json(const Results& results) {
  nlohmann::ordered_json json{{"stage", results.stage->number},
                              {"name", results.stage->name},
                              {"solution", results.solution.name()},
                              {"options", results.solution.grade_options()},
                              {"version", octet_version},
                              {"format_version", 1},
                              {"score", results.core().score},
                              {"max_score", results.core().max},
                              {"bonus", results.bonus().score},
                              {"stage_points", core_points(*results.stage)},
                              {"complete", results.unfinished() == 0},
                              {"safety_cap", results.safety_cap},
                              {"parts", parts_json(results)},
                              {"tests", nlohmann::ordered_json::array()}};

  for (const TestResult& result : results.tests) {
    const Points share = result.registered.part->points_for(result.registered.test.weight);
    json["tests"].push_back({{"name", result.registered.name()},
                             {"part", result.registered.part->id},
                             {"part_state", to_string(result.state)},
                             {"score", result.passed() ? share : Points()},
                             {"max_score", share},
                             {"output", result.passed() ? "" : full_output(results, result)},
                             {"seed", result.seed},
                             {"passed", result.passed()},
                             {"no_result", result.outcome.no_result},
                             {"claim", result.registered.test.claim.text},
                             {"claimed_rules", result.registered.test.claim.rules},
                             {"challenge", result.registered.part->challenge},
                             {"seeds_run", result.seeds_run},
                             {"fingerprint", fmt::format("{:016x}", result.outcome.fingerprint)},
                             {"seconds", result.outcome.seconds},
                             {"cpu_seconds", result.outcome.cpu_seconds},
                             {"work", nlohmann::json(result.outcome.work)},
                             {"messages", messages_in_full(result.outcome)},
                             {"violation", nlohmann::json(result.outcome.violation)},
                             {"later_violations", nlohmann::json(result.outcome.later_violations)},
                             {"is_safety_test", result.registered.is_safety_test()},
                             {"triggers_cap", result.triggers_cap()},
                             {"fails_audit", result.has_finding()},
                             {"is_withdrawn", result.is_withdrawn},
                             {"missing_code", result.outcome.missing_code},
                             {"exhausted", result.outcome.exhausted},
                             {"trace", result.outcome.trace},
                             {"suspects_memory", result.outcome.suspects_memory},
                             {"steps", numbered_steps(result.outcome)},
                             {"printed", result.outcome.printed},
                             {"trace_file", result.outcome.trace_file}});
  }

  if (const TestResult* const first = first_failure(results))
    json["first_failure"] = first->registered.name();

  if (const std::string fault = results.machine_fault(); !fault.empty()) {
    json.erase("score");
    json.erase("bonus");
    json["complete"] = false;
    json["machine_fault"] = fault;
  }
  return json.dump(2) + "\n";
}

std::string to_gradescope(const Results& results) {
  if (const std::string fault = results.machine_fault(); !fault.empty()) {
    // Omit the tests, so that Gradescope reports an autograder failure instead of summing their
    // scores.
    const nlohmann::json json{
        {"output",
         "Grading failed because of a problem on our side, so this submission has no result yet: " +
             fault}};
    return json.dump(2) + "\n";
  }

  nlohmann::ordered_json json{
      {"score", results.core().score + results.bonus().score},
      {"output", fmt::format("Stage {}: {}, {}/{} points and {} bonus{}", results.stage->number,
                             results.stage->name, results.core().score, results.core().max,
                             results.bonus().score, incomplete(results))},
      {"visibility", "visible"},
      {"extra_data", {{"version", octet_version}}},
      {"tests", nlohmann::ordered_json::array()}};

  // Only parts carry scores, because the rounded shares of their tests may not add up.
  for (const TestResult& result : results.tests) {
    const Part& part = *result.registered.part;
    if (&result == results.first_test(part)) {
      const Tally tally = results.tally(part);
      json["tests"].push_back({{"score", tally.score},
                               {"max_score", tally.max},
                               {"name", part.title},
                               {"number", part.id},
                               {"output", why_capped(results, part)},
                               {"visibility", "visible"}});
    }

    json["tests"].push_back(
        {{"status", result.passed() ? "passed" : "failed"},
         {"name", result.registered.name()},
         {"number", fmt::format("{}.{}", part.id, result.registered.number_in_part)},
         {"output", full_output(results, result)},
         {"visibility", "visible"}});
  }
  return json.dump(2) + "\n";
}

}  // namespace octet::grading
