#include <algorithm>
#include <functional>

#include "graders/harness/world/about.h"
#include "graders/harness/world/models.h"
#include "runtime/describe.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::mapreduce::grader {
namespace {

constexpr NodeId model_coordinator = 1;
constexpr std::uint64_t records_of_each_task = 10;

struct JobShape {
  std::vector<NodeId> workers;
  std::uint32_t map_tasks = 0;
  std::uint32_t reduce_tasks = 0;
};

std::vector<Bytes> succeed(const Bytes& bytes) {
  WorkerOutput output;
  decode(bytes, output);
  if (!std::holds_alternative<Execute>(output)) return {};
  return {encode(WorkerInput(Executed{records_of_each_task}))};
}

bool has_begun(const JobShape& job, const model_checker::Snapshot& at, NodeId worker, Task task) {
  if (!std::ranges::contains(job.workers, worker)) return false;
  return std::ranges::any_of(at.outputs<WorkerOutput>(worker), [&](const WorkerOutput& output) {
    return std::holds_alternative<Execute>(output) && std::get<Execute>(output).task == task;
  });
}

Violation wrong_source(const JobShape& job, const model_checker::Snapshot& at) {
  for (const NodeId worker : job.workers) {
    for (const WorkerOutput& output : at.outputs<WorkerOutput>(worker)) {
      const auto* const what = std::get_if<Execute>(&output);
      if (what == nullptr || what->task.phase != Phase::reduce) continue;

      for (std::uint32_t map = 0; map < job.map_tasks; ++map) {
        if (map < what->sources.size() && has_begun(job, at, what->sources[map], {Phase::map, map}))
          continue;
        return describe(
                   "worker {} begins a reduce task, but its source for map task {} is not a worker "
                   "that has begun that task",
                   worker, map) +
               grading::about_value(Task{Phase::map, map}) + cite("6b.1");
      }
    }
  }
  return "";
}

Violation wrong_end(const JobShape& job, const model_checker::Snapshot& at) {
  const auto& outputs = at.outputs<CoordinatorOutput>(model_coordinator);
  if (outputs.empty()) return "";
  if (outputs.size() > 1) return "the coordinator reports the end of the job twice" + cite("6b.2");
  const auto* const done = std::get_if<JobDone>(&outputs.front());
  if (done == nullptr)
    return "the coordinator reports JobFailed, but no task has failed" +
           cite("6b.7").as(FailureKind::safety);

  const std::uint32_t tasks = job.map_tasks + job.reduce_tasks;
  if (done->records == tasks * records_of_each_task) return "";
  return describe("the coordinator reports {} records, but the {} tasks have read {} each",
                  done->records, tasks, records_of_each_task) +
         cite("6b.2");
}

/// The inputs of the map tasks are dealt out among the workers.
model_checker::Model one_job(const JobShape& job) {
  StartJob start{.splits = {}, .reduce_tasks = job.reduce_tasks};
  for (std::uint32_t map = 0; map < job.map_tasks; ++map)
    start.splits.push_back({job.workers[map % job.workers.size()]});

  const ClusterConfig config{.coordinator = model_coordinator};
  model_checker::Model model{.nodes = {model_coordinator},
                             .make =
                                 [=](NodeId id) {
                                   return id == model_coordinator ? make_coordinator(config)
                                                                  : make_worker(config);
                                 },
                             .inputs = {{model_coordinator, encode(CoordinatorInput(start))}},
                             .max_crashes = 1,
                             .max_duplicates = 1};

  for (const NodeId worker : job.workers) {
    model.nodes.push_back(worker);
    model.applications[worker] = succeed;
  }

  model.invariant("maps first", std::bind_front(wrong_source, job));
  return model.invariant("each task counts once", std::bind_front(wrong_end, job));
}

const grading::NamedModel job_sandbox(
    "6b", "sandbox",
    "Four workers run a job, and you decide when each task finishes. Which tasks have to run more "
    "than once? Keep the coordinator up.",
    [] { return one_job({.workers = {2, 3, 4, 5}, .map_tasks = 8, .reduce_tasks = 3}); });

const grading::NamedModel two_workers(
    "6b", "job",
    "Two workers run two map tasks and a reduce task, each of which finishes when you say so. "
    "Delay a task until it gets a backup, or crash a worker, but keep the coordinator "
    "running.",
    [] { return one_job({.workers = {2, 3}, .map_tasks = 2, .reduce_tasks = 1}); });

}  // namespace
}  // namespace octet::mapreduce::grader
