#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/instructor/class/grading/budgets.h"

namespace octet::classroom {

/// All the grading of one student or team, which can therefore occupy only one core.
struct Task {
  plan::Names students = {};
  std::function<std::string()> run = {};  // returns a short result for the progress line
};

/// Runs the tasks in parallel, each for at most `limit` and within its students' budgets, and
/// returns those that ran out of time.
///
/// Meanwhile, we print each result, call `publish` whenever there are new ones, and name the
/// students who take long. An exception from a task is printed as its result. One from `publish` is
/// ignored, since the caller's final report will meet the same problem.
std::vector<Task> run_tasks(
    const std::vector<Task>& tasks, Budgets& budgets, Budgets::Duration limit,
    const std::function<void()>& publish = [] {});

}  // namespace octet::classroom
