#include "tools/instructor/class/grading/tasks.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <cstdio>
#include <future>
#include <list>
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

/// Hands out tasks to the worker threads and tracks their progress. All methods are thread-safe.
class TaskQueue {
 public:
  explicit TaskQueue(const std::vector<Task>& tasks) : total_(tasks.size()) {
    for (const Task& task : tasks) waiting_.push_back(&task);
  }

  /// Waits until some task may start, and runs it. Call this once per task.
  void run_next(Budgets& budgets, Budgets::Duration limit) {
    const Task& task = take();
    std::string result;
    const auto run = [&] {
      if (lab::DelayedInterrupt::is_pending()) return;
      if (const auto error = run_contained([&] { result = task.run(); }))
        result = "not graded: " + *error;
    };

    if (!budgets.spend(task.students, limit, run)) {
      result = "out of time";
      const std::lock_guard lock(mutex_);
      unfinished_.push_back(task);
    }
    finish(task, result);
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

  const Task& take() {
    std::unique_lock lock(mutex_);
    auto next = first_ready();
    for (; next == waiting_.end(); next = first_ready()) has_finished_.wait(lock);

    const Task& task = **next;
    waiting_.erase(next);
    running_.try_emplace(&task);
    return task;
  }

  /// Finds the first task that shares no student with a running task or an earlier waiting one.
  std::list<const Task*>::iterator first_ready() {
    plan::Names busy;
    for (const auto& [task, running] : running_)
      busy.insert(task->students.begin(), task->students.end());

    const auto is_busy = [&](const std::string& student) { return busy.contains(student); };
    auto next = waiting_.begin();
    for (; next != waiting_.end() && std::ranges::any_of((*next)->students, is_busy); ++next)
      busy.insert((*next)->students.begin(), (*next)->students.end());
    return next;
  }

  void finish(const Task& task, const std::string& result) {
    const std::lock_guard lock(mutex_);
    running_.erase(&task);
    has_finished_.notify_all();

    // Ctrl-C also stops the grader, whose complaint would only be noise.
    if (lab::DelayedInterrupt::is_pending()) return;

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
  std::condition_variable has_finished_;
  std::list<const Task*> waiting_;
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

  TaskQueue queue(tasks);
  std::future<void> workers = std::async(std::launch::async, [&] {
    lab::parallel_for(tasks.size(), [&](std::size_t) { queue.run_next(budgets, limit); });
  });

  for (TaskClock::duration rest{};
       workers.wait_for(poll_interval + rest) != std::future_status::ready;) {
    const auto before = TaskClock::now();
    queue.name_slow_tasks();
    if (queue.take_news()) std::ignore = run_contained(publish);
    rest = rest_factor * (TaskClock::now() - before);
  }
  workers.get();

  // No final report follows an interruption.
  if (lab::DelayedInterrupt::is_pending() && queue.take_news())
    std::ignore = run_contained(publish);
  return queue.unfinished();
}

}  // namespace octet::classroom
