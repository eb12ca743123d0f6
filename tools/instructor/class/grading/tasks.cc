#include "tools/instructor/class/grading/tasks.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <chrono>
#include <cstdio>
#include <future>
#include <map>
#include <mutex>
#include <tuple>
#include <utility>

#include "tools/instructor/class/submissions/contained.h"
#include "tools/shared/process/interrupt.h"
#include "tools/shared/process/parallel.h"

namespace octet::classroom {
namespace {

using TaskClock = std::chrono::steady_clock;

/// Runs tasks and reports on their progress. All methods are thread-safe.
class TaskRunner {
 public:
  explicit TaskRunner(std::size_t total) : total_(total) {}

  void run(const Task& task, Budgets& budgets, Budgets::Duration limit) {
    std::unique_lock lock(mutex_);
    running_.try_emplace(&task);
    lock.unlock();

    std::string result;
    const bool has_finished = budgets.spend(task.students, limit, [&] {
      if (lab::DelayedInterrupt::is_pending()) return;
      if (const auto error = run_contained([&] { result = task.run(); }))
        result = "not graded: " + *error;
    });

    lock.lock();
    running_.erase(&task);
    if (!has_finished) unfinished_.push_back(task);

    // Ctrl-C also stops the grader, whose complaint would only be noise.
    if (!lab::DelayedInterrupt::is_pending()) report(task, has_finished ? result : "out of time");
  }

  /// Call this after all tasks have ended.
  const std::vector<Task>& unfinished() const { return unfinished_; }

  /// Returns whether any task has produced a result since the last call.
  bool take_news() {
    const std::lock_guard lock(mutex_);
    return std::exchange(has_news_, false);
  }

  /// Prints a line about each task that has been running for another two minutes.
  void name_slow_tasks() {
    constexpr std::chrono::minutes interval(2);
    const std::lock_guard lock(mutex_);
    for (auto& [task, running] : running_) {
      if (TaskClock::now() - running.since < running.reported + interval) continue;
      running.reported += interval;
      print(fmt::format("still grading {} after {} min", fmt::join(task->students, ", "),
                        running.reported.count()));
    }
  }

 private:
  struct Running {
    TaskClock::time_point since = TaskClock::now();
    std::chrono::minutes reported{};
  };

  void report(const Task& task, const std::string& result) {
    has_news_ = true;
    ++done_;
    const auto left = (TaskClock::now() - start_) / done_ * (total_ - done_);
    const auto minutes = left / std::chrono::minutes(1);
    print(fmt::format("[{}/{}] {}: {}{}", done_, total_, fmt::join(task.students, ", "), result,
                      minutes == 0 ? "" : fmt::format("   ({} min left)", minutes)));
  }

  static void print(const std::string& line) {
    fmt::print("{}\n", line);
    std::fflush(stdout);
  }

  const TaskClock::time_point start_ = TaskClock::now();
  std::mutex mutex_;
  std::map<const Task*, Running> running_;
  std::vector<Task> unfinished_;
  const std::size_t total_;
  std::size_t done_ = 0;
  bool has_news_ = false;
};

}  // namespace

std::vector<Task> run_tasks(const std::vector<Task>& tasks, Budgets& budgets,
                            Budgets::Duration limit, const std::function<void()>& publish) {
  constexpr std::chrono::milliseconds poll_interval(50);
  constexpr int rest_factor = 10;  // so that publishing takes at most a tenth of one core

  TaskRunner runner(tasks.size());
  std::future<void> workers = std::async(std::launch::async, [&] {
    lab::parallel_for(tasks.size(), [&](std::size_t i) { runner.run(tasks[i], budgets, limit); });
  });

  for (TaskClock::duration rest{};
       workers.wait_for(poll_interval + rest) != std::future_status::ready;) {
    const auto before = TaskClock::now();
    runner.name_slow_tasks();
    if (runner.take_news()) std::ignore = run_contained(publish);
    rest = rest_factor * (TaskClock::now() - before);
  }
  workers.get();

  // No final report follows an interruption.
  if (lab::DelayedInterrupt::is_pending() && runner.take_news())
    std::ignore = run_contained(publish);
  return runner.unfinished();
}

}  // namespace octet::classroom
