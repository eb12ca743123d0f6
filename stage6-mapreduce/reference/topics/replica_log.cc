#include "replica_log.h"

#include <algorithm>

namespace octet::topics {
namespace {

Offset end_of(const Entry& entry) {
  return entry.batch.offset + entry.batch.count;
}

}  // namespace

Offset ReplicaLog::end() const {
  return entries_.empty() ? start_ : end_of(entries_.back());
}

/// An empty log takes its start from the new batch, because Trim accepts any offset and might have
/// left start_ in the middle of that batch.
void ReplicaLog::append(const Entry& entry) {
  if (entries_.empty()) start_ = entry.batch.offset;
  entries_.push_back(entry);
  producers_.remember(entry.batch);
}

void ReplicaLog::truncate(Offset start, Offset end) {
  if (end < this->end()) {
    while (!entries_.empty() && end_of(entries_.back()) > end) entries_.pop_back();
    // Rebuild the producer state so that a retry of a removed batch isn't treated as a duplicate.
    producers_ = {};
    for (const Entry& entry : entries_) producers_.remember(entry.batch);
  }

  // When we skip records, we forget all producers, whose sequence numbers might have advanced in
  // those records.
  if (start > this->end()) producers_ = {};

  while (!entries_.empty() && end_of(entries_.front()) <= start) entries_.pop_front();
  start_ = entries_.empty() ? std::max(start_, start) : entries_.front().batch.offset;
}

std::vector<Entry> ReplicaLog::read(Offset offset, Offset end, std::size_t max_bytes) const {
  std::vector<Entry> found;
  std::size_t bytes = 0;
  auto entry = std::ranges::upper_bound(entries_, offset, {}, end_of);
  for (; entry != entries_.end() && end_of(*entry) <= end; ++entry) {
    bytes += entry->batch.records.size();
    if (bytes > max_bytes && !found.empty()) break;
    found.push_back(*entry);
  }
  return found;
}

EpochEnds ReplicaLog::epoch_ends() const {
  EpochEnds ends;
  for (auto entry = entries_.begin(); entry != entries_.end();) {
    const Epoch epoch = entry->epoch;
    entry = std::upper_bound(entry, entries_.end(), epoch,
                             [](Epoch one, const Entry& other) { return one < other.epoch; });
    ends[epoch] = end_of(*std::prev(entry));
  }
  return ends;
}

/// Because each epoch has a single leader, two logs that contain the same epoch agree up to the
/// point where either one runs out of that epoch's records.
Offset ReplicaLog::common_end(const EpochEnds& other) const {
  const EpochEnds ends = epoch_ends();
  for (auto theirs = other.rbegin(); theirs != other.rend(); ++theirs) {
    const auto ours = ends.find(theirs->first);
    if (ours != ends.end()) return std::min(ours->second, theirs->second);
  }
  return 0;
}

}  // namespace octet::topics
