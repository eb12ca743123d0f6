#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/about.h"
#include "graders/stage6-mapreduce/scheduling/cluster.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

/// What the tests wait for and expect, and how much time they allow.
namespace octet::mapreduce::grader {
namespace {

using grading::about_messages;
using grading::about_value;

// A job without faults takes at most 1.5 × T + 4 × worker_timeout (6b.3).
constexpr int max_percent_of_ideal_time = 150;
constexpr int extra_timeouts_per_job = 4;

/// Workers are released within this many worker timeouts of the end of the job (6b.8).
constexpr int max_timeouts_until_release = 4;

}  // namespace

/// Estimates the job's duration using only the workers that are up and not slowed down.
Duration Cluster::time_without_faults() const {
  const auto healthy = std::max<std::int64_t>(1, std::ranges::count_if(workers_, [this](NodeId id) {
                                                return world_.is_up(id) && !slowdown_.contains(id);
                                              }));
  const auto rounds = [&](std::int64_t tasks) { return (tasks + healthy - 1) / healthy; };
  return (rounds(load_.maps) + rounds(load_.reduces)) * load_.task_time;
}

void Cluster::wait_for_maps() {
  const auto is_over = [this] {
    if (outcome_) return true;  // a job that has ended needs no more outputs
    for (std::uint32_t map = 0; map < load_.maps; ++map) {
      if (!is_done({Phase::map, map})) return false;
    }
    return true;
  };
  if (world_.run_until(is_over, 2 * time_without_faults() + 2 * recovery_time())) return;
  fail_late("every map task must be executed");
}

NodeId Cluster::wait_for_attempt(const Task& task) {
  const auto executes = [&](NodeId worker) {
    const Running* current = running(worker);
    return current != nullptr && current->what.task == task;
  };

  const auto is_running = [&] { return std::ranges::any_of(workers_, executes); };
  if (world_.run_until(is_running, 2 * time_without_faults() + 2 * recovery_time())) {
    return *std::ranges::find_if(workers_, executes);
  }
  fail_late("some worker must execute " + to_string(task));
}

void Cluster::expect_done(std::int64_t faults) {
  const Duration within = time_without_faults() * max_percent_of_ideal_time / 100 +
                          extra_timeouts_per_job * config_.worker_timeout +
                          faults * recovery_time();
  if (world_.run_until([this] { return outcome_.has_value(); }, within)) return;
  fail_late("the job must be done within " + codec::duration_text(within));
}

void Cluster::expect_failed(const Task& task) {
  const Duration within = 2 * time_without_faults() + config_.max_failures * recovery_time();
  world_.run_until([&] { return failures(task) >= config_.max_failures; }, within);
  may_finish_ = false;
  world_.run_until([this] { return outcome_.has_value(); }, recovery_time());

  const auto* failed = outcome_ ? std::get_if<JobFailed>(&*outcome_) : nullptr;
  if (failed != nullptr && failed->task == task) return;
  if (failures(task) < config_.max_failures && !outcome_)
    fail_late(to_string(task) + " must be retried until it has failed `max_failures` times");
  fail(grading::about({coordinator}) + about_value(task) +
       describe("the user's function has failed {} in {}, and `max_failures` is {}, but the "
                "coordinator doesn't report JobFailed for that task",
                count_of(failures(task), "time"), to_string(task), config_.max_failures) +
       cite("6b.7"));
}

void Cluster::expect_released() {
  const Duration within = max_timeouts_until_release * config_.worker_timeout;
  world_.run_for(within);

  for (const NodeId worker : workers_) {
    if (!world_.is_up(worker) || is_released(worker)) continue;

    const Running* const current = running(worker);
    const std::string activity =
        current == nullptr ? "" : "\n  it is still executing " + to_string(current->what.task);
    const Duration since = world_.now() - within;
    fail(describe("the job is over, but {} hasn't reported Released within {}{}", to_string(worker),
                  codec::duration_text(within),
                  released_.contains(worker) ? ", as it must again after a restart" : "") +
         grading::about({coordinator}) + about_messages({.from = worker, .since = since}) +
         about_messages({.from = coordinator, .to = worker, .since = since}) +
         cite("6b.8").as_timeout() + activity);
  }
}

/// Returns a phrase such as "3 at map task 7", for the task that has had the most attempts.
Description Cluster::most_attempts() const {
  const auto count = [](const auto& each) { return each.second.count; };
  const auto& [task, attempts] = *std::ranges::max_element(attempts_at_, {}, count);
  return about_value(task) + fmt::format("{} at {}", attempts.count, to_string(task));
}

void Cluster::expect_attempts_at_most(std::size_t max) const {
  EXPECT_LE(attempts_, max) << "no worker has crashed or been slow, but " << tasks()
                            << " tasks take too many attempts, including " << most_attempts()
                            << grading::about({coordinator}) << cite("6b.6");
}

void Cluster::expect_local_attempts_at_least(std::size_t min) const {
  const auto example = [this]() -> Description {
    if (!last_remote_attempt_) return "";
    const Task task{Phase::map, last_remote_attempt_->map};
    return about_value(task) + describe("; for example, {} ran on {}, which doesn't",
                                        to_string(task), to_string(last_remote_attempt_->worker));
  };
  EXPECT_GE(local_attempts_, min) << "too few attempts at the " << load_.maps
                                  << " map tasks ran on a worker that has their input" << example()
                                  << grading::about({coordinator}) << cite("6b.4");
}

}  // namespace octet::mapreduce::grader
