#pragma once

#include <chrono>
#include <compare>
#include <cstdint>
#include <set>
#include <variant>
#include <vector>

#include "runtime/node.h"
#include "runtime/operators.h"

/// Part 6b: a coordinator and workers that execute the tasks of one MapReduce job (Dean and
/// Ghemawat 2004). The numbers in parentheses refer to the rules of lesson 6b. You choose the
/// contents of the messages.
///
/// A worker does no computation itself. It asks its environment to execute a task and is told the
/// outcome. In the simulator, the environment just waits. In a real process, a thread calls the
/// functions of part 6a.
namespace octet::mapreduce {

using operators::operator==, operators::operator<<;

struct ClusterConfig {
  NodeId coordinator;
  /// A worker that is silent for this time has probably crashed.
  Duration worker_timeout = std::chrono::seconds(1);
  /// The job fails when the user's function has failed this many times in one task (6b.7).
  std::uint32_t max_failures = 4;
  bool operator==(const ClusterConfig&) const = default;
};

enum class Phase : std::uint8_t { map, reduce };

struct Task {
  Phase phase = Phase::map;
  std::uint32_t number = 0;  // from 0, in each phase
  auto operator<=>(const Task&) const = default;
};

// The coordinator.

/// Sent once by the application to start the job.
struct StartJob {
  /// For each map task, the workers that store the input locally (6b.4), although they might be
  /// down or never appear, and a set can be empty. Without map tasks, reduce tasks start at once.
  std::vector<std::set<NodeId>> splits;
  std::uint32_t reduce_tasks = 1;  // at least 1
  bool operator==(const StartJob&) const = default;
};
using CoordinatorInput = std::variant<StartJob>;

/// Reports that all reduce tasks have completed successfully.
struct JobDone {
  std::uint64_t records = 0;  // the sum over all tasks, counting each task once (6b.2)
};
/// Reports that the user's function has failed `max_failures` times in this task.
struct JobFailed {
  Task task;
};
using CoordinatorOutput = std::variant<JobDone, JobFailed>;

// Workers.

/// Asks the environment to execute a task. The response is Executed, Unreachable or Failed, and the
/// worker must not request another task before it arrives.
struct Execute {
  Task task;
  /// For a reduce task, the worker that stores each map task's output, indexed by task number.
  std::vector<NodeId> sources = {};
  bool operator==(const Execute&) const = default;
};
/// The job is over, so this worker's process may exit (6b.8). If a task is still running, the
/// worker might still receive its outcome.
struct Released {};
using WorkerOutput = std::variant<Execute, Released>;

/// The output of a map task is now on this worker's disk. The output of a reduce task is complete
/// and in its final location. If several workers execute the same reduce task, one output remains.
struct Executed {
  std::uint64_t records = 0;  // number of records read, which is the same in every attempt
  bool operator==(const Executed&) const = default;
};
/// The attempt failed because the outputs of these map tasks couldn't be fetched from `sources`.
struct Unreachable {
  std::vector<std::uint32_t> map_tasks;
  bool operator==(const Unreachable&) const = default;
};
/// The attempt failed because of an error in the user's function.
struct Failed {
  bool operator==(const Failed&) const = default;
};
using WorkerInput = std::variant<Executed, Unreachable, Failed>;

/// The graders do not inspect the state of these nodes.
struct CoordinatorView {};
struct WorkerView {};

}  // namespace octet::mapreduce
