#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "producers.h"
#include "stage6-mapreduce/api/topics.h"

namespace octet::topics {

/// A batch in the log, with the epoch of the leader that appended it.
struct Entry {
  Epoch epoch = 0;
  Batch batch;
  bool operator==(const Entry&) const = default;
};

/// For each epoch with records in a log, the offset after the last of them.
using EpochEnds = std::map<Epoch, Offset>;

/// The log of one replica: its records from start() up to, but not including, end().
class ReplicaLog {
 public:
  Offset start() const { return start_; }
  Offset end() const;

  /// Appends a batch. Requires that it begins at end(), or that the log is empty.
  void append(const Entry& entry);

  /// Keeps only the records from `start` to `end`. If there are none, the log begins at `start`.
  void truncate(Offset start, Offset end);

  /// The batches from the one with this offset up to `end`: at most `max_bytes`, but at least one.
  std::vector<Entry> read(Offset offset, Offset end, std::size_t max_bytes) const;

  EpochEnds epoch_ends() const;
  /// Up to where this log and another one are equal. 0 if they have no epoch in common.
  Offset common_end(const EpochEnds& other) const;

  const Producers& producers() const { return producers_; }

  bool operator==(const ReplicaLog&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(start_, entries_, producers_);
  }

 private:
  Offset start_ = 0;
  std::deque<Entry> entries_;
  Producers producers_;
};

}  // namespace octet::topics
