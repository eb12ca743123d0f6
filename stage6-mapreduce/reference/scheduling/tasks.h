#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "stage6-mapreduce/api/scheduling.h"

namespace octet::mapreduce {

/// The tasks of one phase, by number. Each of them waits, runs or is done.
class Tasks {
 public:
  Tasks() = default;
  /// `locations` has the workers near the input of each task. They are only a preference.
  Tasks(const std::vector<std::set<NodeId>>& locations, Duration worker_timeout);

  bool are_done() const { return waiting_.empty() && running_.empty(); }
  bool is_done(std::uint32_t task) const { return entries_[task].is_done; }
  std::uint64_t records() const;
  /// Where the output of each task is, or was.
  std::vector<NodeId> executed_by() const;

  /// The best task for a free worker: one whose input it has, or any other one that waits, or one
  /// whose attempts are slow.
  std::optional<std::uint32_t> next_for(NodeId worker, Time now) const;

  struct Result {
    NodeId worker;
    Time began{};
    Time ended{};
    std::uint64_t records = 0;
    bool operator==(const Result&) const = default;
  };
  void begin(std::uint32_t task, Time now);
  void finish(std::uint32_t task, const Result& result);
  /// An attempt has ended without a result.
  void retry(std::uint32_t task);

  /// An attempt that began at `began` has not found the output of this task.
  void lose_output(std::uint32_t task, Time began);
  void lose_outputs_at(NodeId worker);

  bool operator==(const Tasks&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(worker_timeout_, entries_, waiting_, local_tasks_, running_, finished_, total_time_);
  }

 private:
  struct Entry {
    std::set<NodeId> locations;
    std::uint32_t attempts = 0;
    Time backup_at{};      // when the latest attempt becomes slow
    bool is_done = false;  // false again when its output is lost
    Result result = {};    // the latest one
    bool operator==(const Entry&) const = default;
  };

  void enqueue(std::uint32_t task);
  void dequeue(std::uint32_t task);
  Duration straggler_timeout(const Entry& entry) const;

  Duration worker_timeout_{};
  std::vector<Entry> entries_;
  std::set<std::uint32_t> waiting_;
  std::map<NodeId, std::set<std::uint32_t>> local_tasks_;  // those that wait, by holder
  std::set<std::pair<Time, std::uint32_t>> running_;  // with backup_at, so the slowest is first
  std::int64_t finished_ = 0;                         // how many attempts had a result
  Duration total_time_{};                             // how long these took together
};

}  // namespace octet::mapreduce
