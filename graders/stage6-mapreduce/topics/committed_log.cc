#include "graders/stage6-mapreduce/topics/committed_log.h"

#include <fmt/format.h>

#include <iterator>

#include "graders/harness/text.h"
#include "runtime/describe.h"
#include "runtime/text/untrusted_text.h"

namespace octet::topics::grader {

std::string name(const Batch& batch) {
  constexpr std::size_t max_length = 40;
  return grading::shortened(printable(batch.records.substr(0, batch.records.find('|'))),
                            max_length);
}

Violation CommittedLog::record(NodeId leader, const Batch& batch) {
  const auto known = batches_.find(batch.offset);
  if (known != batches_.end() && known->second == batch) return "";
  Violation problem = check_overlap(batch);
  if (problem.empty()) problem = check_producer(batch);
  if (!problem.empty()) {
    return describe("leader {} has {} at offset {}, but ", leader, name(batch), batch.offset) +
           problem;
  }

  batches_.emplace(batch.offset, batch);
  offsets_.emplace(batch.records, batch.offset);
  if (batch.producer != 0) producers_[batch.producer].emplace(batch.sequence, batch.offset);
  return "";
}

Violation CommittedLog::check_overlap(const Batch& batch) const {
  const auto found = offsets_.find(batch.records);
  if (found != offsets_.end()) {
    return fmt::format("it was at offset {} before", found->second) + cite("6d.2");
  }

  const auto next = batches_.lower_bound(batch.offset);
  const bool overlaps_next = next != batches_.end() && next->first < batch.offset + batch.count;
  const auto before = next == batches_.begin() ? batches_.end() : std::prev(next);
  const bool overlaps_previous =
      before != batches_.end() && before->first + before->second.count > batch.offset;
  if (!overlaps_next && !overlaps_previous) return "";
  return fmt::format("{} was there before, and was committed",
                     name((overlaps_next ? next : before)->second)) +
         cite("6d.2");
}

Violation CommittedLog::check_producer(const Batch& batch) const {
  const auto producer = producers_.find(batch.producer);
  if (producer == producers_.end()) return "";
  for (const auto& [sequence, offset] : producer->second) {
    if ((sequence < batch.sequence) == (offset < batch.offset)) continue;
    return fmt::format("{} is at offset {}", name(batches_.at(offset)), offset) + cite("6d.8");
  }
  return "";
}

}  // namespace octet::topics::grader
