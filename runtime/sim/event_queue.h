#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "runtime/node.h"

namespace octet::sim {

/// Priority queue of events ordered by time, with ties in insertion order. Updates take O(log n).
template <class Event>
class EventQueue {
 public:
  void add(Duration at, Event&& event) { add(at, ++added_ | low_priority_bit, std::move(event)); }

  /// Adds an event that precedes all non-urgent events scheduled for the same time.
  void add_urgent(Duration at, Event&& event) { add(at, ++added_, std::move(event)); }

  bool empty() const { return heap_.empty(); }
  Duration next() const { return heap_.front().at; }

  Event take() {
    std::pop_heap(heap_.begin(), heap_.end(), later);
    const std::uint32_t slot = heap_.back().slot;
    heap_.pop_back();
    free_.push_back(slot);
    return std::move(events_[slot]);
  }

 private:
  struct Entry {
    Duration at;
    std::uint64_t order;
    std::uint32_t slot;
  };

  static constexpr std::uint64_t low_priority_bit = std::uint64_t{1} << 63;

  void add(Duration at, std::uint64_t order, Event&& event) {
    std::uint32_t slot = 0;
    if (free_.empty()) {
      slot = static_cast<std::uint32_t>(events_.size());
      events_.push_back(std::move(event));
    } else {
      slot = free_.back();
      free_.pop_back();
      events_[slot] = std::move(event);
    }

    heap_.push_back({at, order, slot});
    std::push_heap(heap_.begin(), heap_.end(), later);
  }

  static constexpr auto later = [](const Entry& one, const Entry& other) {
    return one.at != other.at ? one.at > other.at : one.order > other.order;
  };

  std::vector<Entry> heap_;  // refers to events_ by slot to make moves cheap
  std::vector<Event> events_;
  std::vector<std::uint32_t> free_;
  std::uint64_t added_ = 0;
};

}  // namespace octet::sim
