#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/harness/world/audit.h"
#include "graders/stage2-clocks-rpc/cases.h"
#include "graders/stage2-clocks-rpc/elections/election_cluster.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"
#include "stage2-clocks-rpc/api/solution.h"

/// Tests that an election ends even if processes crash in the middle of it.
namespace octet::election::grader {
namespace {

using namespace std::chrono_literals;
using grading::simulate;
using grading::simulate_each;
using sim::World;

/// Describes a scenario in which the highest of four processes is down, and a second process
/// crashes during the election to replace it. `initiator` and `victim` are ranks, with 0 the lowest
/// ID.
struct CrashAt {
  std::size_t initiator;
  std::size_t victim;
  std::uint64_t events;  // the victim crashes in its first handler after this many events
  std::size_t effects;
  bool restarts;
};

std::vector<CrashAt> all_crashes() {
  std::vector<CrashAt> all;
  for (const std::size_t initiator : {0U, 1U, 2U}) {
    for (const std::size_t victim : {0U, 1U, 2U}) {
      for (std::uint64_t events = 0; events < 24; ++events) {
        for (const std::size_t effects : {0U, 1U, 2U, 3U}) {
          all.push_back({.initiator = initiator,
                         .victim = victim,
                         .events = events,
                         .effects = effects,
                         .restarts = (events + effects) % 2 == 1});
        }
      }
    }
  }
  return all;
}

/// Checks that the initiator, unless it has crashed, no longer follows `old_leader`.
void expect_new_leader(World& world, const ElectionCluster& cluster, NodeId initiator,
                       NodeId old_leader) {
  if (!world.is_up(initiator) || cluster.leader(initiator) != old_leader) return;
  world.fail("an election ends in time",
             describe("process {} must have a new leader within {} of its Elect, but it still "
                      "follows process {}, which was down the whole time",
                      initiator, codec::duration_text(cluster.election_timeout()), old_leader) +
                 cite("2f.5"));
}

/// Sends an Elect to the first live process whose leader is unknown or down.
void detect_leader_failure(World& world, ElectionCluster& cluster) {
  for (const NodeId id : cluster.up()) {
    const auto leader = cluster.leader(id);
    if (!leader || !world.is_up(*leader)) {
      cluster.elect(id);
      return;
    }
  }
}

void play_crash(World& world, NodeFactory make, const CrashAt& at) {
  ElectionCluster cluster(world, make, /*size=*/4);
  const NodeId old_leader = cluster.highest_up();
  const NodeId victim = cluster.id(at.victim);
  const NodeId initiator = cluster.id(at.initiator);
  world.crash(old_leader);

  // 1. With the leader down, start an election and arm the victim's crash.
  if (at.events == 0) world.crash_after_effects(victim, at.effects);
  cluster.elect(initiator);
  const std::uint64_t begin = world.events();
  world.run_until([&] { return world.events() >= begin + at.events; }, cluster.election_timeout());
  if (at.events > 0) world.crash_after_effects(victim, at.effects);

  // 2. Optionally restart the victim, after which all must follow the highest live process.
  if (at.restarts) {
    world.run_until([&] { return !world.is_up(victim); }, cluster.election_timeout());
    world.crash(victim);  // in case it never ran another handler
    world.run_for(15ms);
    world.restart(victim);
  }
  cluster.run_for_an_election();
  if (at.restarts) {
    cluster.expect_agreement("the restart");
    return;
  }

  expect_new_leader(world, cluster, initiator, old_leader);
  cluster.expect_one_leader();
  world.crash(victim);

  // 3. If the victim stays down, the survivors might have elected it before it crashed. Another
  //    Elect must then replace it.
  detect_leader_failure(world, cluster);
  cluster.run_for_an_election();
  cluster.expect_agreement("the Elect that followed the last crash");
}

/// Holds an election in a cluster of random size while processes crash, most of them permanently.
void crash_during_an_election(World& world, NodeFactory make, Duration max_delay) {
  using enum grading::FaultKind;
  using grading::one_in;
  Random draws(world.seed(), "configuration");
  ElectionCluster cluster(world, make, 3 + draws.below(10), max_delay);
  const auto stop = [&](NodeId id) {
    if (cluster.up().size() > 1) world.crash(id);
  };
  const auto stop_highest_or_any = [&](NodeId at, Random& random) {
    stop(one_in(random, 2) ? cluster.highest_up() : at);
  };

  const NodeId old_leader = cluster.highest_up();
  const std::uint64_t odds = 2 + draws.below(8);

  // 1. Crash the leader and a random subset of the rest, then keep crashing during the election.
  stop(old_leader);
  for (const NodeId id : cluster.up()) {
    if (one_in(draws, odds)) stop(id);
  }
  const NodeId initiator =
      one_in(draws, 2) ? grading::one_of(draws, cluster.up()) : cluster.highest_up();
  cluster.elect(initiator);

  grading::run_nemesis(world, {.nodes = cluster.up(),
                               .timeout = max_delay * (1 + draws.below(cluster.size())),
                               .turns = 1,
                               .faults = one_in(draws, 4) ? std::set{crash, crash_in_handler}
                                                          : std::set<grading::FaultKind>(),
                               .workload = {stop_highest_or_any}});

  cluster.run_for_an_election();
  expect_new_leader(world, cluster, initiator, old_leader);
  cluster.expect_one_leader();

  // 2. Once the crashes stop, another election must choose the highest survivor.
  cluster.expect_only_leader(cluster.highest_up());
  cluster.elect(grading::one_of(draws, cluster.up()));
  cluster.run_for_an_election();
  cluster.expect_agreement("the Elect that followed the last crash");

  // 3. Restart every process, after which the original leader must take over.
  cluster.expect_only_leader(std::nullopt);
  for (const NodeId id : world.ids()) world.restart(id);
  cluster.run_for_an_election();
  cluster.expect_agreement("the restart of all that were down");
}

/// Crashes the initiator, the winner or a bystander at various points within a handler, with and
/// without a restart.
void try_a_crash_at_any_step(NodeFactory make) {
  simulate_each({.network = mixed_network()}, all_crashes(),
                [&](World& world, const CrashAt& at) { play_crash(world, make, at); });
  for (const Duration delay : {Duration(1'900us), Duration(3s)}) {
    const sim::NetworkOptions network{.min_latency = delay / 20, .max_latency = delay - 1us};
    simulate({.options = {.network = network, .max_events = 100'000}, .runs = 110},
             crash_during_an_election, make, delay);
  }
}

GRADED_TEST(Bully, ACrashAtAnyStep, 4,
            "an election ends in time, even if a process crashes at any step of it" +
                cite("2f.5")) {
  try_a_crash_at_any_step(grading::audited<make_bully>);
}

GRADED_TEST(Ring, ACrashAtAnyStep, 4,
            "an election ends in time, even if a process crashes at any step of it" +
                cite("2f.5")) {
  try_a_crash_at_any_step(grading::audited<make_ring>);
}

}  // namespace
}  // namespace octet::election::grader
