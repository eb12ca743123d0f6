#pragma once

#include <cstdint>
#include <variant>

#include "stage6-mapreduce/api/scheduling.h"

/// The messages of the coordinator and of workers. You may change all of them: no grader reads a
/// message.
namespace octet::mapreduce {

/// A worker has nothing to do.
struct RequestTask {};

/// Tells a worker what to execute.
struct AssignTask {
  std::uint64_t attempt = 0;  // why does an attempt need a number?
  Execute what;
};

/// A worker has executed a task.
struct TaskDone {
  std::uint64_t attempt = 0;
  std::uint64_t records = 0;
};

/// Add how an attempt ends otherwise (6b.5, 6b.7).
using Message = std::variant<RequestTask, AssignTask, TaskDone>;

}  // namespace octet::mapreduce
