#pragma once

#include <initializer_list>
#include <string_view>

/// Coverage marks name the rare situations that a test is meant to reach. A correct solution may
/// avoid any of them, so they never change a grade. But ./lab test fails if the reference misses
/// one.
namespace octet::grading {

/// Names the marks of the running test.
void expect_marks(std::initializer_list<std::string_view> situations);

/// Counts a situation, if the running test expects it: mark("a follower truncates its log").
void mark(std::string_view situation);

/// Ends a test. With the grader's option --coverage, prints the counts, and fails if one is 0.
void check_marks();

}  // namespace octet::grading
