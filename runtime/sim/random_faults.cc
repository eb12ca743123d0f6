#include "runtime/sim/random_faults.h"

#include <algorithm>

#include "runtime/random.h"

namespace octet::sim {
namespace {

Duration between(Random& random, Duration low, Duration high) {
  const auto span = static_cast<std::uint64_t>(std::max<std::int64_t>(1, (high - low).count()));
  return low + Duration(static_cast<std::int64_t>(random.below(span)));
}

std::int64_t plus_or_minus(Random& random, std::int64_t max) {
  return static_cast<std::int64_t>(random.below(2 * static_cast<std::uint64_t>(max) + 1)) - max;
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
  void operator()(faults::ClockDrift& fault) const {
    fault = {node, plus_or_minus(random, 100'000)};
  }
  void operator()(faults::ClockJump& fault) const {
    fault = {node, Duration(plus_or_minus(random, Duration(std::chrono::hours(1)).count()))};
  }
  void operator()(faults::SlowDisk& fault) const {
    fault = {node, between(random, std::chrono::milliseconds(10), std::chrono::seconds(1))};
  }
};

template <class Kind>
Fault draw_fault(std::uint64_t seed, const RandomFaults& options, Kind kind, int which) {
  Fault fault{std::move(kind)};
  Random random(mix(seed, "storm") ^ mix(std::uint64_t{fault.what.index()} << 32 |
                                         static_cast<std::uint64_t>(which)),
                "fault");
  fault.at = between(random, options.begin, options.end);
  fault.until = std::min(options.end, fault.at + between(random, Duration(1), options.longest));
  const NodeId node = options.nodes[random.below(options.nodes.size())];
  DrawFields{random, options.nodes, node}(std::get<Kind>(fault.what));
  return fault;
}

}  // namespace

Plan draw_plan(std::uint64_t seed, const RandomFaults& options) {
  Plan plan;
  if (options.nodes.empty()) return plan;
  const auto draw = [&](const auto& kind, int count) {
    for (int i = 0; i < count; ++i) plan.push_back(draw_fault(seed, options, kind, i));
  };
  draw(faults::Crash(), options.crashes);
  draw(faults::CrashInHandler(), options.handler_crashes);
  draw(faults::Pause(), options.pauses);
  draw(faults::LinkCut(), options.cuts);
  draw(faults::Partition(), options.partitions);
  draw(faults::ClockDrift(), options.drifts);
  draw(faults::ClockJump(), options.jumps);
  draw(faults::SlowDisk(), options.slow_disks);
  std::ranges::stable_sort(plan, {}, &Fault::at);
  return plan;
}

}  // namespace octet::sim
