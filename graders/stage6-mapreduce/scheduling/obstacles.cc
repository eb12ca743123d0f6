#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/world/about.h"
#include "graders/stage6-mapreduce/scheduling/cluster.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

/// Explains why a job is late. Either one task is holding it up, or it is making progress, but the
/// workers have spent too much of their time idle or repeating tasks.
namespace octet::mapreduce::grader {
namespace {

std::string rounded(Duration time) {
  return codec::duration_text(std::chrono::round<std::chrono::milliseconds>(time));
}

}  // namespace

void Cluster::fail_late(const Description& expected) const {
  const auto [what, rule, evidence] = find_obstacle();

  // A worker that has nothing to do is usually healthy, so the report follows the coordinator.
  fail(grading::about({coordinator}) + describe("{}, but {}", expected, what) + rule + evidence);
}

Description Cluster::unfinished_work() const {
  for (std::uint32_t number = 0; number < load_.reduces; ++number) {
    const Task task{Phase::reduce, number};
    if (!is_done(task)) return grading::about_value(task) + to_string(task) + " isn't finished";
  }
  return "the coordinator hasn't reported the end of the job";
}

Cluster::Obstacle Cluster::find_obstacle() const {
  if (reduced_.size() == load_.reduces) {
    return {"the coordinator hasn't reported JobDone, although all reduce tasks have been executed",
            cite("6b.9", "6b.2")};
  }

  // Reduce tasks have a good reason to wait as long as a map output is missing.
  const std::vector<Task> tasks = tasks_of(load_);
  const Phase phase = std::ranges::find_if(tasks, [&](Task task) { return !is_done(task); })->phase;
  for (const Task& task : tasks) {
    if (task.phase != phase || is_done(task)) continue;
    if (const std::optional<Obstacle> obstacle = obstacle_of(task))
      return {grading::about_value(task) + obstacle->what, obstacle->rule, obstacle->evidence};
  }
  return explain_slow_progress();
}

/// Returns nothing if the task is on its way, or is merely waiting its turn.
std::optional<Cluster::Obstacle> Cluster::obstacle_of(const Task& task) const {
  std::optional<Obstacle> straggler;
  for (const auto& [worker, attempt] : running_) {
    if (attempt.what.task != task || running(worker) == nullptr) continue;
    const Duration time = world_.now() - attempt.since;
    if (time <= 2 * load_.task_time) return std::nullopt;
    straggler = {
        describe("{} has been executing {} for {}, while a task normally takes {}",
                 to_string(worker), to_string(task), rounded(time), rounded(load_.task_time)),
        cite("6b.6")};
  }
  return straggler ? straggler : obstacle_of_waiting(task);
}

std::optional<Cluster::Obstacle> Cluster::obstacle_of_waiting(const Task& task) const {
  const std::string nobody = "no worker is executing " + to_string(task);

  const bool is_lost =
      task.phase == Phase::map && std::ranges::contains(lost_outputs(), task.number);
  if (is_lost && failed_fetches_.contains(task.number)) {
    return Obstacle{
        fmt::format("{}, whose output was lost; reduce tasks have failed to fetch it {}", nobody,
                    count_of(failed_fetches_.at(task.number), "time")),
        cite("6b.5"), last_failed_fetch()};
  }

  const std::optional<NodeId> idle = long_idle_worker();
  if (!idle) return std::nullopt;
  if (is_lost) return Obstacle{nobody + ", whose output was lost", cite("6b.5")};

  for (const auto& [worker, attempt] : running_) {
    if (attempt.what.task != task) continue;
    return Obstacle{describe("{}; {} crashed while executing it{}", nobody, to_string(worker),
                             world_.is_up(worker) ? ", and has since restarted" : ""),
                    cite("6b.5")};
  }

  if (fetch_failures_.contains(task)) {
    const auto [map, source] = fetch_failures_.at(task);
    return Obstacle{
        describe("{}; an attempt could not fetch the output of map task {}, which {} had lost",
                 nobody, map, to_string(source)),
        cite("6b.5")};
  }

  const Description history = attempts_at_.contains(task) ? "" : "\n  no worker has ever begun it";
  return Obstacle{
      describe("{}, although {} hasn't executed anything for {}", nobody, to_string(*idle),
               rounded(idle_time(*idle))),
      world_.faults().empty() ? cite("6b.3") : cite("6b.9", "6b.3"),
      history + missing_input(task, *idle) +
          grading::about_messages(
              {.from = coordinator, .to = idle, .since = world_.now() - idle_time(*idle)})};
}

/// If the task may have been waiting for a worker that has its input, says which workers those are.
Description Cluster::missing_input(const Task& task, NodeId worker) const {
  if (task.phase != Phase::map) return "";
  const std::set<NodeId>& holders = splits_[task.number];
  if (holders.empty() || holders.contains(worker)) return "";

  Description text = "\n  the task's input is only on ";
  for (const NodeId holder : holders) {
    if (holder != *holders.begin()) text += " and ";
    text += to_string(holder);
    if (!std::ranges::contains(workers_, holder)) {
      text += " (never joined)";
    } else if (!world_.is_up(holder)) {
      text += " (down)";
    }
  }
  return text;
}

Description Cluster::last_failed_fetch() const {
  if (!last_failed_fetch_) return "";
  const auto [map, source] = *last_failed_fetch_;
  Description text =
      grading::about_value(Task{Phase::map, map}) +
      describe("\n  the last failed fetch was for map task {} from {}, which {}", map,
               to_string(source), world_.is_up(source) ? "had lost it in a crash" : "is down");

  const auto holder = std::ranges::find_if(
      workers_, [&](NodeId worker) { return has_output(worker, last_failed_fetch_->map); });
  if (holder != workers_.end()) text += describe("; {} has that output now", to_string(*holder));
  return text;
}

/// Returns a worker that any coordinator would have given a waiting task by now.
std::optional<NodeId> Cluster::long_idle_worker() const {
  const Duration longest_wait = 2 * load_.worker_timeout;  // for a heartbeat and for locality
  for (const NodeId worker : workers_) {
    if (!is_available(worker) || running(worker) != nullptr) continue;
    if (idle_time(worker) > longest_wait) return worker;
  }
  return std::nullopt;
}

/// Whether the worker is running and can exchange messages with the coordinator.
bool Cluster::is_available(NodeId worker) const {
  return world_.is_up(worker) && !world_.is_cut(worker, coordinator) &&
         !world_.is_cut(coordinator, worker);
}

Duration Cluster::idle_time(NodeId worker) const {
  return world_.now() - std::max(started_at_, idle_since_.at(worker));
}

/// Blames either repeated tasks or idle workers, whichever has taken more time.
Cluster::Obstacle Cluster::explain_slow_progress() const {
  const Duration elapsed = std::max(world_.now() - started_at_, Duration(1));
  Duration busy = busy_time_;
  std::int64_t workers_up = 0;
  for (const NodeId worker : workers_) {
    if (is_available(worker)) ++workers_up;
    if (const Running* current = running(worker)) busy += world_.now() - current->since;
  }

  const auto repeats = static_cast<std::int64_t>(attempts_ - attempts_at_.size());
  if (repeats > 0 && repeats * load_.task_time > workers_up * elapsed - busy) {
    return {describe("tasks keep being repeated: there have been {} attempts at {}, including {}",
                     attempts_, count_of(attempts_at_.size(), "task"), most_attempts()),
            cite("6b.3", "6b.6"), last_failed_fetch()};
  }

  const double mean_busy = static_cast<double>(busy.count()) / static_cast<double>(elapsed.count());
  Description what =
      fmt::format("workers are often idle: on average, {:.1f} of {} have been executing a task",
                  mean_busy, workers_up);
  return {what, cite("6b.3"), longest_pause()};
}

/// Describes the longest time that a worker has spent without a task, which may not be over yet.
Description Cluster::longest_pause() const {
  std::optional<Pause> longest = longest_pause_;
  for (const NodeId worker : workers_) {
    if (!is_available(worker) || running(worker) != nullptr) continue;
    if (!longest || idle_time(worker) > longest->time) longest = {worker, idle_time(worker)};
  }
  if (!longest) return "";

  const Description pause = describe("\n  {} has had the longest pause, {}",
                                     to_string(longest->worker), rounded(longest->time));
  if (!longest->next) return pause + ", which still lasts";
  return grading::about_value(*longest->next) + pause + ", before " + to_string(*longest->next) +
         missing_input(*longest->next, longest->worker);
}

}  // namespace octet::mapreduce::grader
