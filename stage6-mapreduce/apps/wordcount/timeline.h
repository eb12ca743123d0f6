#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "stage6-mapreduce/api/scheduling.h"

namespace octet::wordcount {

/// An attempt to execute a task. Times are in seconds since the start of the job.
struct Attempt {
  enum class Status { running, useful, failed, wasted };

  NodeId worker;
  mapreduce::Task task;
  double begin = 0;
  double end = 0;
  Status status = Status::running;
};

/// Remembers who executed what.
class Timeline {
 public:
  void begin(NodeId worker, const mapreduce::Task& task, double now);

  /// The worker's attempt has a result. A task needs one result, so a second one is wasted. But a
  /// new result replaces one that is lost, because its worker has crashed.
  void succeed(NodeId worker, double now);
  /// Ends the attempt that the worker executes, if there is one.
  void end(NodeId worker, Attempt::Status status, double now);

  void crash(NodeId worker, double now);

  const std::vector<Attempt>& attempts() const { return attempts_; }
  const std::map<NodeId, double>& crashes() const { return crashes_; }
  /// The number of tasks with a result.
  std::size_t finished(mapreduce::Phase phase) const;

 private:
  std::vector<Attempt> attempts_;
  std::map<NodeId, std::size_t> latest_;            // attempt of each worker
  std::map<mapreduce::Task, std::size_t> results_;  // the attempt that each one comes from
  std::map<NodeId, double> crashes_;
};

/// Draws a row for each worker, with a bar for each attempt, as an SVG file.
std::string to_svg(const Timeline& timeline);

}  // namespace octet::wordcount
