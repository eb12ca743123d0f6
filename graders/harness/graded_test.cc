#include "graders/harness/graded_test.h"

#include <algorithm>
#include <new>
#include <utility>

#include "graders/harness/coverage.h"
#include "graders/harness/sandbox/diagnostics/uncaught.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_process.h"
#include "runtime/check.h"
#include "runtime/random.h"
#include "runtime/setup_error.h"
#include "testing/googletest/redirect.h"

namespace octet::grading {
namespace {

/// Returns the rules that the running test is about.
const std::vector<std::string>& claimed_rules() {
  static const std::vector<std::string> none;
  const testing::TestInfo* const running = testing::UnitTest::GetInstance()->current_test_info();
  if (running == nullptr) return none;

  for (const GradedTest& test : graded_tests()) {
    if (test.suite == running->test_suite_name() && test.name == running->name())
      return test.claim.rules;
  }
  return none;
}

Violation of_kind(FailureKind kind, Violation violation) {
  violation.kind = kind;
  return violation;
}

/// Describes the exception that has ended the test's body.
Violation current_failure() try { throw; } catch (const Failed& failed) {
  return failed.violation;
} catch (const SetupError& error) {
  return of_kind(FailureKind::crash, error.violation());
} catch (const NotWritten& unwritten) {
  return of_kind(FailureKind::crash, unwritten.what());
} catch (const std::bad_alloc&) {
  return of_kind(FailureKind::cost, describe_current_exception());
} catch (...) {
  return of_kind(FailureKind::crash, describe_current_exception());
}

}  // namespace

std::vector<GradedTest>& graded_tests() {
  static std::vector<GradedTest> tests;
  return tests;
}

std::uint64_t seed() {
  const std::uint64_t seed = current_invocation().seed;
  std::uint64_t unset = 0;
  if (report() != nullptr) report()->fingerprint.compare_exchange_strong(unset, mix(seed));
  return seed;
}

void add_step_to_report(const std::string& line) {
  if (report() == nullptr) return;
  report()->steps.add().set(line);
  if (report()->failures.count > 0) ++report()->steps_after_failure;
}

bool is_claimed(std::string_view rule) {
  return std::ranges::contains(claimed_rules(), rule);
}

void fail_as(FailureKind kind, Violation violation, std::source_location site) {
  fail(of_kind(kind, std::move(violation)), site);
}

void fail_claim(const Violation& violation, std::source_location site) {
  fail(violation + Citation{.rules = claimed_rules()}, site);
}

namespace detail {

std::function<std::string(void (*body)())> run_elsewhere;

Registration::Registration(GradedTest test) {
  graded_tests().push_back(std::move(test));
}

void run_body(void (*body)(), const char* file, int line) {
  if (run_elsewhere) {
    const std::string failure = run_elsewhere(body);
    if (!failure.empty()) ADD_FAILURE_AT(file, line) << failure;
    return;
  }

  const LogRedirect steps(add_step_to_report);
  report_overlooked_failure = add_failure;
  try {
    body();
    check_marks();
  } catch (...) {
    note_cause_of_current_exception();
    const Violation violation = current_failure();
    attribute_next_failure_to(violation);
    ADD_FAILURE_AT(file, line) << std::string(violation.text);
  }
}

}  // namespace detail

}  // namespace octet::grading
