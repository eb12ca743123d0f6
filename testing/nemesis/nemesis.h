#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <source_location>
#include <vector>

#include "runtime/sim/world.h"
#include "testing/random.h"

namespace octet::grading {

enum class FaultKind : std::uint8_t {
  crash,
  crash_in_handler,
  pause,
  partition,  // including partial and one-way partitions
  loss,
  delay,
  duplication,  // including replays of very old messages
  clock_drift,
  clock_jump,
  slow_disk,
};

std::set<FaultKind> all_faults_except(const std::set<FaultKind>& these = {});

/// Connectivity of the nodes outside the healthy quorum during a liveness check. The hardest case
/// is `partly_connected`. If a part uses an easier one, its liveness rule must state that
/// assumption.
enum class Outsiders : std::uint8_t {
  silent,               // none of their messages arrive
  silent_or_send_only,  // either silent, or able to send but not receive
  partly_connected,     // each of their links is either up or down, separately in each direction
};

/// Describes the system under test to the nemesis. All fields are optional.
struct Nemesis {
  using Nodes = std::vector<NodeId>;
  using Operation = std::function<void(NodeId at, Random&)>;

  Nodes nodes = {};  // by default, all that the world has, except for `clients`
  /// The protocol's base timeout, used as the nemesis's unit of time.
  Duration timeout = std::chrono::milliseconds(100);
  int turns = 40;  // a turn injects about one fault, and takes about one timeout

  // The fault model.

  std::set<FaultKind> faults = all_faults_except();
  Nodes clients = {};              // subject to link faults only
  std::vector<Nodes> groups = {};  // link faults often affect a whole group
  std::int64_t max_drift_ppm = 10'000;
  /// Allows a "silence", which pauses every node for minutes or days. This is cheap to simulate
  /// because no handlers run.
  bool has_silences = faults.contains(FaultKind::pause);
  std::function<bool(NodeId)> may_crash = {};  // consulted just before each crash

  /// Each run uses the first operation and a random subset of the rest. `at` is a live member of
  /// `nodes`, often a leader or the target of a fault. Operations can also inject protocol-specific
  /// faults.
  std::vector<Operation> workload = {};

  /// Hashes a live node's phase, such as the role and term. Since a change often triggers a fault,
  /// the hash should not change with every request.
  std::function<std::uint64_t(NodeId)> phase = {};
  std::function<Nodes()> leaders = {};

  // Liveness.

  /// Whether these nodes, some of which might still be down, must make progress without the rest.
  std::function<bool(const Nodes&)> is_quorum = {};
  Outsiders outsiders = Outsiders::silent;
  /// Checks liveness. We call this periodically with a minimal quorum as `healthy`, and at the end
  /// with all nodes. Before each call, we heal those nodes and the clients and wait for delayed
  /// messages to arrive.
  std::function<void(const Nodes& healthy)> expect_progress = {};
};

/// Returns a Nemesis::is_quorum predicate that requires `count` nodes.
std::function<bool(const Nemesis::Nodes&)> at_least(std::size_t count);

/// Runs the world with a workload and random faults, and checks liveness:
///
///     simulate({.runs = 50}, [](sim::World& world) {
///       Locks locks(world);  // adds nodes and invariants
///       run_nemesis(world, {.nodes = {1, 2, 3},
///                           .timeout = 300ms,
///                           .workload = {[&](NodeId at, Random&) { locks.request(at); }},
///                           .is_quorum = at_least(2),
///                           .expect_progress = [&](const auto& at) { locks.expect_grant(at); }});
///     });
///
/// The seed selects a subset of the faults and operations to enable (swarm testing, Groce et al.
/// 2012). All faults are healed when the function returns, unless the run has failed. Call it at
/// most once per run.
void run_nemesis(sim::World& world, Nemesis nemesis,
                 std::source_location site = std::source_location::current());

}  // namespace octet::grading
