#include "runtime/sim/storm.h"

#include <algorithm>

#include "runtime/random.h"

namespace octet::sim {
namespace {

Duration between(Random& random, Duration low, Duration high) {
  const auto span = static_cast<std::uint64_t>(std::max<std::int64_t>(1, (high - low).count()));
  return low + Duration(static_cast<std::int64_t>(random.below(span)));
}

std::int64_t either_way(Random& random, std::int64_t most) {
  return static_cast<std::int64_t>(random.below(2 * static_cast<std::uint64_t>(most) + 1)) - most;
}

/// Draws the fields of a fault. `node` is one of `nodes`, drawn before.
struct DrawFields {
  Random& random;
  const std::vector<NodeId>& nodes;
  NodeId node;

  void operator()(faults::Crash& fault) const { fault = {node}; }
  void operator()(faults::CrashInHandler& fault) const {
    fault = {node, static_cast<std::int64_t>(random.below(6))};
  }
  void operator()(faults::Pause& fault) const { fault = {node}; }
  void operator()(faults::LinkCut& fault) const {
    fault.from = node;
    if (nodes.size() == 1) return;
    do fault.to = nodes[random.below(nodes.size())];
    while (fault.to == node);
  }
  void operator()(faults::Partition& fault) const {
    for (const NodeId each : nodes) {
      if (random.below(2) == 0) fault.group.push_back(each);
    }
  }
  void operator()(faults::ClockDrift& fault) const { fault = {node, either_way(random, 100'000)}; }
  void operator()(faults::ClockJump& fault) const {
    fault = {node, Duration(either_way(random, Duration(std::chrono::hours(1)).count()))};
  }
  void operator()(faults::SlowDisk& fault) const {
    fault = {node, between(random, std::chrono::milliseconds(10), std::chrono::seconds(1))};
  }
};

template <class Kind>
Fault draw_fault(std::uint64_t seed, const Storm& storm, Kind kind, int which) {
  Fault fault{std::move(kind)};
  Random random(mix(seed, "storm") ^ mix(std::uint64_t{fault.what.index()} << 32 |
                                         static_cast<std::uint64_t>(which)),
                "fault");
  fault.at = between(random, storm.begin, storm.end);
  fault.until = std::min(storm.end, fault.at + between(random, Duration(1), storm.longest));
  const NodeId node = storm.nodes[random.below(storm.nodes.size())];
  DrawFields{random, storm.nodes, node}(std::get<Kind>(fault.what));
  return fault;
}

}  // namespace

Plan draw_plan(std::uint64_t seed, const Storm& storm) {
  Plan plan;
  if (storm.nodes.empty()) return plan;
  const auto draw = [&](const auto& kind, int count) {
    for (int i = 0; i < count; ++i) plan.push_back(draw_fault(seed, storm, kind, i));
  };
  draw(faults::Crash(), storm.crashes);
  draw(faults::CrashInHandler(), storm.torn_handlers);
  draw(faults::Pause(), storm.pauses);
  draw(faults::LinkCut(), storm.cuts);
  draw(faults::Partition(), storm.partitions);
  draw(faults::ClockDrift(), storm.drifts);
  draw(faults::ClockJump(), storm.jumps);
  draw(faults::SlowDisk(), storm.slow_disks);
  std::ranges::stable_sort(plan, {}, &Fault::at);
  return plan;
}

}  // namespace octet::sim
