#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "runtime/description.h"
#include "stage6-mapreduce/api/topics.h"

namespace octet::topics::grader {

/// The part of a log that clients rely on: records that a consumer has read, or whose producer has
/// an acknowledgement from all in-sync replicas. None of them may change, move or come twice.
class CommittedLog {
 public:
  /// Notes that this leader has the batch in its log. Returns what contradicts that, or an empty
  /// string.
  Description record(NodeId leader, const Batch& batch);

  /// The batches, by their offsets.
  const std::map<Offset, Batch>& batches() const { return batches_; }

 private:
  std::string check_overlap(const Batch& batch) const;
  std::string check_producer(const Batch& batch) const;

  std::map<Offset, Batch> batches_;
  std::map<std::string, Offset> offsets_;  // by content; no two batches of a test have the same
  std::map<std::uint64_t, std::map<std::uint64_t, Offset>> producers_;  // offsets by sequence
};

/// "batch 7" or "sequence 4 of producer 9".
std::string name(const Batch& batch);

}  // namespace octet::topics::grader
