#include "graders/harness/runner/shown_failure.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "graders/harness/results/scorecard.h"
#include "graders/harness/results/short_report.h"
#include "graders/harness/runner/runner.h"
#include "runtime/temporary_folder.h"
#include "runtime/terminal/capabilities.h"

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

enum class Shrinking : std::uint8_t { succeeded, failed, interrupted };

Shrinking shrink_schedule_of(TestResult& failure, GradeOptions options) try {
  const TemporaryFolder scratch;  // keeps the original trace safe until we have a better one
  const std::string traces = std::exchange(options.traces, scratch.path());
  options.seed = failure.seed;
  options.seeds = 1;
  options.shows_progress = options.keep_passing = options.has_further_seeds = false;
  options.run_one.shrinks_schedule = true;

  const auto rerun = run_tests({failure.registered}, options);
  if (!rerun) return Shrinking::interrupted;

  const Outcome& shrunk = rerun->front().outcome;
  const bool is_better = shrunk.can_shrink && shrunk.events < failure.outcome.events &&
                         shrunk.violation.rule() == failure.outcome.violation.rule();
  if (!is_better || shrunk.trace_file.empty()) return Shrinking::failed;

  using enum std::filesystem::copy_options;
  std::filesystem::copy(scratch.path(), traces, recursive | overwrite_existing);
  take_explanation(shrunk, failure.outcome);
  return Shrinking::succeeded;
} catch (const std::runtime_error&) {
  return Shrinking::failed;  // with a full disk, for example, the longer run will have to do
}

Shrinking shrink_step_of(const TestResult& first, Results& results, const GradeOptions& options) {
  constexpr std::uint64_t short_run = 100;  // events
  constexpr int max_attempts = 4;

  int attempts = 0;
  for (TestResult* const failure : shrinkable_failures(results, first)) {
    if (failure != &first && first.outcome.events <= short_run) continue;
    const Shrinking shrinking = shrink_schedule_of(*failure, options);
    if (shrinking != Shrinking::failed || ++attempts == max_attempts) return shrinking;
  }
  return Shrinking::failed;
}

/// A terminal gets the report that the scorecard will show. Since we can't erase anything else,
/// it gets just a pointer to the failure.
std::string preview_of(const Results& results, const TestResult& failure) {
  std::optional<Screen> room = screen_of(STDERR_FILENO);
  if (!room || !can_redraw(STDERR_FILENO)) {
    return fmt::format("{} fails, and other tests are still running. For its report: {}\n",
                       failure.registered.name(), rerun_command(results, failure));
  }

  constexpr std::size_t later_rows = 3;  // for the score, ./lab's advice and the prompt
  room->rows -= std::min(room->rows, later_rows);
  return short_report(results, failure, *room, Palette(stdout_has_colors()));
}

}  // namespace

std::optional<std::string> ShownFailure::preview(std::span<TestResult> tests) {
  Results results{&stage_, options_.solution, {tests.begin(), tests.end()}, options_.safety_cap};
  if (!shrink(results)) return std::nullopt;
  std::ranges::copy(results.tests, tests.begin());

  const TestResult* const failure = first_failure(results);
  return failure == nullptr ? "" : preview_of(results, *failure);
}

bool ShownFailure::shrink(Results& results) {
  const auto key_of = [](const TestResult* test) {
    return std::pair(test->registered.name(), test->seed);
  };
  const TestResult* const first = first_failure(results);
  if (first == nullptr || first->has_finding() || key_of(first) == shrunk_) return true;

  const Shrinking shrinking = shrink_step_of(*first, results, options_);
  shrunk_ = key_of(first_failure(results));
  return shrinking != Shrinking::interrupted;
}

}  // namespace octet::grading
