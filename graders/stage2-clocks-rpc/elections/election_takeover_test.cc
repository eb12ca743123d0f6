#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/audit.h"
#include "graders/stage2-clocks-rpc/cases.h"
#include "graders/stage2-clocks-rpc/elections/election_cluster.h"
#include "stage2-clocks-rpc/api/solution.h"
#include "testing/filters.h"
#include "testing/random.h"

/// Tests that the highest live process takes over when leaders crash, pause and restart.
namespace octet::election::grader {
namespace {

using namespace std::chrono_literals;
using grading::simulate;
using grading::simulate_each;
using sim::World;

/// On the fast network, this brings a link to 9.8 ms, just under max_delay.
constexpr Duration slow_link_delay = 8'800us;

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
