#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

namespace octet::classroom {

/// One run of the grader, shared by all students who submitted identical files.
struct Task {
  std::set<std::string> students = {};
  std::function<std::string()> run = {};  // returns a short result for the progress line
  /// Asked when the task's turn comes, which is after its students' earlier tasks have finished.
  std::function<bool()> is_needed = [] { return true; };
};

/// Runs the tasks in parallel and prints each result. A student's tasks run one at a time and in
/// order, so that she can occupy only one core. Meanwhile, we call `publish` whenever there are new
/// results, and name the students who take long. An exception from a task is printed as its result.
/// One from `publish` is ignored, since the caller's final report will meet the same problem.
void run_tasks(const std::vector<Task>& tasks, const std::function<void()>& publish = [] {});

}  // namespace octet::classroom
