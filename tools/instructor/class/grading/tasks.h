#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/instructor/class/grading/budgets.h"

namespace octet::classroom {

/// Work that serves one or more students, such as grading a team's versions.
struct Task {
  plan::Names students = {};
  std::function<std::string()> run = {};  // returns a short result for the progress line
};

/// Runs the tasks in parallel, each for at most `limit` and within its students' budgets, and
/// returns those that ran out of time. A student's tasks run one at a time and in order, so that
/// she can occupy only one core.
///
/// Meanwhile, we print each result, call `publish` whenever there are new ones, and name the
/// students who take long. An exception from a task is printed as its result. One from `publish` is
/// ignored, since the caller's final report will meet the same problem.
std::vector<Task> run_tasks(
    const std::vector<Task>& tasks, Budgets& budgets, Budgets::Duration limit,
    const std::function<void()>& publish = [] {});

}  // namespace octet::classroom
