#include "graders/harness/graded_test.h"

#include <utility>

#include "graders/harness/coverage.h"
#include "graders/harness/fail_as.h"
#include "graders/harness/sandbox/diagnostics/uncaught.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_process.h"
#include "runtime/check.h"
#include "runtime/random.h"
#include "runtime/text/untrusted_text.h"

namespace octet::grading {
namespace {

LogRedirect::Listener log_listener;

void report_violation(const Failed& failed) {
  Report* const test_report = report();
  if (test_report == nullptr || test_report->failures.count > 0)
    return;  // record just the first failure

  test_report->property.set(failed.property);
  for (const NodeId node : failed.mentions.nodes) test_report->nodes.add() = node.value;
  for (const std::string& value : failed.mentions.values) test_report->values.add().set(value);
}

/// A crash always counts, whereas a missed limit must not excuse an earlier wrong result.
void report_kind(FailureKind kind) {
  if (report() == nullptr) return;
  if (kind == FailureKind::crash || report()->failures.count == 0) report()->failure_kind = kind;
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

void log_step(std::string line) {
  if (log_listener) {
    log_listener(line);
    return;
  }

  if (report() == nullptr) return;
  report()->steps.add().set(line);
  if (report()->failures.count > 0) ++report()->steps_after_failure;
}

LogRedirect::LogRedirect(Listener listener)
    : before_(std::exchange(log_listener, std::move(listener))) {}

LogRedirect::~LogRedirect() {
  log_listener = std::move(before_);
}

void fail(const Description& message, std::string property) {
  // A zero byte would cut off what().
  const bool has_zero = message.find('\0') != message.npos;
  throw Failed(has_zero ? Description(printable(message), message.mentions) : message,
               std::move(property));
}

void fail_as(FailureKind kind, const Description& message) {
  report_kind(kind);
  fail(message);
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

  try {
    body();
    check_marks();
  } catch (const Failed& failed) {
    report_violation(failed);
    ADD_FAILURE_AT(file, line) << failed.what();
  } catch (const NotWritten& unwritten) {
    report_kind(FailureKind::crash);
    ADD_FAILURE_AT(file, line) << unwritten.what();
  } catch (...) {
    const std::string exception = describe_current_exception();
    const bool is_out_of_memory = exception.starts_with(out_of_memory);
    report_kind(is_out_of_memory ? FailureKind::missed_limit : FailureKind::crash);
    ADD_FAILURE_AT(file, line) << exception;
  }
}

}  // namespace detail

}  // namespace octet::grading
