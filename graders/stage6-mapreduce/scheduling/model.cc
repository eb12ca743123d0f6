#include <algorithm>

#include "graders/harness/world/models.h"
#include "runtime/contains.h"
#include "runtime/describe.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::mapreduce::grader {
namespace {

constexpr NodeId model_coordinator = 1;
const std::vector<NodeId> model_workers = {2, 3};
constexpr std::uint64_t records_of_each_task = 10;

std::vector<Bytes> succeed(const Bytes& bytes) {
  WorkerOutput output;
  decode(bytes, output);
  if (!std::holds_alternative<Execute>(output)) return {};
  return {encode(WorkerInput(Executed{records_of_each_task}))};
}

bool has_begun(const model_checker::Snapshot& at, NodeId worker, Task task) {
  if (!octet::contains(model_workers, worker)) return false;
  return std::ranges::any_of(at.outputs<WorkerOutput>(worker), [&](const WorkerOutput& output) {
    return std::holds_alternative<Execute>(output) && std::get<Execute>(output).task == task;
  });
}

Description wrong_source(const model_checker::Snapshot& at) {
  for (const NodeId worker : model_workers) {
    for (const WorkerOutput& output : at.outputs<WorkerOutput>(worker)) {
      const auto* const what = std::get_if<Execute>(&output);
      if (what == nullptr || what->task.phase != Phase::reduce) continue;
      for (const std::uint32_t map : {0U, 1U}) {
        if (map < what->sources.size() && has_begun(at, what->sources[map], {Phase::map, map}))
          continue;
        return describe(
            "worker {} begins the reduce task, but its sources name no worker that has executed "
            "map task {} (6b.1)",
            worker, map);
      }
    }
  }
  return "";
}

Description wrong_end(const model_checker::Snapshot& at) {
  const auto& outputs = at.outputs<CoordinatorOutput>(model_coordinator);
  if (outputs.empty()) return "";
  if (outputs.size() > 1) return "the coordinator reports the end of the job twice (6b.2)";
  const auto* const done = std::get_if<JobDone>(&outputs.front());
  if (done == nullptr)
    return "the coordinator reports JobFailed, but no task has failed (6b.7, safety)";
  if (done->records == 3 * records_of_each_task) return "";
  return describe(
      "the coordinator reports {} records, but the three tasks have read {} each (6b.2)",
      done->records, records_of_each_task);
}

model_checker::Model two_maps_and_a_reduce() {
  const ClusterConfig config{.coordinator = model_coordinator};
  model_checker::Model model{
      .nodes = {model_coordinator},
      .make =
          [=](NodeId id) {
            return id == model_coordinator ? make_coordinator(config) : make_worker(config);
          },
      .inputs = {{model_coordinator, encode(CoordinatorInput(StartJob{
                                         .splits = {{model_workers[0]}, {model_workers[1]}}}))}},
      .max_crashes = 1,
      .max_duplicates = 1};

  for (const NodeId worker : model_workers) {
    model.nodes.push_back(worker);
    model.applications[worker] = succeed;
  }

  model.invariant("maps first", wrong_source);
  return model.invariant("each task counts once", wrong_end);
}

const grading::NamedModel two_workers(
    "6b", "job",
    "Two workers run two map tasks and a reduce task, each of which finishes when you click "
    "Executed. Delay a task until it gets a backup, or crash a worker, but keep the coordinator "
    "running.",
    two_maps_and_a_reduce);

}  // namespace
}  // namespace octet::mapreduce::grader
