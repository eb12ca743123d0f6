#include "testing/nemesis/swarm.h"

#include <algorithm>

#include "testing/node_lists.h"

namespace octet::grading {
namespace {

namespace faults = sim::faults;
using Nodes = Nemesis::Nodes;
using Effect = faults::FaultyLinks::Effect;

/// Randomly drops some features and repeats others, but never drops all.
template <class Feature>
std::vector<Feature> weighted(const std::vector<Feature>& all, Random& random) {
  std::vector<Feature> some;
  for (const Feature& each : all) {
    some.insert(some.end(), one_of<std::size_t>(random, {0, 0, 1, 1, 4}), each);
  }
  return some.empty() ? all : some;
}

Nodes about_half_of(Nodes nodes, Random& random) {
  std::erase_if(nodes, [&](NodeId) { return one_in(random, 2); });
  return nodes;
}

Nodes alone_or_with_group(const Nemesis& nemesis, NodeId id, Random& random) {
  for (const Nodes& group : nemesis.groups) {
    if (std::ranges::contains(group, id) && !one_in(random, 3)) return group;
  }
  return {id};
}

/// Picks the target's incoming or outgoing links, either with all peers or with just one.
std::pair<Nodes, Nodes> draw_links(const Nemesis& nemesis, NodeId target, Random& random) {
  const Nodes near = alone_or_with_group(nemesis, target, random);
  Nodes far = without(joined(nemesis.nodes, nemesis.clients), near);
  if (!far.empty() && one_in(random, 2)) {
    const NodeId peer = one_of(random, far);
    far = without(alone_or_with_group(nemesis, peer, random), near);
  }
  return one_in(random, 2) ? std::pair(near, far) : std::pair(far, near);
}

faults::Partition draw_partition(const Nemesis& nemesis, NodeId target, Random& random) {
  if (one_in(random, 3)) {
    const auto [from, to] = draw_links(nemesis, target, random);
    return {from, to, !one_in(random, 3)};
  }

  Nodes group = draw_minority(nemesis, target, random);
  if (group.empty() || one_in(random, 4)) {
    group = alone_or_with_group(nemesis, target, random);
    if (one_in(random, 2))
      group = joined(group, about_half_of(without(nemesis.nodes, group), random));
  }

  // Sometimes split the nodes exactly in half, which leaves neither side with a majority.
  if (const std::size_t size = nemesis.nodes.size(); size % 2 == 0 && one_in(random, 3)) {
    group = nemesis.nodes;
    shuffle(group, random);
    group.resize(size / 2);
  }

  // Partition only about half of the clients, so that the others can reach both sides.
  const Nodes clients = about_half_of(nemesis.clients, random);
  group = joined(group, about_half_of(clients, random));
  return {group, without(joined(nemesis.nodes, clients), group)};
}

Duration draw_delay(const Nemesis& nemesis, Random& random) {
  return nemesis.timeout * one_of<int>(random, {1, 4, 12, 24, 56}) / 8;
}

Effect effect_of(FaultKind kind) {
  if (kind == FaultKind::loss) return Effect::lose;
  return kind == FaultKind::delay ? Effect::delay : Effect::duplicate;
}

faults::FaultyLinks draw_faulty_links(const Nemesis& nemesis, FaultKind kind, NodeId target,
                                      Random& random) {
  const auto [from, to] = draw_links(nemesis, target, random);
  faults::FaultyLinks fault{from, to, effect_of(kind), draw_delay(nemesis, random)};
  if (kind != FaultKind::loss && one_in(random, 2)) return fault;

  fault.percent = 40;
  fault.is_by_type = one_in(random, 2);
  if (one_in(random, 4)) fault.from = fault.to = joined(nemesis.nodes, nemesis.clients);
  return fault;
}

}  // namespace

Swarm draw_swarm(const Nemesis& nemesis, Random& random) {
  using enum Trigger;
  Swarm swarm;

  std::vector<FaultKind> kinds(nemesis.faults.begin(), nemesis.faults.end());
  if (kinds.size() > 1) std::erase(kinds, FaultKind::clock_drift);  // covered by draw_noise()
  // Favor partitions, since most other faults don't matter until the nodes have diverged.
  if (nemesis.faults.contains(FaultKind::partition))
    kinds.insert(kinds.end(), 3, FaultKind::partition);
  swarm.faults = weighted(kinds, random);

  const Trigger change = nemesis.phase ? phase_change : rare_message;
  swarm.triggers = weighted<Trigger>({change, change, rare_message, round_trip, timeouts}, random);
  swarm.triggers.push_back(timeouts);

  swarm.workload = weighted(nemesis.workload, random);
  if (!nemesis.workload.empty()) swarm.workload.push_back(nemesis.workload.front());
  swarm.load = one_of<std::uint64_t>(random, {1, 1, 2, 4});

  swarm.max_faults = one_of<std::size_t>(random, {1, 2, 3, 5});
  swarm.max_turns = one_of<std::uint64_t>(random, {2, 5, 10});

  for (const FaultKind kind : {FaultKind::pause, FaultKind::delay, FaultKind::duplication}) {
    if (nemesis.faults.contains(kind) && one_in(random, kind == FaultKind::pause ? 2 : 4))
      swarm.relapses.push_back(kind);
  }

  swarm.hunts_leaders = nemesis.leaders && one_in(random, 2);
  if (swarm.hunts_leaders) {
    swarm.triggers.insert(swarm.triggers.end(), 2 * swarm.triggers.size(), leader);
    if (nemesis.faults.contains(FaultKind::partition))
      swarm.faults.insert(swarm.faults.end(), swarm.faults.size(), FaultKind::partition);
  }

  swarm.replays = nemesis.faults.contains(FaultKind::duplication) && one_in(random, 3);
  swarm.nests_partitions = one_in(random, 3);
  swarm.echoes = nemesis.faults.contains(FaultKind::duplication) && one_in(random, 2);
  return swarm;
}

faults::Any draw_fault(const Nemesis& nemesis, FaultKind kind, NodeId target, Random& random) {
  const int sign = one_of<int>(random, {-1, 1});
  switch (kind) {
    case FaultKind::crash:
      return faults::Crash{target};
    case FaultKind::crash_in_handler:
      if (!one_in(random, 3)) return faults::CrashBeforeWrite{target};
      return faults::CrashInHandler{target, one_of<int>(random, {0, 1, 1, 2, 2, 3, 4, 5})};
    case FaultKind::pause:
      return faults::Pause{target};
    case FaultKind::partition:
      return draw_partition(nemesis, target, random);
    case FaultKind::clock_drift:
      return faults::ClockDrift{target, sign * nemesis.max_drift_ppm};
    case FaultKind::clock_jump:
      return faults::ClockJump{target, sign * std::chrono::hours(1)};
    case FaultKind::slow_disk:
      return faults::SlowDisk{target, nemesis.timeout / one_of<int>(random, {1, 4, 16})};
    default:
      return draw_faulty_links(nemesis, kind, target, random);
  }
}

std::vector<faults::Any> draw_noise(const Nemesis& nemesis, Random& random) {
  const Nodes all = joined(nemesis.nodes, nemesis.clients);
  std::vector<faults::Any> noise;

  for (const FaultKind kind : {FaultKind::loss, FaultKind::delay, FaultKind::duplication}) {
    if (!nemesis.faults.contains(kind) || one_in(random, 2)) continue;
    const Duration by = draw_delay(nemesis, random);
    const auto percent = one_of<std::uint32_t>(random, {2, 5, 20});
    noise.emplace_back(faults::FaultyLinks{all, all, effect_of(kind), by, percent});
  }

  // Links that leave a group get much higher fault rates, since these faults don't stop the group
  // from working internally.
  for (const Nodes& group : nemesis.groups) {
    for (const FaultKind kind : {FaultKind::loss, FaultKind::delay, FaultKind::duplication}) {
      if (!nemesis.faults.contains(kind) || one_in(random, 3)) continue;
      const Duration by = draw_delay(nemesis, random);
      const std::uint32_t percent =
          kind == FaultKind::duplication ? 80 : one_of<std::uint32_t>(random, {15, 40});
      noise.emplace_back(
          faults::FaultyLinks{group, without(all, group), effect_of(kind), by, percent});
    }
  }

  if (!nemesis.faults.contains(FaultKind::clock_drift) || one_in(random, 3)) return noise;
  for (const NodeId id : nemesis.nodes)
    noise.push_back(draw_fault(nemesis, FaultKind::clock_drift, id, random));
  return noise;
}

std::vector<faults::Partition> draw_one_way_cuts(NodeId target, const Nodes& peers,
                                                 Random& random) {
  // Half of the time we pick all peers or none. Flipping a coin for each link would rarely produce
  // a node that can't send at all, can't receive at all, or has symmetric cuts.
  const auto draw_peers = [&] {
    if (one_in(random, 2)) return about_half_of(peers, random);
    return one_in(random, 3) ? Nodes() : peers;
  };
  const Nodes unreached = draw_peers();
  const Nodes unheard = one_in(random, 4) ? unreached : draw_peers();

  std::vector<faults::Partition> cuts;
  if (!unreached.empty()) cuts.push_back({{target}, unreached, /*is_one_way=*/true});
  if (!unheard.empty()) cuts.push_back({unheard, Nodes{target}, /*is_one_way=*/true});
  return cuts;
}

Nodes draw_minority(const Nemesis& nemesis, NodeId target, Random& random) {
  if (!nemesis.is_quorum) return {};

  Nodes others = without(nemesis.nodes, {target});
  shuffle(others, random);
  Nodes minority;
  for (const NodeId id : joined({target}, others)) {
    minority.push_back(id);
    if (!nemesis.is_quorum(without(nemesis.nodes, minority))) minority.pop_back();
  }
  return minority;
}

}  // namespace octet::grading
