#include "stage6-mapreduce/apps/wordcount/timeline.h"

#include <algorithm>

namespace octet::wordcount {

using Status = Attempt::Status;

void Timeline::begin(NodeId worker, const mapreduce::Task& task, double now) {
  latest_[worker] = attempts_.size();
  attempts_.push_back({.worker = worker, .task = task, .begin = now, .end = now});
}

void Timeline::end(NodeId worker, Status status, double now) {
  const auto latest = latest_.find(worker);
  if (latest == latest_.end()) return;

  Attempt& attempt = attempts_[latest->second];
  if (attempt.status != Status::running) return;
  attempt.status = status;
  attempt.end = now;
}

void Timeline::succeed(NodeId worker, double now) {
  end(worker, Status::useful, now);

  const std::size_t latest = latest_.at(worker);
  const auto [result, is_first] = results_.try_emplace(attempts_[latest].task, latest);
  if (is_first) return;

  const bool is_lost = crashes_.contains(attempts_[result->second].worker);
  attempts_[is_lost ? result->second : latest].status = Status::wasted;
  if (is_lost) result->second = latest;
}

void Timeline::crash(NodeId worker, double now) {
  end(worker, Status::wasted, now);
  crashes_[worker] = now;
}

std::size_t Timeline::finished(mapreduce::Phase phase) const {
  return static_cast<std::size_t>(std::ranges::count_if(
      results_, [phase](const auto& result) { return result.first.phase == phase; }));
}

}  // namespace octet::wordcount
