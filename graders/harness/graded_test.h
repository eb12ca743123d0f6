#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <functional>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/claim.h"
#include "runtime/violation.h"
#include "testing/failure.h"
#include "testing/googletest/expectation.h"

/// A graded test is a GoogleTest test with a weight and a claim:
///
///     GRADED_TEST(Framing, OneByteAtATime, 3, "TCP may cut frames anywhere" + cite("1a.1")) {
///       EXPECT_EQ(decode_in_pieces(bytes, 1), frames) << "..." << cite("1a.1");
///     }
///
/// The suite decides to which part of the stage the test belongs (stage.h). Each graded test runs
/// in its own process, with limits, so a solution cannot disturb another test.
namespace octet::grading {

struct GradedTest {
  std::string suite;
  std::string name;
  int weight = 0;  // relative share of the part's points
  Claim claim;
  std::string file = {};
  void (*body)() = nullptr;  // allows one test to rerun another's scenarios
};

/// Returns this program's graded tests, in definition order within each file.
std::vector<GradedTest>& graded_tests();

/// Returns the seed from which the running test derives all randomness.
std::uint64_t seed();

/// Where log_step() writes, unless a LogRedirect says otherwise.
void add_step_to_report(const std::string& line);

/// Whether the running test's claim cites this rule. A fixture that many tests share should check a
/// harmless rule only if so, because otherwise one small fault would fail all of those tests.
bool is_claimed(std::string_view rule);

/// Like fail(), for a helper that knows the kind of a failure but no rule, as when one of the
/// solution's processes dies.
[[noreturn]] void fail_as(FailureKind kind, Violation violation,
                          std::source_location site = std::source_location::current());

/// Like fail(), but cites the rules of the running test's claim, so that tests of different rules
/// can share a helper. Use it only for a wrong result, never for a missing one, because the claim
/// might cite a safety rule, which a missing result doesn't violate.
[[noreturn]] void fail_claim(const Violation& violation,
                             std::source_location site = std::source_location::current());

namespace detail {
/// If set, run_body() calls this instead of the body. It runs the test in another process, and
/// returns the failure report or an empty string (runner/googletest.h).
extern std::function<std::string(void (*body)())> run_elsewhere;

struct Registration {
  explicit Registration(GradedTest test);
};
/// Runs the body of a test, and turns an exception into a readable failure.
void run_body(void (*body)(), const char* file, int line);
}  // namespace detail

}  // namespace octet::grading

#define GRADED_TEST(Suite, Name, weight, claim)                                      \
  static void Suite##_##Name##_body();                                               \
  static const ::octet::grading::detail::Registration Suite##_##Name##_registration( \
      {#Suite, #Name, weight, ::octet::grading::Claim::from(claim), __FILE__,        \
       &Suite##_##Name##_body});                                                     \
  TEST(Suite, Name) {                                                                \
    ::octet::grading::detail::run_body(&Suite##_##Name##_body, __FILE__, __LINE__);  \
  }                                                                                  \
  static void Suite##_##Name##_body()
