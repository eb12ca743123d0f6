#include "graders/harness/runner/shown_failure.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "graders/harness/results/scorecard.h"
#include "graders/harness/runner/runner.h"
#include "runtime/temporary_folder.h"

namespace octet::grading {
namespace {

/// Lists the failures that we can shrink in the same step of the lesson as `first`, shortest first.
std::vector<TestResult*> shrinkable_failures(Results& results, const TestResult& first) {
  std::vector<TestResult*> failures;
  for (TestResult& test : results.tests) {
    const bool is_in_step = test.registered.part == first.registered.part &&
                            test.registered.step == first.registered.step;
    if (is_in_step && test.outcome.can_shrink && !test.outcome.trace_file.empty())
      failures.push_back(&test);
  }
  std::ranges::stable_sort(failures, {}, [](TestResult* test) { return test->outcome.events; });
  return failures;
}

void take_explanation(Outcome shrunk, Outcome& outcome) {
  outcome.messages.front() = std::move(shrunk.messages.front());
  outcome.violation.text = std::move(shrunk.violation.text);
  outcome.violation.witnesses = std::move(shrunk.violation.witnesses);
  outcome.steps = std::move(shrunk.steps);
  outcome.steps_left_out = shrunk.steps_left_out;
  outcome.story = std::move(shrunk.story);
  outcome.setup = std::move(shrunk.setup);
  outcome.printed = std::move(shrunk.printed);
  outcome.events = shrunk.events;
}

/// Returns whether we are done, because the run is now shorter or the user has interrupted us.
bool shrink(TestResult& failure, GradeOptions options) try {
  const TemporaryFolder scratch;  // keeps the original trace safe until we have a better one
  const std::string traces = std::exchange(options.traces, scratch.path());
  options.seed = failure.seed;
  options.seeds = 1;
  options.shows_progress = options.keep_passing = false;
  options.run_one.shrinks_schedule = true;

  const auto rerun = run_tests({failure.registered}, options, [](const auto&) {});
  if (!rerun) return true;

  const Outcome& shrunk = rerun->front().outcome;
  const bool is_better = shrunk.can_shrink && shrunk.events < failure.outcome.events &&
                         shrunk.violation.rule() == failure.outcome.violation.rule();
  if (!is_better || shrunk.trace_file.empty()) return false;

  using enum std::filesystem::copy_options;
  std::filesystem::copy(scratch.path(), traces, recursive | overwrite_existing);
  take_explanation(shrunk, failure.outcome);
  return true;
} catch (const std::runtime_error&) {
  return false;  // with a full disk, for example, the longer run will have to do
}

}  // namespace

void shrink_shown_failure(Results& results, const GradeOptions& options) {
  constexpr std::uint64_t short_run = 100;  // events
  constexpr int max_attempts = 4;
  const TestResult* const first = first_failure(results);
  if (first == nullptr || first->has_finding() || results.unfinished() > 0) return;

  int attempts = 0;
  for (TestResult* const failure : shrinkable_failures(results, *first)) {
    if (failure != first && first->outcome.events <= short_run) continue;
    if (shrink(*failure, options) || ++attempts == max_attempts) return;
  }
}

}  // namespace octet::grading
