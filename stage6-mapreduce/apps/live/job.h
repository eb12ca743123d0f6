#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "stage6-mapreduce/api/solution.h"
#include "stage6-mapreduce/apps/live/counts.h"
#include "stage6-mapreduce/apps/live/report.h"

namespace octet::live {

/// Coordinates the workers with your CheckpointCoordinator (part 6f). Its tasks are the partitions,
/// so a checkpoint fits any number of workers.
class Job {
 public:
  explicit Job(std::uint32_t workers);

  Instructions receive(const std::vector<Report>& reports);

  /// This many workers begin anew from the latest complete checkpoint, after a crash or to rescale.
  void restart(std::uint32_t workers);
  std::uint32_t workers() const { return workers_; }

  /// Nothing while a worker has not begun yet.
  std::optional<Barrier> begin_checkpoint();

  /// The newest complete checkpoint.
  std::uint64_t latest() const { return latest_; }

  /// Whether the external system has all results up to this checkpoint.
  bool has_written(std::uint64_t checkpoint) const;

  /// How far the worker of a partition has come.
  const Progress& progress(std::uint32_t partition) const {
    return reports_.at(partition).progress;
  }
  const Counts& counts() const { return counts_; }

 private:
  std::unique_ptr<streams::AnyCheckpointCoordinator> checkpoints_;
  std::uint32_t workers_;
  std::uint64_t latest_ = 0;
  std::uint64_t epoch_ = 1;                  // counts the starts of all workers
  std::map<std::uint32_t, Report> reports_;  // the last one of each partition
  Counts counts_;
};

}  // namespace octet::live
