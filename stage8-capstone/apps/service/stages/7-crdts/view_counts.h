#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "stage7-crdt-bft/api/solution.h"
#include "stage8-capstone/apps/service/stages/7-crdts/messages.h"

namespace octet::service::app {

/// Counts the views of each section with the student's GCounter.
///
/// Part 7a allows a counter whose state grows with every increment, but a state has to fit into a
/// datagram. Once a counter is full, we therefore continue in a new one, its next *generation*. A
/// section's views are the sum of all generations, each of which converges by itself. A counter
/// with one total per replica never fills up.
class ViewCounts {
 public:
  /// Each replica stops adding to a state of this size. Even if all six frontends have filled the
  /// same generation during a partition, the merged state fits into 64 KiB.
  static constexpr std::size_t full_bytes = 8 << 10;

  using MakeCounter = std::function<std::unique_ptr<crdt::AnyGCounter>()>;

  ViewCounts(std::uint32_t sections, MakeCounter make_counter)
      : make_counter_(std::move(make_counter)), generations_(sections) {}

  void add(std::uint32_t section, std::uint64_t views) {
    CounterId id = newest(section);
    if (counter(id).state().size() >= full_bytes) ++id.generation;
    counter(id).increment(views);
  }

  void merge(CounterId id, const Bytes& state) { counter(id).merge(state); }

  std::uint64_t views(std::uint32_t section) const {
    std::uint64_t sum = 0;
    for (const auto& generation : generations_.at(section)) sum += generation->value();
    return sum;
  }

  /// Returns the states for one round of gossip: the newest generation of each section, and an
  /// older one. The older ones take turns, which keeps the size of a round constant.
  std::vector<CrdtState> next_round() {
    ++round_;

    std::vector<CrdtState> states;
    for (std::uint32_t section = 0; section < generations_.size(); ++section) {
      const CounterId id = newest(section);
      states.push_back({.counter = id, .bytes = counter(id).state()});
      if (id.generation == 0) continue;

      const CounterId older{.section = section, .generation = round_ % id.generation};
      states.push_back({.counter = older, .bytes = counter(older).state()});
    }
    return states;
  }

 private:
  CounterId newest(std::uint32_t section) const {
    const auto count = static_cast<std::uint32_t>(generations_.at(section).size());
    return {.section = section, .generation = count == 0 ? 0 : count - 1};
  }

  /// Creates the counter if necessary, along with any earlier generations.
  crdt::AnyGCounter& counter(CounterId id) {
    auto& generations = generations_.at(id.section);
    while (generations.size() <= id.generation) generations.push_back(make_counter_());
    return *generations[id.generation];
  }

  MakeCounter make_counter_;
  std::vector<std::vector<std::unique_ptr<crdt::AnyGCounter>>> generations_;  // by section
  std::uint32_t round_ = 0;
};

}  // namespace octet::service::app
