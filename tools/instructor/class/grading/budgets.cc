#include "tools/instructor/class/grading/budgets.h"

#include <fmt/format.h>

#include <algorithm>

namespace octet::classroom {

bool Budgets::spend(const plan::Names& students, Duration limit,
                    const std::function<void()>& step) {
  Duration left{};
  {
    const std::lock_guard lock(mutex_);
    for (const std::string& student : students) left = std::max(left, each_ - spent_[student]);
  }

  const auto start = std::chrono::steady_clock::now();
  bool has_finished = true;
  try {
    const lab::TimeLimit time_limit(std::min(limit, left));
    step();
  } catch (const lab::OutOfTime&) {
    has_finished = false;
  }

  const std::lock_guard lock(mutex_);
  for (const std::string& student : students)
    spent_[student] += std::chrono::steady_clock::now() - start;
  return has_finished;
}

std::string Budgets::advice() const {
  return fmt::format(
      "needs more than {:g} min; rerun to continue, raise --minutes, or add a correction with "
      "points",
      std::chrono::duration<double, std::ratio<60>>(each_).count());
}

}  // namespace octet::classroom
