#include "graders/dsl/graded_test.h"

#include <utility>

#include "graders/dsl/results/report.h"
#include "graders/dsl/sandbox/test_process.h"
#include "graders/dsl/sandbox/uncaught.h"
#include "runtime/check.h"
#include "runtime/random.h"

namespace octet::grading {
namespace {

TellsInstead::Listener listener_of_tells;

void report_violation(const Failed& failed) {
  Report* const mine = report();
  if (mine == nullptr || mine->failures.count > 0) return;  // the first failure counts
  mine->property.set(failed.property);
  for (const NodeId node : failed.mentions.nodes) mine->nodes.add() = node.value;
  for (const std::string& value : failed.mentions.values) mine->values.add().set(value);
}

}  // namespace

std::vector<GradedTest>& graded_tests() {
  static std::vector<GradedTest> tests;
  return tests;
}

std::uint64_t seed() {
  const std::uint64_t seed = current_order().seed;
  std::uint64_t unset = 0;
  if (report() != nullptr) report()->fingerprint.compare_exchange_strong(unset, mix(seed));
  return seed;
}

void tell(std::string line) {
  if (listener_of_tells) return listener_of_tells(line);
  if (Report* const mine = report()) mine->story.add().set(line);
}

TellsInstead::TellsInstead(Listener listener)
    : before_(std::exchange(listener_of_tells, std::move(listener))) {}

TellsInstead::~TellsInstead() {
  listener_of_tells = std::move(before_);
}

void fail(const Description& message, std::string property) {
  throw Failed(message, std::move(property));
}

namespace detail {

Registration::Registration(GradedTest test) {
  graded_tests().push_back(std::move(test));
}

void run_body(void (*body)(), const char* file, int line) {
  try {
    body();
  } catch (const Failed& failed) {
    report_violation(failed);
    ADD_FAILURE_AT(file, line) << failed.what();
  } catch (const NotWritten& unwritten) {
    ADD_FAILURE_AT(file, line) << unwritten.what();
  } catch (...) {
    ADD_FAILURE_AT(file, line) << describe_current_exception();
  }
}

}  // namespace detail

}  // namespace octet::grading
