#include "graders/harness/runner/runner.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <utility>

#include "graders/harness/runner/endless_loops.h"
#include "graders/harness/runner/further_runs.h"
#include "graders/harness/runner/progress.h"
#include "graders/harness/runner/supervisor_pool.h"

namespace octet::grading {
namespace {

using SteadyClock = std::chrono::steady_clock;

// We throttle the listener because serializing the results takes longer than most tests.
constexpr std::chrono::seconds listener_interval{2};

SteadyClock::duration time_limit(const GradeOptions& options) {
  constexpr double default_for_each_seed = 60;
  const double minutes = options.time_limit > 0
                             ? options.time_limit
                             : default_for_each_seed * static_cast<double>(options.seeds);
  return std::chrono::duration_cast<SteadyClock::duration>(
      std::chrono::duration<double, std::ratio<60>>(minutes));
}

void remove_traces(const std::string& folder, const std::vector<RegisteredTest>& tests) {
  if (folder.empty()) return;
  for (const auto& file : std::filesystem::directory_iterator(folder)) {
    const std::string name = file.path().filename();
    const bool is_old = std::ranges::any_of(
        tests, [&](const RegisteredTest& test) { return name.starts_with(test.name() + "."); });
    if (is_old) std::filesystem::remove(file);
  }
}

/// Stands in for an outcome that isn't known yet, and earns no points.
Outcome unfinished_outcome() {
  return {.messages = {"the grader was stopped before this test had finished"}};
}

bool is_known_to_fail(const TestResult& result) {
  return result.seeds_run > 0 && !result.passed();
}

class Runner {
 public:
  Runner(const std::vector<RegisteredTest>& tests, const GradeOptions& options,
         const Listener& listener)
      : options_(options), listener_(listener), further_(tests.size()) {
    if (options.shows_progress) progress_.emplace(tests);
    for (const RegisteredTest& registered : tests) results_.push_back(not_started(registered));

    remove_traces(options.traces, tests);
    notify_listener();
  }

  std::optional<std::vector<TestResult>> run() {
    bool is_interrupted = false;
    for (start_more(); !is_done() && !is_time_over(); start_more()) {
      if (SteadyClock::now() >= listener_due_) notify_listener();
      is_interrupted = !preview_failing_step() || !pool_.wait();
      if (is_interrupted) break;
    }

    notify_listener();
    if (is_interrupted) return std::nullopt;
    if (progress_) progress_->erase_preview();
    return std::move(results_);
  }

 private:
  TestResult not_started(const RegisteredTest& test) const {
    return {.registered = test,
            .seed = options_.seed,
            .seeds_left = options_.seeds,
            .outcome = unfinished_outcome()};
  }

  bool is_done() const {
    return std::ranges::all_of(results_, [](const TestResult& result) {
      return result.seeds_left == 0 || result.is_postponed;
    });
  }

  bool has_room() const { return pool_.running() < options_.jobs; }

  /// Explaining a failure can cost more than finding it, and the scorecard shows only those of each
  /// part's earliest failing step.
  bool needs_explanation(const RegisteredTest& test) const {
    if (options_.run_one.verdict_only) return false;

    const auto hides_it = [&](const TestResult& other) {
      return other.registered.part == test.part && other.registered.step < test.step &&
             is_known_to_fail(other) && !other.outcome.no_result && !other.has_finding() &&
             !other.is_withdrawn;
    };
    return options_.explains_later_steps || std::ranges::none_of(results_, hides_it);
  }

  void start_more() {
    while (has_room() && next_test_ < results_.size()) start_requested_seed();
    for (std::size_t test = 0; test < results_.size(); ++test) start_further_seeds(test);
  }

  /// Because seeds are started in increasing order, we always find the lowest failing seed
  /// regardless of timing.
  void start_requested_seed() {
    const std::size_t test = next_test_;
    if (results_[test].is_postponed) {
      next_seed_ = options_.seeds;
    } else if (is_known_to_fail(results_[test])) {
      end_seeds(test, options_.seeds - next_seed_);
      next_seed_ = options_.seeds;
    } else {
      const std::uint64_t seed = options_.seed + next_seed_;
      TestInvocation invocation = invocation_of(results_[test].registered, seed);
      invocation.seeds = seeds_per_process_;
      invocation.verdict_only = !needs_explanation(results_[test].registered);
      start(test, invocation, std::bind_front(&Runner::record, this, test, seed));
      next_seed_ += seeds_per_process_;
    }

    if (next_seed_ < options_.seeds) return;
    next_seed_ = 0;
    ++next_test_;
  }

  void start_further_seeds(std::size_t test) {
    while (has_room() && further_[test]) {
      const std::optional<FurtherRuns::Run> run = further_[test]->start_next();
      if (!run) return;

      TestInvocation invocation = invocation_of(results_[test].registered, run->seed);
      invocation.verdict_only = run->verdict_only;
      invocation.checks_coverage = false;
      start(test, invocation, std::bind_front(&Runner::record_further, this, test, *run));
    }
  }

  void start(std::size_t test, const TestInvocation& invocation,
             const SupervisorPool::OnOutcome& on_outcome) {
    if (progress_) progress_->show(results_[test].registered, invocation.seed);
    pool_.start(invocation, options_.limits, [this, on_outcome](Outcome outcome) {
      name_unlisted_member(options_.unlisted, outcome);
      on_outcome(std::move(outcome));
    });
  }

  TestInvocation invocation_of(const RegisteredTest& test, std::uint64_t seed) const {
    TestInvocation invocation{.test = test.name(),
                              .seed = seed,
                              .traces = options_.traces,
                              .keep_passing = options_.keep_passing,
                              .shows_prints = options_.run_one.shows_prints,
                              .checks_coverage = options_.run_one.checks_coverage,
                              .shrinks_schedule = options_.run_one.shrinks_schedule,
                              .schedule = options_.run_one.schedule,
                              .worker = options_.run_one.worker,
                              .rules = test.rule_kinds()};

    if (test.test.body == nullptr) invocation.program = options_.program_of(*test.part);
    for (std::string& word : invocation.worker) {
      constexpr std::string_view placeholder = "PART";
      if (word.ends_with(".PART"))
        word.replace(word.size() - placeholder.size(), placeholder.size(), test.part->id);
    }
    invocation.replay = replay_command(options_.stage, options_.solution, invocation);
    return invocation;
  }

  /// Charges the time since the previous call against the limit. We cap the charge because a long
  /// gap means that the process was suspended, for example by Ctrl-Z.
  bool is_time_over() {
    const auto before = std::exchange(last_look_, SteadyClock::now());
    time_left_ -=
        std::min<SteadyClock::duration>(last_look_ - before, 10 * SupervisorPool::poll_interval);
    return time_left_ <= SteadyClock::duration::zero();
  }

  void record(std::size_t test, std::uint64_t seed, Outcome outcome) {
    TestResult& result = results_[test];
    if (result.is_postponed) return;

    const bool first = result.seeds_run == 0;
    result.seeds_run += seeds_per_process_;

    const bool lower_failure = !outcome.passed && (first || result.passed() || seed < result.seed);
    if (lower_failure) result.seed = seed;
    if (first || lower_failure) result.outcome = std::move(outcome);
    end_seeds(test, seeds_per_process_);
  }

  void end_seeds(std::size_t test, std::uint64_t count) {
    TestResult& result = results_[test];
    result.seeds_left -= count;
    if (result.seeds_left > 0) return;
    if (!options_.explains_later_steps) postpone_tests_after(test);

    FurtherRuns further({.first_seed = options_.seed,
                         .looks_for_harm = !result.registered.part->safety.empty(),
                         .explains = needs_explanation(result.registered)},
                        result.seed, result.outcome);
    if (!options_.has_further_seeds || further.is_done()) {
      finish(result);
      return;
    }

    // A failure is already certain, whereas a pass isn't.
    further_[test] = std::move(further);
    result.seeds_left = 1;
    if (!result.passed()) return;
    result.outcome = unfinished_outcome();
    result.seeds_run = 0;
  }

  /// If the test `ended` has found an endless loop, postpones the later tests of its part, even
  /// those that have already run, so that the scorecard is the same with any number of jobs.
  void postpone_tests_after(std::size_t ended) {
    loops_.record(ended, results_[ended].registered.part, results_[ended].outcome);

    for (std::size_t test = ended + 1; test < results_.size(); ++test) {
      TestResult& result = results_[test];
      if (!loops_.postpone(test, result.registered.part)) continue;

      result = not_started(result.registered);
      result.is_postponed = true;
      further_[test].reset();
    }
  }

  void record_further(std::size_t test, const FurtherRuns::Run& run, Outcome outcome) {
    std::optional<FurtherRuns>& further = further_[test];
    if (!further) return;  // an earlier seed has decided
    further->record(run, std::move(outcome));
    if (!further->is_done()) return;

    // If the same failure stands, we keep the explanation that the preview may have improved.
    TestResult& result = results_[test];
    if (!is_known_to_fail(result) || result.seed != further->seed())
      result.outcome = further->outcome();
    result.seed = further->seed();
    if (result.seeds_run == 0) result.seeds_run = options_.seeds;
    result.seeds_left = 0;

    further.reset();
    finish(result);
  }

  void finish(const TestResult& result) {
    if (progress_) progress_->finish(result);
    withdraw_points_after_audits(results_);
    listener_due_ = std::min(listener_due_, SteadyClock::now() + listener_interval);
  }

  /// Returns the tests up to the end of the earliest failing step, or none while any of them is
  /// still running its requested seeds.
  std::span<TestResult> through_failing_step() {
    const auto failed = std::ranges::find_if(results_, is_known_to_fail);
    if (failed == results_.end()) return {};

    const auto end = std::find_if(failed, results_.end(), [&](const TestResult& result) {
      return result.registered.part != failed->registered.part ||
             result.registered.step != failed->registered.step;
    });
    const std::span<TestResult> tests(results_.begin(), end);

    for (std::size_t test = 0; test < tests.size(); ++test) {
      if (tests[test].seeds_left > 0 && !further_[test] && !tests[test].is_postponed) return {};
    }
    return tests;
  }

  /// Returns false if the user has interrupted us.
  bool preview_failing_step() {
    if (has_previewed_ || !progress_ || !listener_.on_failing_step) return true;
    const std::span<TestResult> tests = through_failing_step();
    if (tests.empty()) return true;

    has_previewed_ = true;
    const std::optional<std::string> report = listener_.on_failing_step(tests);
    if (report) progress_->preview(*report);
    return report.has_value();
  }

  void notify_listener() {
    if (listener_.on_progress) listener_.on_progress(results_);
    listener_due_ = SteadyClock::time_point::max();
  }

  const GradeOptions& options_;
  const Listener& listener_;
  const std::uint64_t seeds_per_process_ = options_.seeds_in_one_process ? options_.seeds : 1;
  SteadyClock::duration time_left_ = time_limit(options_);
  SteadyClock::time_point last_look_ = SteadyClock::now();
  SteadyClock::time_point listener_due_;
  std::optional<Progress> progress_;
  std::vector<TestResult> results_;
  std::vector<std::optional<FurtherRuns>> further_;  // by test, while it has such runs left
  EndlessLoops loops_;
  SupervisorPool pool_;
  std::size_t next_test_ = 0;
  std::uint64_t next_seed_ = 0;
  bool has_previewed_ = false;
};

}  // namespace

std::optional<std::vector<TestResult>> run_tests(const std::vector<RegisteredTest>& tests,
                                                 const GradeOptions& options,
                                                 const Listener& listener) {
  return Runner(tests, options, listener).run();
}

}  // namespace octet::grading
