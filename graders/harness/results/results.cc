#include "graders/harness/results/results.h"

#include <fmt/format.h>
#include <algorithm>
#include <filesystem>

#include "runtime/support/builtin_properties.h"

namespace octet::grading {
namespace {

Tally sum_of_parts(const Results& results, bool challenge) {
  Tally sum;
  for (const Part& part : results.stage->parts) {
    if (part.challenge != challenge) continue;
    const Tally tally = results.tally(part);
    sum.score += tally.score;
    sum.max += tally.max;
    sum.tests += tally.tests;
    sum.passed += tally.passed;
  }
  return sum;
}

}  // namespace

bool TestResult::triggers_cap() const {
  if (passed() || outcome.no_result || registered.part->safety.empty()) return false;
  return outcome.harm() != nullptr;
}

const TestResult* Results::first_test(const Part& part) const {
  const auto is_of_part = [&](const TestResult& result) { return result.registered.part == &part; };
  const auto first = std::ranges::find_if(tests, is_of_part);
  return first == tests.end() ? nullptr : &*first;
}

Tally Results::tally(const Part& part) const {
  Tally tally;
  int selected_weight = 0;
  int passed_weight = 0;
  Points cap = part.points;

  for (const TestResult& result : tests) {
    if (result.registered.part != &part) continue;
    ++tally.tests;
    selected_weight += result.registered.test.weight;
    if (result.triggers_cap()) cap = Points::share(part.points, safety_cap, 100);
    if (!result.passed()) continue;
    ++tally.passed;
    passed_weight += result.registered.test.weight;
  }

  tally.is_capped = part.points_for(passed_weight) > cap;
  tally.score = tally.is_capped ? cap : part.points_for(passed_weight);
  tally.max = part.points_for(selected_weight);
  return tally;
}

Tally Results::core() const {
  return sum_of_parts(*this, /*challenge=*/false);
}

Tally Results::bonus() const {
  return sum_of_parts(*this, /*challenge=*/true);
}

bool Results::is_cut_short() const {
  return std::ranges::any_of(
      tests, [](const TestResult& test) { return test.seeds_left > 0 && !test.is_postponed; });
}

std::size_t Results::unfinished() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(tests, [](const TestResult& test) { return test.seeds_left > 0; }));
}

std::string incomplete(const Results& results) {
  const std::size_t count = results.unfinished();
  if (count == 0) return {};
  return fmt::format("; incomplete: {} of {} {} not finished", count,
                     count_of(results.tests.size(), "test", "tests"), count == 1 ? "has" : "have");
}

std::string Results::machine_fault() const {
  for (const TestResult& test : tests) {
    if (test.outcome.no_result) return test.outcome.messages.front().text;
  }
  return {};
}

void withdraw_points_after_audits(std::vector<TestResult>& tests) {
  // Skip the quadratic loop below in the usual case, where no test has failed the audit.
  if (std::ranges::none_of(tests, &TestResult::has_finding)) return;

  for (TestResult& result : tests) {
    if (!result.passed() || result.seeds_left > 0) continue;
    const auto has_finding = [&](const TestResult& other) {
      return other.registered.part == result.registered.part && other.has_finding();
    };
    if (std::ranges::count_if(tests, has_finding) < findings_that_cost_a_part) continue;

    result.is_withdrawn = true;
    result.outcome.passed = false;
    result.outcome.messages = {fmt::format(
        "this test has passed, but it gives no points, because in other tests of part {} a node "
        "depends on more than its own events",
        result.registered.part->id)};
    result.outcome.violation = result.outcome.messages.front().text;
    result.outcome.violation.kind = FailureKind::crash;
    result.outcome.violation.property = audited_property;
  }
}

std::string why_capped(const Results& results, const Part& part) {
  if (!results.tally(part).is_capped) return {};
  const auto unsafe = std::ranges::find_if(results.tests, [&](const TestResult& result) {
    return result.registered.part == &part && result.triggers_cap();
  });

  const bool has_crashed = unsafe->outcome.harm()->kind == FailureKind::crash;
  const char* reason = has_crashed ? "crashes" : "violates a safety rule";
  if (!unsafe->outcome.missing_code.empty()) reason = "is unfinished";
  if (unsafe->outcome.harm()->property == serialize_property)
    reason = "leaves a member out of serialize()";
  if (unsafe->has_finding()) reason = "fails the audit";
  return fmt::format("Part {} earns at most {}% because the solution {} in {}.", part.id,
                     results.safety_cap, reason, unsafe->registered.name());
}

const char* to_string(PartState state) {
  if (state == PartState::compiled) return "compiled";
  return state == PartState::not_begun ? "not begun" : "does not compile";
}

std::string prints_text(const Results& results) {
  std::string text;
  for (const TestResult& result : results.tests) {
    const std::string& printed = result.outcome.printed;
    if (printed.empty()) continue;
    text += fmt::format("{} printed, with seed {}:\n{}\n", result.registered.name(), result.seed,
                        printed);
  }
  if (!text.empty()) return text;
  return "No prints to show. The model checker keeps them only for a counterexample.\n\n";
}

std::string failure_text(const TestResult& result) {
  std::string text;
  for (const FailureMessage& message : result.outcome.messages) text += message.in_full() + "\n";
  for (const std::string& frame : result.outcome.trace) text += "  in " + frame + "\n";
  return text;
}

std::vector<std::string> numbered_steps(const Outcome& outcome) {
  const std::vector<std::string>& steps = outcome.steps;
  const bool is_run = outcome.events > 0;  // events are already numbered
  std::vector<std::string> lines;
  std::size_t left_out = 0;

  for (std::size_t i = 0; i < steps.size();) {
    if (i == Report::first_steps && outcome.steps_left_out > 0) {
      left_out = outcome.steps_left_out;
      lines.push_back(fmt::format("     ... {} left out ...", count_of(left_out, "line", "lines")));
    }

    const std::size_t end = i < Report::first_steps
                                ? std::min<std::size_t>(Report::first_steps, steps.size())
                                : steps.size();
    std::size_t next = i + 1;
    while (next < end && steps[next] == steps[i]) ++next;

    const std::string times = next - i > 1 ? fmt::format(" ({} times)", next - i) : "";
    const std::string number = is_run ? "" : fmt::format("{:4} ", left_out + i + 1);
    lines.push_back(number + steps[i] + times);
    i = next;
  }
  return lines;
}

std::string grade_command(const Results& results, const Part& part) {
  return "./lab grade " + part.id + results.solution.grade_options();
}

std::string rerun_command(const Results& results, const TestResult& result) {
  if (result.is_withdrawn)  // rerun the whole part, since this test alone would pass
    return fmt::format("{} --seed {}", grade_command(results, *result.registered.part),
                       result.seed);

  // Don't suggest a sanitizer for an audit finding, because the finding can depend on addresses
  // that the sanitizer would change.
  const bool has_sanitizer = results.solution.can_add_sanitizer() && !result.has_finding();
  const char* const sanitizer =
      has_sanitizer && result.outcome.suspects_memory ? " --sanitizer address" : "";
  return fmt::format("{} --test {} --seed {}{}{}", results.stage->command(),
                     result.registered.name(), result.seed, sanitizer,
                     results.solution.grade_options());
}

std::string replay_command(int stage, const GradedCode& solution,
                           const TestInvocation& invocation) {
  if (!solution.can_be_replayed()) {
    return fmt::format("./lab grade {} --test {} --seed {}{}", stage, invocation.test,
                       invocation.seed, solution.grade_options());
  }
  return fmt::format("./lab replay {} {} --seed {}{}", stage, invocation.test, invocation.seed,
                     solution.replay_options());
}

std::vector<std::pair<std::string, std::string>> commands_for(const Results& results,
                                                              const TestResult& result) {
  const GradedCode& code = results.solution;
  const std::string test = result.registered.name();
  std::vector<std::pair<std::string, std::string>> commands;

  const std::string& file = result.outcome.trace_file;
  if (!file.empty()) {
    commands.emplace_back("look", "./lab view " + file);
    if (code.can_be_replayed()) {
      commands.emplace_back("replay", replay_command(results.stage->number, code,
                                                     {.test = test, .seed = result.seed}));
    }
  }

  if (result.outcome.can_be_played && results.stage->is_graded && code.is_edited()) {
    commands.emplace_back("play", fmt::format("./lab play {} {}{}", result.registered.part->id,
                                              test, code.play_options()));
  }

  commands.emplace_back("again", rerun_command(results, result));
  return commands;
}

std::string full_output(const Results& results, const TestResult& result) {
  std::string text = result.registered.test.claim.text + "\n";
  if (result.passed()) return text;

  if (result.outcome.no_result) text += "no result: ";
  text += failure_text(result);
  if (!result.outcome.setup.empty()) text += "setup: " + result.outcome.setup + "\n";
  if (!result.outcome.steps.empty()) text += "the counterexample:\n";
  for (const std::string& line : numbered_steps(result.outcome)) text += line + "\n";
  if (!result.outcome.printed.empty()) {
    text += fmt::format("it printed:\n{}\n", last_lines(result.outcome.printed, printed_lines));
  }
  return text + "run it again: " + rerun_command(results, result) + "\n";
}

}  // namespace octet::grading
