#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <exception>
#include <iostream>
#include <source_location>
#include <string>
#include <utility>

#include "runtime/setup_error.h"
#include "testing/googletest/expectation.h"
#include "testing/googletest/redirect.h"
#include "testing/report/report.h"
#include "testing/system/system.h"

/// Trials and searches in an ordinary GoogleTest program. Everything that touches GoogleTest is
/// inline, so that it is compiled with the program's own version. The course's graders have their
/// own simulate() and model_check(), which report to a supervisor.
namespace octet {

/// The result of a trial, for EXPECT_TRUE(). If nobody looks at a failure, it fails the test.
class Verdict {
 public:
  explicit Verdict(grading::TestReport report) : report_(std::move(report)) {
    if (report_.has_passed) std::cout << report_.text << std::flush;
  }
  Verdict(const Verdict&) = delete;
  Verdict& operator=(const Verdict&) = delete;

  ~Verdict() {
    if (report_.has_passed || is_known_) return;
    Violation failure = report_.text;
    failure.location = report_.location;
    grading::add_failure(failure);
  }

  explicit operator bool() const {
    is_known_ = true;
    return report_.has_passed;
  }

  operator testing::AssertionResult() const {
    if (*this) return testing::AssertionSuccess();
    return testing::AssertionFailure() << "\n" << report_.location << ":\n" << report_.text << "\n";
  }

  const grading::TestReport& report() const { return report_; }

 private:
  grading::TestReport report_;
  mutable bool is_known_ = false;
};

namespace grading {
namespace detail {

/// Gives each round of --gtest_repeat the next seed.
struct Repetitions : testing::EmptyTestEventListener {
  void OnTestIterationStart(const testing::UnitTest&, int iteration) override { count = iteration; }
  static inline int count = 0;
};

inline const bool is_connected = [] {
  testing::UnitTest::GetInstance()->listeners().Append(new Repetitions);
  report_overlooked_failure = add_failure;
  return true;
}();

inline Scenario with_expectations(Scenario play) {
  return [play = std::move(play)](sim::World& world) {
    const ExpectationRedirect expectations(
        [&world](Violation violation) { world.fail(expectation_property, std::move(violation)); });
    play(world);
  };
}

}  // namespace detail

/// Returns the running test's seed, which is 1 unless --gtest_random_seed has set it.
inline std::uint64_t seed() {
  const int first = GTEST_FLAG_GET(random_seed);
  return static_cast<std::uint64_t>(first == 0 ? 1 : first) +
         static_cast<std::uint64_t>(detail::Repetitions::count);
}

inline Caller caller_at(const std::source_location& site) {
  const testing::TestInfo* const test = testing::UnitTest::GetInstance()->current_test_info();
  const std::string name =
      test == nullptr ? "*" : std::string(test->test_suite_name()) + "." + test->name();
  return {name, seed(), site, detail::with_expectations};
}

/// Runs a scenario in the simulator. A run fails if an invariant doesn't hold, a handler throws, an
/// expectation fails, or fail() is called.
inline Verdict simulate(const Trial& trial, const Scenario& play,
                        std::source_location site = std::source_location::current()) {
  return Verdict(report_trial(trial, play, caller_at(site)));
}

/// Overload that passes additional arguments to the scenario.
template <class Play, class First, class... Others>
Verdict simulate(const Trial& trial, Play play, First first, Others... others) {
  return simulate(trial, [=](sim::World& world) { play(world, first, others...); });
}

/// Explores every order of events within `bounds`, and fails the test on a violation. See
/// testing/search.h for a search that is cut off or misses a goal.
inline model_checker::Result model_check(
    const model_checker::Model& model, const model_checker::Bounds& bounds = {},
    std::source_location site = std::source_location::current()) {
  model_checker::Result result;
  const Verdict verdict(report_search(model, bounds, caller_at(site), result));
  return result;
}

}  // namespace grading

/// Runs the system many times, with random inputs and faults.
inline Verdict simulate(const System& system, const SimulationOptions& options = {},
                        std::source_location site = std::source_location::current()) {
  return Verdict(
      grading::report_simulation(system.description(), options, grading::caller_at(site)));
}

/// Runs the system in every order of events.
inline Verdict explore(const System& system, const SearchOptions& options = {},
                       std::source_location site = std::source_location::current()) {
  return Verdict(
      grading::report_exploration(system.description(), options, grading::caller_at(site)));
}

}  // namespace octet

/// A TEST in the suite My, which shows its claim when it fails.
#define MY_TEST(Name, claim)      \
  static void My_##Name##_body(); \
  TEST(My, Name) {                \
    SCOPED_TRACE(claim);          \
    My_##Name##_body();           \
  }                               \
  static void My_##Name##_body()
