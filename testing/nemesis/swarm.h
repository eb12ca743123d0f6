#pragma once

#include <vector>

#include "testing/nemesis/nemesis.h"

namespace octet::grading {

/// Event that the nemesis waits for before injecting a fault.
enum class Trigger : std::uint8_t {
  election,
  leader,
  phase_change,
  rare_message,
  round_trip,
  timeouts
};

/// Subset of features enabled in one run. Enabling everything would let some features mask others:
/// for example, a node that crashes constantly never builds a long queue (Groce et al. 2012).
/// Repeating an element in a list makes it more likely.
struct Swarm {
  std::vector<FaultKind> faults;
  std::vector<Trigger> triggers;
  std::vector<Nemesis::Operation> workload;
  std::vector<FaultKind> relapses;  // faults for nodes recovering from a partition or crash
  bool rotates_quorums = false;     // each turn leaves a different minimal quorum connected
  bool hunts_leaders = false;
  bool replays = false;           // replay old messages to a node that fires a trigger
  bool echoes = false;            // precede a rare message with old ones of the same type
  bool nests_partitions = false;  // otherwise a new partition replaces earlier ones
  std::uint64_t load = 0;         // mean operations per timeout
  std::size_t max_faults = 0;     // limit on concurrent faults
  std::uint64_t max_turns = 0;    // limit on the duration of a fault
};

Swarm draw_swarm(const Nemesis& nemesis, Random& random);

/// Runs the nemesis using the given swarm instead of a random one.
void run_nemesis(sim::World& world, const Nemesis& nemesis, const Swarm& swarm);

/// Generates a random fault of this kind, affecting the target or its links.
sim::faults::Any draw_fault(const Nemesis& nemesis, FaultKind kind, NodeId target, Random& random);

/// Generates background noise, meaning occasional message faults on all links and drift on all
/// clocks.
std::vector<sim::faults::Any> draw_noise(const Nemesis& nemesis, Random& random);

/// Cuts random subsets of the target's outgoing and incoming links.
std::vector<sim::faults::Partition> draw_one_way_cuts(NodeId target, const Nemesis::Nodes& peers,
                                                      Random& random);

/// Returns a maximal set of nodes whose loss still leaves a quorum, including `target` if possible.
Nemesis::Nodes draw_minority(const Nemesis& nemesis, NodeId target, Random& random);

}  // namespace octet::grading
