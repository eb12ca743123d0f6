#include "producers.h"

#include <algorithm>

namespace octet::topics {

void Producers::remember(const Batch& batch) {
  constexpr std::size_t max_in_flight = 5;  // batches per producer (6d.8)
  if (batch.producer == 0) return;

  std::deque<BatchMetadata>& sent = latest_[batch.producer];
  sent.push_back({batch.sequence, batch.sequence + batch.count, batch.offset});
  if (sent.size() > max_in_flight) sent.pop_front();
}

std::optional<Offset> Producers::offset_of(const Batch& batch) const {
  const auto sent = latest_.find(batch.producer);
  if (sent == latest_.end()) return std::nullopt;
  const auto found = std::ranges::find(sent->second, batch.sequence, &BatchMetadata::sequence);
  if (found == sent->second.end()) return std::nullopt;
  return found->offset;
}

bool Producers::is_next(const Batch& batch, bool deleted) const {
  if (batch.producer == 0) return true;
  const auto sent = latest_.find(batch.producer);
  if (sent == latest_.end()) return deleted || batch.sequence == 0;
  return batch.sequence == sent->second.back().end;
}

}  // namespace octet::topics
