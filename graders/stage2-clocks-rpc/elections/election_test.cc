// Tests for part 2f, leader election using Bully (Garcia-Molina 1982) and Ring (Chang and Roberts
// 1979). Since both provide the same guarantees, most tests run against both. Start here, then see
// election_crash_test.cc for crashes during an election, election_takeover_test.cc for leaders that
// return, and election_cluster.h for the fixture.

#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/audit.h"
#include "graders/harness/world/model_check.h"
#include "graders/stage2-clocks-rpc/cases.h"
#include "graders/stage2-clocks-rpc/elections/election_cluster.h"
#include "graders/stage2-clocks-rpc/elections/model.h"
#include "runtime/describe.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::election::grader {
namespace {

using namespace std::chrono_literals;
using grading::log_step;
using grading::simulate_each;
using sim::World;

struct Initiators {
  std::size_t size;
  std::size_t down;  // how many of the highest processes are down
  std::vector<std::size_t> ranks;
  bool again;  // whether each initiator receives a second Elect mid-election
};

std::vector<Initiators> all_initiators() {
  std::vector<Initiators> all;
  for (const std::size_t size : {1U, 2U, 3U, 5U, 7U}) {
    for (const std::size_t down : {0U, 1U, 2U}) {
      if (down >= size) continue;
      std::vector<std::size_t> everybody;
      for (std::size_t rank = 0; rank < size - down; ++rank) {
        all.push_back({.size = size, .down = down, .ranks = {rank}, .again = false});
        everybody.push_back(rank);
      }
      all.push_back({.size = size, .down = down, .ranks = everybody, .again = false});
      all.push_back({.size = size, .down = down, .ranks = everybody, .again = true});
    }
  }
  return all;
}

void run_election(World& world, ElectionCluster& cluster, const Initiators& initiators) {
  for (std::size_t i = 0; i < initiators.down; ++i) world.crash(cluster.highest_up());
  cluster.expect_only_leader(cluster.highest_up());

  for (const std::size_t rank : initiators.ranks) cluster.elect(cluster.id(rank));
  if (initiators.again) {
    world.run_for(5 * cluster.max_delay() / 2);
    for (const std::size_t rank : initiators.ranks) cluster.elect(cluster.id(rank));
  }
  cluster.run_for_an_election();
}

/// Starts an election from each process in turn and from all simultaneously, with up to two of the
/// highest processes down.
void try_every_initiator(NodeFactory make) {
  for (const sim::NetworkOptions& network : latencies()) {
    simulate_each({.network = network}, all_initiators(),
                  [&](World& world, const Initiators& initiators) {
                    ElectionCluster cluster(world, make, initiators.size);
                    run_election(world, cluster, initiators);
                    cluster.expect_agreement("the Elect");
                  });
  }

  // Repeat with a much larger max_delay to catch hard-coded timeouts.
  const sim::NetworkOptions slow{.min_latency = 990ms, .max_latency = 990ms};
  simulate_each({.network = slow}, all_initiators(),
                [&](World& world, const Initiators& initiators) {
                  log_step("max_delay is 1 s");
                  ElectionCluster cluster(world, make, initiators.size, /*max_delay=*/1s);
                  run_election(world, cluster, initiators);
                  cluster.expect_agreement("the Elect, with a max_delay of 1 s");
                });
}

GRADED_TEST(Bully, TheHighestLeads, 4,
            "no matter which process starts the election, all agree on the highest one that is up" +
                cite("2f.1", "2f.2")) {
  try_every_initiator(grading::audited<make_bully>);
}

GRADED_TEST(Ring, TheHighestLeads, 4,
            "no matter which process starts the election, all agree on the highest one that is up" +
                cite("2f.1", "2f.2")) {
  try_every_initiator(grading::audited<make_ring>);
}

/// Checks that an election uses at most `max_messages(members)` messages and that traffic then
/// stops.
void try_message_count(NodeFactory make, std::uint64_t (*max_messages)(std::uint64_t members)) {
  const auto play = [&](World& world, const Initiators& initiators) {
    ElectionCluster cluster(world, make, initiators.size);
    const std::uint64_t before = cluster.messages();
    run_election(world, cluster, initiators);

    EXPECT_LE(cluster.messages() - before,
              max_messages(initiators.size) * (initiators.again ? 2 : 1))
        << "too many messages for one election (or two, after a second Elect) of "
        << initiators.size << " processes" << cite("2f.6");
    cluster.expect_agreement("the Elect");
    cluster.expect_silence();
  };

  simulate_each({.network = mixed_network()}, all_initiators(), play);
  grading::simulate(
      {.options = {.network = mixed_network(), .max_events = 100'000}, .runs = 200},
      [=](World& world) { elect_with_faults(world, make, /*expects_silence=*/true); });
}

/// 2f.6 allows this many times the number of messages in an algorithm's worst case.
constexpr std::uint64_t worst_case_factor = 3;

GRADED_TEST(Bully, MessagesStop, 1,
            "an election takes at most three times the worst-case number of messages, and then all "
            "traffic stops" +
                cite("2f.6")) {
  try_message_count(grading::audited<make_bully>,
                    [](std::uint64_t members) { return worst_case_factor * members * members; });
}

GRADED_TEST(Ring, MessagesStop, 1,
            "an election takes at most three times the worst-case number of messages, and then all "
            "traffic stops" +
                cite("2f.6")) {
  try_message_count(grading::audited<make_ring>, [](std::uint64_t members) {
    return worst_case_factor * members * (members + 3);
  });
}

GRADED_TEST(Ring, MessagesFollowTheRing, 1,
            "a process sends tokens only to the next process on the ring that is up" +
                cite("2f.7")) {
  const auto play = [](World& world, const Initiators& initiators) {
    ElectionCluster cluster(world, grading::audited<make_ring>, initiators.size);
    for (std::size_t i = 0; i < initiators.down; ++i) world.crash(cluster.highest_up());
    cluster.expect_messages_along_the_ring();
    for (const std::size_t rank : initiators.ranks) cluster.elect(cluster.id(rank));
    cluster.run_for_an_election();
  };
  simulate_each({.network = mixed_network()}, all_initiators(), play);
}

/// Checks liveness by simulation, because the model checker can hit its state limit before a
/// message-heavy design elects a leader.
void expect_leaders(NodeFactory make, const Config& config) {
  grading::simulate({.options = {.network = mixed_network()}}, [&](World& world) {
    for (const NodeId id : config.members) world.add(id, [&] { return make(config); });
    constexpr int delays_per_process = 40;  // the time that 2f.5 allows
    world.run_for(delays_per_process * std::ssize(config.members) * config.max_delay);
    for (const NodeId id : config.members) {
      EXPECT_FALSE(world.outputs<Output>(id).empty())
          << "process " << mention(id) << " must report a leader after all have started"
          << cite("2f.4");
    }
  });
}

/// Explores interleavings of messages, timers and one crash among three processes.
void check_model(NodeFactory make) {
  expect_leaders(make, model_config());
  grading::model_check(three_processes(make), {.max_states = 20'000});
}

GRADED_TEST(Bully, ModelCheck, 1,
            "no process reports a lower leader, in any order of messages, timers and a crash" +
                cite("2f.3")) {
  check_model(make_bully);
}

GRADED_TEST(Ring, ModelCheck, 1,
            "no process reports a lower leader, in any order of messages, timers and a crash" +
                cite("2f.3")) {
  check_model(make_ring);
}

}  // namespace
}  // namespace octet::election::grader
