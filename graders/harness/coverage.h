#pragma once

#include <initializer_list>
#include <string_view>

/// Coverage marks identify rare situations that a test is meant to exercise, as World::sometimes()
/// does. They never affect a grade, since a correct solution can avoid any such situation, but
/// ./lab test fails if the reference misses one.
namespace octet::grading {

/// Declares the marks that the running test should reach.
void expect_marks(std::initializer_list<std::string_view> situations);

/// Records a hit on a declared mark, such as mark("a follower truncates its log").
void mark(std::string_view situation);

/// Called after each test. With --coverage, prints the hits per mark and fails if any mark was
/// missed.
void check_marks();

}  // namespace octet::grading
