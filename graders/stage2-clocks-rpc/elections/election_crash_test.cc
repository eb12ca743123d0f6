
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/harness/world/audit.h"
#include "graders/harness/world/filters.h"
#include "graders/stage2-clocks-rpc/cases.h"
#include "graders/stage2-clocks-rpc/elections/election_cluster.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::election::grader {
namespace {

using namespace std::chrono_literals;
using grading::simulate;
using grading::simulate_each;
using sim::World;

/// On the fast network, this brings a link to 9.8 ms, just under max_delay.
constexpr Duration slow_link_delay = 8'800us;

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

/// Restarts the crashed leader `after` the election of its replacement has begun.
void play_recovery(World& world, NodeFactory make, Duration after) {
  ElectionCluster cluster(world, make, /*size=*/5);
  const NodeId highest = cluster.highest_up();

  world.crash(highest);
  cluster.elect(cluster.id(1));
  world.run_for(after);

  world.restart(highest);
  cluster.run_for_an_election();
  cluster.expect_agreement("the restart of the highest");
}

/// Pausing the highest process violates the timing assumption and lets another become leader, which
/// the next election has to correct.
void play_pause(World& world, NodeFactory make, Duration after, std::size_t initiator) {
  ElectionCluster cluster(world, make, /*size=*/4);
  const NodeId highest = cluster.highest_up();

  cluster.elect(cluster.id(initiator));
  world.run_for(after);
  world.pause(highest);
  cluster.run_for_an_election();

  world.resume(highest);
  cluster.run_for_an_election();

  cluster.elect(cluster.id(initiator));
  cluster.run_for_an_election();
  cluster.expect_agreement("the Elect after a pause of the highest");
}

struct SlowLink {
  std::size_t slow_from;
  std::size_t slow_to;
  Duration after;
};

std::vector<SlowLink> all_slow_links() {
  std::vector<SlowLink> all;
  for (const std::size_t from : {0U, 1U, 2U}) {
    for (const std::size_t to : {0U, 1U, 2U}) {
      if (from == to) continue;
      for (Duration after = 0ms; after < 70ms; after += 1ms) all.push_back({from, to, after});
    }
  }
  return all;
}

/// Slows one link to 9.8 ms, just under max_delay, so that stale messages arrive after newer ones
/// from other processes.
void play_slow_link(World& world, NodeFactory make, const SlowLink& at) {
  ElectionCluster cluster(world, make, /*size=*/3);
  const NodeId highest = cluster.highest_up();

  world.delay(grading::sent_from_to(cluster.id(at.slow_from), cluster.id(at.slow_to)),
              slow_link_delay);
  world.crash(highest);
  cluster.elect(cluster.id(1));
  world.run_for(at.after);

  world.restart(highest);
  cluster.run_for_an_election();
  cluster.expect_agreement("the restart of the highest, over a slow link");
}

/// Returns times throughout an election, and one long after it.
std::vector<Duration> fault_times() {
  std::vector<Duration> fault_times;
  for (Duration at = 0ms; at < 120ms; at += 3ms) fault_times.push_back(at);
  fault_times.push_back(5s);
  return fault_times;
}

/// Crashes the leader, then crashes its replacement around the time of the announcement, and
/// finally restarts both.
void play_two_recoveries(World& world, NodeFactory make) {
  ElectionCluster cluster(world, make, /*size=*/5);

  world.crash(cluster.id(4));
  cluster.elect(cluster.id(2));
  world.run_for(4 * cluster.max_delay());
  world.crash_after_effects(cluster.id(3), /*effects=*/3);
  cluster.run_for_an_election();

  world.crash(cluster.id(3));
  world.restart(cluster.id(3));
  world.restart(cluster.id(4));
  cluster.run_for_an_election();
  cluster.expect_agreement("the restart of the highest");
}

sim::WorldOptions mixed_latencies() {
  return {.network = mixed_network(), .max_events = 100'000};
}

/// The highest process restarts during or after an election.
void try_recoveries(NodeFactory make) {
  simulate_each(mixed_latencies(), fault_times(),
                [&](World& world, Duration at) { play_recovery(world, make, at); });
  // Repeat on a fast network, where a new leader can be announced while a process is still waiting
  // for a crashed process to respond.
  simulate_each({.network = fast_network()}, fault_times(),
                [&](World& world, Duration at) { play_recovery(world, make, at); });
  simulate_each({.network = fast_network()}, all_slow_links(),
                [&](World& world, const SlowLink& at) { play_slow_link(world, make, at); });
  simulate({.options = mixed_latencies()}, play_two_recoveries, make);
}

GRADED_TEST(Bully, RecoveredProcessTakesOver, 1,
            "when the highest process restarts, it leads again without an Elect" + cite("2f.4")) {
  try_recoveries(grading::audited<make_bully>);
}

GRADED_TEST(Ring, RecoveredProcessTakesOver, 1,
            "when the highest process restarts, it leads again without an Elect" + cite("2f.4")) {
  try_recoveries(grading::audited<make_ring>);
}

/// The winner crashes while its announcement is in flight, and an application notices right away.
void crash_the_winner(World& world, NodeFactory make) {
  Random draws(world.seed(), "configuration");
  ElectionCluster cluster(world, make, 2 + draws.below(6));
  const NodeId winner = cluster.highest_up();

  world.crash(winner);
  world.restart(winner);
  world.run_until([&] { return cluster.leader(winner).has_value(); }, cluster.election_timeout());
  world.run_for(1ms * draws.below(5));
  world.crash(winner);
  world.run_for(1ms * draws.below(5));

  cluster.elect(grading::one_of(draws, cluster.up()));
  cluster.run_for_an_election();
  cluster.expect_agreement("the Elect that followed the winner's crash");
}

GRADED_TEST(Bully, TheWinnerCrashes, 1,
            "an Elect replaces a crashed leader whose announcement is still in flight" +
                cite("2f.5")) {
  simulate({.options = mixed_latencies(), .runs = 100}, crash_the_winner,
           grading::audited<make_bully>);
}

GRADED_TEST(Ring, TheWinnerCrashes, 1,
            "an Elect replaces a crashed leader whose token is still in flight" + cite("2f.5")) {
  simulate({.options = mixed_latencies(), .runs = 100}, crash_the_winner,
           grading::audited<make_ring>);
}

/// The highest process restarts while an announcement crosses a slow link, and crashes again when
/// it has told only one of the other two.
GRADED_TEST(Bully, AnInterruptedTakeover, 1,
            "processes agree even if a restarted process crashes while taking over" +
                cite("2f.1")) {
  simulate_each({.network = fast_network()}, fault_times(), [](World& world, Duration after) {
    ElectionCluster cluster(world, grading::audited<make_bully>, /*size=*/3);
    const NodeId highest = cluster.highest_up();

    world.delay(grading::sent_from_to(cluster.id(1), cluster.id(0)), slow_link_delay);
    world.crash(highest);
    cluster.elect(cluster.id(1));
    world.run_for(after);
    world.restart(highest);

    // The halting phase lasts two delays, so we arm the crash just before the announcement.
    world.run_for(2 * cluster.max_delay() - 1us);
    world.crash_after_effects(highest, /*effects=*/2);
    cluster.run_for_an_election();
    cluster.expect_one_leader();
  });
}

/// The middle process misses a query, but restarts in time for a crashed winner's announcement.
GRADED_TEST(Bully, ARestartBeforeAnOldAnnouncement, 1,
            "a crashed winner's announcement does not end the election of a restarted process" +
                cite("2f.1", "2f.4")) {
  simulate({.options = {.network = fast_network()}}, [](World& world) {
    ElectionCluster cluster(world, grading::audited<make_bully>, /*size=*/3);
    const NodeId middle = cluster.id(1);
    const NodeId winner = cluster.id(2);

    // 1. The winner announces itself while the middle process is down, over a link that takes 9 ms.
    world.delay(grading::sent_from_to(winner, middle), 8ms);
    world.crash(middle);
    world.crash(winner);
    world.restart(winner);
    world.run_until([&] { return cluster.leader(winner).has_value(); }, cluster.election_timeout());

    // 2. After 2 ms, the winner crashes and the lowest process queries both, getting no response.
    world.run_for(2ms);
    world.crash(winner);
    cluster.elect(cluster.id(0));

    // 3. After 5 ms, the middle process restarts with the stale announcement still in flight.
    world.run_for(3ms);
    world.restart(middle);
    cluster.run_for_an_election();
    cluster.expect_agreement("the last restart");
  });
}

/// The highest process restarts during an election whose leader token has already skipped it. Its
/// successor learns the new leader and then receives an Elect, sending a candidate that overtakes
/// the new leader token, while the stale token arrives last.
GRADED_TEST(
    Ring, AnOldLeaderTokenArrivesLast, 1,
    "processes agree even if a leader token from before a restart arrives after the new one" +
        cite("2f.1")) {
  simulate_each({.network = fast_network()}, fault_times(), [](World& world, Duration after) {
    ElectionCluster cluster(world, grading::audited<make_ring>, /*size=*/4);
    const NodeId highest = cluster.highest_up();
    const NodeId successor = cluster.id(1);

    world.crash(highest);
    cluster.elect(cluster.id(2));
    world.run_for(after);
    if (after > cluster.election_timeout()) cluster.expect_agreement("the Elect");

    world.restart(highest);
    world.run_until([&] { return cluster.leader(highest).has_value(); },
                    cluster.election_timeout());

    // Delay what the successor sends in the next 1.5 ms. This catches the new leader token, which
    // the successor receives and forwards after 1 ms.
    world.delay(grading::sent_by(successor), 8ms);
    world.run_for(1'500us);
    world.heal();
    cluster.elect(successor);
    cluster.run_for_an_election();
    cluster.expect_agreement("the last Elect");
  });
}

void try_pauses(NodeFactory make) {
  for (const std::size_t initiator : {0U, 2U}) {
    simulate_each(mixed_latencies(), fault_times(),
                  [&](World& world, Duration at) { play_pause(world, make, at, initiator); });
  }
}

GRADED_TEST(Bully, APausedProcessTakesOver, 1,
            "after the highest process was paused, the next election makes it the leader again" +
                cite("2f.1", "2f.2")) {
  try_pauses(grading::audited<make_bully>);
}

GRADED_TEST(Ring, APausedProcessTakesOver, 1,
            "after the highest process was paused, the next election makes it the leader again" +
                cite("2f.1", "2f.2")) {
  try_pauses(grading::audited<make_ring>);
}

GRADED_TEST(Bully, RandomFaults, 1,
            "after random crashes, restarts and elections, all processes follow the highest one" +
                cite("2f.1", "2f.2", "2f.3", "2f.4", "2f.5")) {
  simulate({.options = mixed_latencies(), .runs = 200}, [](World& world) {
    elect_with_faults(world, grading::audited<make_bully>, /*expects_silence=*/false);
  });
}

GRADED_TEST(Ring, RandomFaults, 1,
            "after random crashes, restarts and elections, all processes follow the highest one" +
                cite("2f.1", "2f.2", "2f.3", "2f.4", "2f.5")) {
  simulate({.options = mixed_latencies(), .runs = 200}, [](World& world) {
    elect_with_faults(world, grading::audited<make_ring>, /*expects_silence=*/false);
  });
}

}  // namespace
}  // namespace octet::election::grader
