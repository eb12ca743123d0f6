#pragma once

#include <set>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"

/// Lists and runs our own tests with CTest (docs/maintain/testing.md).
namespace octet::selftest {

/// A test as CTest sees it, usually one check of one part.
struct Task {
  std::string name;                      // "mutants.4a"
  std::set<std::string> labels = {};     // cmake/tests.cmake lists them
  std::vector<std::string> builds = {};  // the targets that it needs

  /// Returns true if `word` is a label of this task or a glob matching the name, such as "asan.4*".
  bool matches(const std::string& word) const;
};

/// The exit status of a task that could not check everything on this machine.
constexpr int skipped_status = 77;

/// Returns all tasks, including those of the soak. Throws lab::Failure if the tree isn't
/// configured.
std::vector<Task> list_tasks(const lab::Project& project);

struct Tally {
  int passed = 0;
  int failed = 0;
  int skipped = 0;

  bool operator==(const Tally&) const = default;

  /// Formats a run's last line, as in "12 passed, 0 failed, 1 skipped".
  std::string text() const;
};

/// Counts the tests in CTest's JUnit report. A task that has passed stands for as many tests as it
/// has reported, either in GoogleTest's words or as a Tally, and otherwise for one.
Tally count_tests(const std::string& junit);

/// Builds what the tasks need, and has CTest run them.
Tally run_tasks(const lab::Project& project, const std::vector<Task>& tasks);

}  // namespace octet::selftest
