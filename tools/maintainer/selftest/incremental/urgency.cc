#include "tools/maintainer/selftest/incremental/urgency.h"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>

namespace octet::selftest {
namespace {

constexpr double seconds_per_object = 3;

/// What a task is worth, and what it would cost if it ran next.
struct Candidate {
  StaleTask* task = nullptr;
  bool is_quick = false;
  double relevance = 0;
  double cost = 0;
  std::set<std::string> objects = {};  // those that it needs and that are missing now
};

/// Affected tasks come first, then quick ones, then the most relevance per second, then the
/// cheapest.
auto priority_of(const Candidate* candidate) {
  return std::tuple(candidate->relevance > 0, candidate->is_quick,
                    candidate->relevance / candidate->cost, -candidate->cost);
}

/// Returns a weight for each recently changed file. The weight decays with every commit since the
/// file last changed.
std::map<std::string, double> recent_changes(const lab::Project& project) {
  std::map<std::string, double> weights;
  // Uncommitted changes weigh 1. In the log, a line with just "/" begins each commit.
  double weight = 1;
  lab::run_lines({"env", "-C", project.root(), "sh", "-c",
                  "git diff --name-only HEAD; git log -30 --name-only --format=tformat:/"},
                 [&](std::string_view line) {
                   if (line == "/") weight *= 0.8;
                   if (!line.empty()) weights.emplace(line, weight);
                 });
  return weights;
}

/// Divides the weight of each changed file among the tasks that read it, so that an edit to one
/// reference isn't drowned out by an edit to the simulator.
void add_relevance(std::vector<Candidate>& candidates,
                   const std::map<std::string, double>& changes) {
  std::unordered_map<const InputGraph::Input*, int> readers;
  for (const Candidate& candidate : candidates) {
    for (const auto* input : candidate.task->inputs) ++readers[input];
  }

  for (Candidate& candidate : candidates) {
    for (const auto* input : candidate.task->inputs) {
      if (!changes.contains(input->file)) continue;
      candidate.relevance += changes.at(input->file) / readers[input];
    }
  }
}

/// Includes the targets that the task only reads, since it probably builds them by itself. A target
/// that the graph doesn't know yet counts as one object.
std::set<std::string> missing_objects(const StaleTask& task, InputGraph& graph) {
  std::set<std::string> objects;
  std::vector<std::string> targets = task.reads;
  for (const std::string& target : task.builds) {
    if (graph.has_target(target)) {
      targets.push_back(target);
    } else {
      objects.insert(target);
    }
  }

  for (const auto* input : graph.closure(targets)) {
    if (!input->missing_object.empty()) objects.insert(input->missing_object);
  }
  return objects;
}

}  // namespace

std::vector<StaleTask> by_urgency(const lab::Project& project, InputGraph& graph,
                                  std::vector<StaleTask> tasks) {
  std::vector<Candidate> candidates;
  for (StaleTask& task : tasks) {
    candidates.push_back({.task = &task,
                          .is_quick = task.labels.contains("quick"),
                          .cost = task.cost,
                          .objects = missing_objects(task, graph)});
  }
  add_relevance(candidates, recent_changes(project));

  std::vector<Candidate*> remaining;
  std::map<std::string, std::vector<Candidate*>> waiting;  // for each object
  for (Candidate& candidate : candidates) {
    remaining.push_back(&candidate);
    candidate.cost += seconds_per_object * static_cast<double>(candidate.objects.size());
    for (const std::string& object : candidate.objects) waiting[object].push_back(&candidate);
  }

  // We choose greedily, because each task makes those that share its objects cheaper.
  std::vector<StaleTask> ordered;
  while (!remaining.empty()) {
    Candidate* const best = std::ranges::max(remaining, {}, priority_of);
    std::erase(remaining, best);
    best->task->cost = best->cost;
    ordered.push_back(std::move(*best->task));

    for (const std::string& object : best->objects) {
      for (Candidate* other : waiting[object]) other->cost -= seconds_per_object;
      waiting.erase(object);
    }
  }
  return ordered;
}

}  // namespace octet::selftest
