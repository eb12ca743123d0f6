#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "runtime/violation.h"
#include "stage6-mapreduce/api/topics.h"

namespace octet::topics::grader {

/// Tracks the records that clients rely on, meaning those read by a consumer or acknowledged with
/// Acks::all, and checks that they never change, move or appear twice.
class CommittedLog {
 public:
  /// Records that `leader` has exposed this batch, and describes any conflict with earlier batches.
  Violation record(NodeId leader, const Batch& batch);

  const std::map<Offset, Batch>& batches() const { return batches_; }

 private:
  Violation check_overlap(const Batch& batch) const;
  Violation check_producer(const Batch& batch) const;

  std::map<Offset, Batch> batches_;
  std::map<std::string, Offset> offsets_;  // by content, which is unique within a test
  std::map<std::uint64_t, std::map<std::uint64_t, Offset>> producers_;  // offsets by sequence
};

/// Returns a batch's name for failure messages, such as "batch 7" or "sequence 4 of producer 9".
std::string name(const Batch& batch);

}  // namespace octet::topics::grader
