#include "offset_tracker.h"

namespace octet::topics {

void OffsetTracker::received(Offset offset, const std::string& key) {
  end_ = offset + 1;
  unprocessed_.emplace(offset, key);
  std::deque<Offset>& queue = queues_[key];
  queue.push_back(offset);
  if (queue.size() == 1) ready_.push_back(offset);
}

std::optional<Offset> OffsetTracker::next() {
  if (ready_.empty()) return std::nullopt;
  const Offset offset = ready_.front();
  ready_.pop_front();
  return offset;
}

void OffsetTracker::processed(Offset offset) {
  const auto queue = queues_.find(unprocessed_.extract(offset).mapped());
  queue->second.pop_front();
  if (queue->second.empty()) {
    queues_.erase(queue);
  } else {
    ready_.push_back(queue->second.front());
  }
}

Offset OffsetTracker::position() const {
  return unprocessed_.empty() ? end_ : unprocessed_.begin()->first;
}

}  // namespace octet::topics
