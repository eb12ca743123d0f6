#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tools/shared/grading/grades.h"

/// Implements ./lab grade --watch.
namespace octet::lab {

/// Grades the given test, or else the whole selection. Returns nullopt if no grade was produced,
/// for example after a compile error.
using GradeOnce = std::function<std::optional<Grade>(const std::optional<TestResult>&)>;

/// Reruns the previously failed test, if any, and then all tests unless it still fails. Returns the
/// test to run first in the next round.
std::optional<TestResult> grade_round(const std::optional<TestResult>& failed,
                                      const GradeOnce& grade);

/// Regrades whenever a source file in `folders` changes, until Ctrl-C. We compare contents because
/// a mounted folder might not provide change notifications or reliable timestamps.
[[noreturn]] void watch(const std::vector<std::filesystem::path>& folders, const GradeOnce& grade);

}  // namespace octet::lab
