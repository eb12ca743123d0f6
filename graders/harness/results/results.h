#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/registry.h"
#include "graders/harness/results/graded_code.h"
#include "graders/harness/results/outcome.h"

namespace octet::grading {

/// Unless a part is `compiled`, all of its tests fail without running.
enum class PartState { compiled, not_begun, broken };

/// Combined result of one graded test across all seeds.
struct TestResult {
  RegisteredTest registered;
  std::uint64_t seed = 1;  // the first seed that failed, or the first seed if all passed
  std::uint64_t seeds_run = 0;
  std::uint64_t seeds_left = 0;  // nonzero while grading or after an interruption
  Outcome outcome;               // outcome of the run with `seed`
  PartState state = PartState::compiled;
  bool is_postponed = false;  // unfinished, because of an endless loop in an earlier test
  bool is_withdrawn = false;  // passed, but forfeited because the part failed the audit

  bool passed() const { return outcome.passed; }
  bool has_finding() const { return !outcome.audit.empty(); }

  /// Whether this result caps the part's score. A violation of a safety rule does so in any test,
  /// and so does a crash, which could hide one. A missed deadline or limit never does.
  bool triggers_cap() const;
};

/// Score totals for the selected tests of one or more parts.
struct Tally {
  Points score = {};
  Points max = {};  // score if every selected test passed
  int tests = 0;
  int passed = 0;
  bool is_capped = false;  // the safety cap has lowered the score of this part

  bool is_full() const { return passed == tests; }
};

struct Results {
  const Stage* stage = nullptr;
  GradedCode solution;
  std::vector<TestResult> tests;  // in the stage's order
  int safety_cap = default_safety_cap;

  /// The first selected test of a part, or null.
  const TestResult* first_test(const Part& part) const;

  Tally tally(const Part& part) const;
  Tally core() const;   // the sum over the core parts
  Tally bonus() const;  // the sum over the challenges

  /// Whether only challenges were graded, in which case they determine has_full_marks().
  bool only_challenges() const { return core().tests == 0; }

  /// Returns how many tests are unfinished because the grader is still running or was interrupted.
  std::size_t unfinished() const;
  /// Whether a test is unfinished for another reason than that we have postponed it.
  bool is_cut_short() const;
  bool has_full_marks() const { return (only_challenges() ? bonus() : core()).is_full(); }

  /// Returns the first machine fault, which invalidates the whole score, or "" if there is none.
  std::string machine_fault() const;
};

inline constexpr int findings_that_cost_a_part = 2;

/// Forfeits all of a part's points once two of its tests have failed the audit (world/audit.h). The
/// audit checks only a sample of nodes, so the passing tests might rely on shared state too. A
/// single finding fails only its own test, since a rare memory error can cause one.
void withdraw_points_after_audits(std::vector<TestResult>& tests);

/// Explains why the safety cap lowered a part's score, or returns "" if it didn't.
std::string why_capped(const Results& results, const Part& part);

/// "compiled", "not begun" or "does not compile".
const char* to_string(PartState state);

/// How many lines of a test's own output a report shows.
inline constexpr std::size_t printed_lines = 10;

/// Formats each test's output under the test's name, for --prints.
std::string prints_text(const Results& results);

/// Returns a failure's messages and stack trace, without the counterexample.
std::string failure_text(const TestResult& result);

/// Numbers the logged steps (using event numbers for a simulated run), marking omitted lines and
/// collapsing repeated ones.
std::vector<std::string> numbered_steps(const Outcome& outcome);

/// Returns the command for grading one part of the same solution.
std::string grade_command(const Results& results, const Part& part);

/// Returns the command for rerunning a test with the same seed.
std::string rerun_command(const Results& results, const TestResult& result);

/// Returns the command for replaying a run step by step, or for regrading if replay is unavailable.
std::string replay_command(int stage, const GradedCode& solution, const TestInvocation& invocation);

/// Returns commands for investigating a failure, labeled "look", "replay", "play" or "again".
std::vector<std::pair<std::string, std::string>> commands_for(const Results& results,
                                                              const TestResult& result);

/// Everything about a test as plain text: messages, trace, counterexample, printed output and the
/// command.
std::string full_output(const Results& results, const TestResult& result);

/// Returns a suffix such as "; incomplete: 3 of 20 tests have not finished", or "".
std::string incomplete(const Results& results);

std::string to_json(const Results& results);
std::string to_junit(const Results& results);
std::string to_gradescope(const Results& results);

}  // namespace octet::grading
