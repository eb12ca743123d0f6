#include "graders/stage6-mapreduce/scheduling/cluster.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/world/about.h"
#include "graders/harness/world/audit.h"
#include "graders/harness/world/witnesses.h"
#include "runtime/describe.h"
#include "testing/random.h"

namespace octet::mapreduce::grader {
namespace {

using grading::about_value;
using grading::witnessed_by;

}  // namespace

std::string to_string(const Task& task) {
  return fmt::format("{} task {}", task.phase == Phase::map ? "map" : "reduce", task.number);
}

Description to_string(NodeId worker) {
  return describe("worker {}", worker);
}

std::vector<Task> tasks_of(const Workload& load) {
  std::vector<Task> tasks;
  for (std::uint32_t i = 0; i < load.maps; ++i) tasks.push_back({Phase::map, i});
  for (std::uint32_t i = 0; i < load.reduces; ++i) tasks.push_back({Phase::reduce, i});
  return tasks;
}

Cluster::Cluster(sim::World& world, const Workload& load)
    : world_(world), load_(load), config_{coordinator, load.worker_timeout, load.max_failures} {
  world.add(coordinator, [config = config_] { return grading::audited<make_coordinator>(config); });
  world.listen<CoordinatorOutput>(coordinator,
                                  [this](const CoordinatorOutput& output) { on_job_end(output); });
  for (std::size_t i = 0; i < load.workers; ++i) add_worker();

  // How an attempt ends depends on the run, so a recorded input only tells us when.
  world.allow_playback<WorkerInput>({"6b.1", "6b.2", "6b.3", "6b.7", "6b.8"},
                                    [this](NodeId worker, const WorkerInput&) {
                                      if (const Running* current = running(worker))
                                        fetch(worker, current->attempt);
                                      if (const Running* current = running(worker))
                                        finish(worker, current->attempt);
                                    });
  world.allow_playback<CoordinatorInput>({}, [this](NodeId id, const CoordinatorInput& input) {
    if (id == coordinator) start_job(std::get<StartJob>(input).splits);
  });
}

NodeId Cluster::id_of_worker(std::size_t index) const {
  return load_.first_id + static_cast<std::uint32_t>(37 * index % 101);
}

NodeId Cluster::add_worker() {
  const NodeId id = id_of_worker(workers_.size());
  workers_.push_back(id);
  world_.add(id, [this, id] {
    idle_since_[id] = world_.now();  // a restart ends any attempt
    return grading::audited<make_worker>(config_);
  });
  world_.listen<WorkerOutput>(id, [this, id](const WorkerOutput& output) {
    if (const auto* what = std::get_if<Execute>(&output)) {
      execute(id, *what);
    } else {
      release(id);
    }
  });
  return id;
}

/// A worker may wait for worker_timeout before each task whose input it lacks (6b.4). The time
/// limits have room for that only if tasks are long, so all workers store the input of short ones.
std::set<NodeId> Cluster::default_holders() const {
  constexpr int timeouts_per_long_task = 4;
  if (load_.task_time >= timeouts_per_long_task * load_.worker_timeout) return {};

  constexpr std::size_t max_newcomers = 2;
  std::set<NodeId> holders;
  for (std::size_t i = 0; i < workers_.size() + max_newcomers; ++i) holders.insert(id_of_worker(i));
  return holders;
}

void Cluster::start_job(std::vector<std::set<NodeId>> splits) {
  splits.resize(load_.maps, default_holders());
  splits_ = splits;
  started_at_ = world_.now();
  map_attempts_.resize(load_.maps);
  world_.input(coordinator, CoordinatorInput(StartJob{std::move(splits), load_.reduces}));
}

void Cluster::execute(NodeId worker, const Execute& what) {
  const Violation problem = check_execute(worker, what);
  if (!problem.empty()) {
    world_.fail("workers get tasks that they can execute", problem);
    return;
  }

  if (!longest_pause_ || idle_time(worker) > longest_pause_->time)
    longest_pause_ = {worker, idle_time(worker), what.task};

  const std::uint64_t attempt = ++attempts_;
  Attempts& of_task = attempts_at_[what.task];
  ++of_task.count;
  of_task.last_step = world_.latest_step();
  running_[worker] = {attempt, world_.incarnation(worker), what, world_.now(), of_task.last_step};

  if (what.task.phase == Phase::map) {
    ++map_attempts_[what.task.number];
    if (splits_[what.task.number].contains(worker)) {
      ++local_attempts_;
    } else {
      last_remote_attempt_ = {what.task.number, worker};
    }
  }
  if (--attempts_until_hang_[what.task] == 0) slow_down(worker, hang_factor);

  grading::Random random(world_.seed() + attempt, "task");
  const std::int64_t factor = slowdown_.contains(worker) ? slowdown_.at(worker) : 1;
  const std::uint64_t percent = 80 + random.below(41);
  const Duration time = load_.task_time * percent / 100 * factor;
  world_.at(world_.now() + time / 10, [=, this] { fetch(worker, attempt); });
  world_.at(world_.now() + time, [=, this] { finish(worker, attempt); });
}

Violation Cluster::check_execute(NodeId worker, const Execute& what) const {
  const Task& task = what.task;
  if (task.number >= (task.phase == Phase::map ? splits_.size() : load_.reduces)) {
    return describe("{} begins {}, which the job does not have", to_string(worker),
                    to_string(task)) +
           about_value(task) + cite("6b.1");
  }

  if (const Running* other = running(worker)) {
    return describe("{} begins {}, although it still executes {}", to_string(worker),
                    to_string(task), to_string(other->what.task)) +
           about_value(other->what.task) + cite("6b.3") +
           witnessed_by({other->step, world_.latest_step()});
  }

  if (is_released(worker)) {
    return describe("{} begins {}, although it has reported Released", to_string(worker),
                    to_string(task)) +
           cite("6b.8").as(FailureKind::safety) +
           witnessed_by({released_.at(worker).step, world_.latest_step()});
  }
  return task.phase == Phase::reduce ? check_sources(what) : "";
}

Violation Cluster::check_sources(const Execute& what) const {
  const std::size_t size = what.sources.size();
  if (size != load_.maps) {
    return describe("{} needs the outputs of {} map tasks, but `sources` names {}",
                    to_string(what.task), load_.maps, size) +
           about_value(what.task) + cite("6b.1");
  }

  for (std::uint32_t map = 0; map < size; ++map) {
    if (outputs_.contains({what.sources[map], map})) continue;
    return describe(
               "{} is told to fetch the output of map task {} from {}, which has never produced it",
               to_string(what.task), map, to_string(what.sources[map])) +
           about_value(Task{Phase::map, map}) + cite("6b.1");
  }
  return "";
}

/// Returns the attempt that the worker's current incarnation is executing, or null.
const Cluster::Running* Cluster::running(NodeId worker) const {
  const auto found = running_.find(worker);
  const bool is_running = found != running_.end() && world_.is_up(worker) &&
                          found->second.incarnation == world_.incarnation(worker);
  return is_running ? &found->second : nullptr;
}

bool Cluster::is_released(NodeId worker) const {
  const auto found = released_.find(worker);
  return found != released_.end() && found->second.incarnation == world_.incarnation(worker);
}

bool Cluster::has_output(NodeId worker, std::uint32_t map) const {
  const auto output = outputs_.find({worker, map});
  return output != outputs_.end() && world_.is_up(worker) &&
         output->second == world_.incarnation(worker);
}

/// Simulates the shuffle, in which a reduce task fetches all inputs early in the attempt.
void Cluster::fetch(NodeId worker, std::uint64_t attempt) {
  const Running* current = running(worker);
  if (current == nullptr || current->attempt != attempt || current->what.task.phase == Phase::map)
    return;

  Unreachable unreachable;
  for (std::uint32_t map = 0; map < load_.maps; ++map) {
    const NodeId source = current->what.sources[map];
    if (has_output(source, map)) continue;
    if (!may_fetch_fail_) {
      world_.fail(
          "reduce tasks get outputs that exist",
          describe("{} is told to fetch the output of map task {} from {}, which crashed long ago",
                   to_string(current->what.task), map, to_string(source)) +
              about_value(Task{Phase::map, map}) + cite("6b.9") + witnessed_by({current->step}));
    }

    grading::mark("a reduce task misses an output");
    unreachable.map_tasks.push_back(map);
    ++failed_fetches_[map];
    last_failed_fetch_ = fetch_failures_[current->what.task] = {map, source};
  }

  if (unreachable.map_tasks.empty()) return;

  const bool is_own_output = current->what.sources[unreachable.map_tasks.front()] == worker;
  if (fetches_to_stall_ == 0 || is_own_output) {
    answer(worker, unreachable);
    return;
  }
  --fetches_to_stall_;
  stalled_fetches_[worker] = unreachable;
}

void Cluster::time_out_stalled_fetches() {
  fetches_to_stall_ = 0;
  const auto stalled = std::exchange(stalled_fetches_, {});
  for (const auto& [worker, outcome] : stalled) answer(worker, outcome);
}

void Cluster::finish(NodeId worker, std::uint64_t attempt) {
  const Running* current = running(worker);
  if (current == nullptr || current->attempt != attempt || !may_finish_) return;
  if (stalled_fetches_.contains(worker)) return;

  const Task task = current->what.task;
  if (is_done(task)) grading::mark("an attempt ends after another one has executed its task");
  if (failures_left_[task] > 0) {
    --failures_left_[task];
    ++failures_[task];
    answer(worker, Failed{});
    return;
  }

  if (task.phase == Phase::map) {
    outputs_[{worker, task.number}] = current->incarnation;
  } else {
    reduced_.insert(task.number);
  }
  answer(worker, Executed{records_of(task)});
}

void Cluster::answer(NodeId worker, const WorkerInput& input) {
  if (const Running* current = running(worker)) busy_time_ += world_.now() - current->since;
  idle_since_[worker] = world_.now();
  running_.erase(worker);
  world_.input(worker, input);
}

void Cluster::release(NodeId worker) {
  released_[worker] = {world_.incarnation(worker), world_.latest_step()};
  if (running(worker) != nullptr) grading::mark("a worker is released during a task");
  if (outcome_) return;
  world_.fail("workers stay until the end",
              describe("{} reports Released, but {}", to_string(worker), unfinished_work()) +
                  cite("6b.8").as(FailureKind::safety));
}

std::int64_t Cluster::lose_output_and_hang(std::uint32_t map) {
  const Task task{Phase::map, map};
  std::int64_t faults = 0;
  const auto replace_workers = [&](bool also_holders) {
    for (const NodeId worker : std::vector(workers_)) {
      const Running* const current = running(worker);
      const bool runs_it = current != nullptr && current->what.task == task;
      if (!runs_it && !(also_holders && has_output(worker, map))) continue;
      world_.crash(worker);
      add_worker();
      ++faults;
    }
  };

  // Noticing an earlier attempt's crash during the rerun could start another attempt by accident.
  replace_workers(/*also_holders=*/false);
  world_.run_for(2 * config_.worker_timeout);

  replace_workers(/*also_holders=*/true);
  inject_hang(task, /*attempt=*/1);
  return faults + 1;
}

bool Cluster::is_done(const Task& task) const {
  if (task.phase == Phase::reduce) return reduced_.contains(task.number);
  return std::ranges::any_of(workers_,
                             [&](NodeId worker) { return has_output(worker, task.number); });
}

std::vector<std::uint32_t> Cluster::lost_outputs() const {
  std::vector<std::uint32_t> lost;
  for (std::uint32_t map = 0; map < load_.maps; ++map) {
    const auto has_executed = [&](NodeId worker) { return outputs_.contains({worker, map}); };
    if (std::ranges::any_of(workers_, has_executed) && !is_done({Phase::map, map}))
      lost.push_back(map);
  }
  return lost;
}

Violation Cluster::evidence_of_rerun(const Task& task) const {
  return grading::about({coordinator}) + about_value(task) + last_failed_fetch() +
         witnessed_by({attempts_at_.at(task).last_step});
}

}  // namespace octet::mapreduce::grader
