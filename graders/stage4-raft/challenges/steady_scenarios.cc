#include "graders/stage4-raft/challenges/log_scenarios.h"
#include "graders/stage4-raft/store/kv_cluster.h"
#include "runtime/check.h"

namespace octet::raft::grader {
namespace {

void commit_without_faults(World& world, CheckedLogCluster& cluster) {
  const NodeId leader = cluster.wait_for_committing_leader();
  const std::size_t terms = cluster.terms();
  const std::size_t before = cluster.committed().size();

  // Binary, repeated and very long commands, followed by five small bursts.
  const std::string bytes("\0\xff \n", 4);
  for (const std::string& command : {bytes, bytes, std::string(70'000, 'l')}) {
    for (const NodeId id : cluster.servers()) cluster.propose(id, command);  // followers reject it
  }
  constexpr std::size_t bursts = 5;
  constexpr std::size_t burst_size = 4;
  for (std::size_t i = 0; i < bursts; ++i) {
    cluster.propose_many(leader, burst_size);
    world.run_for(3ms);
  }

  cluster.wait_until_committed(cluster.propose(leader), cluster.servers(), cluster.heartbeats(10));
  world.run_for(10 * cluster.election_timeout());
  EXPECT_EQ(cluster.terms(), terms)
      << "the leader was replaced, although nothing failed" << cite("L4");

  // The three unusual commands, the bursts, and the command that we waited for.
  constexpr std::size_t proposed_at_leader = 3 + bursts * burst_size + 1;
  for (const NodeId id : cluster.servers()) {
    EXPECT_EQ(cluster.committed_at(id) - before, proposed_at_leader)
        << name(id) << " must report each of 24 commands once, because nothing failed"
        << cite("L4");
  }
}

/// Proposes a burst of 300 commands, to exceed a typical limit on commands in flight.
void take_a_burst(CheckedLogCluster& cluster) {
  const NodeId leader = cluster.wait_for_committing_leader();
  cluster.propose_many(leader, 299);
  cluster.wait_until_committed(cluster.propose(leader), cluster.servers(),
                               cluster.election_bound());
}

constexpr Duration one_way = 10ms;

// The limits of L5, for three servers.
constexpr std::size_t max_messages_per_command = 20;
constexpr std::size_t max_messages_per_interval = 20;
constexpr std::size_t max_copies_of_a_command = 15;
constexpr std::size_t max_timers_per_interval = 10;

void measure_cost(World& world, CheckedLogCluster& cluster) {
  constexpr std::size_t commands = 40;
  constexpr std::size_t bytes = 2'000;
  constexpr Duration every = 73ms;                // out of step with the heartbeats
  constexpr Duration commit_limit = 3 * one_way;  // one and a half round trips (L5)

  const NodeId leader = cluster.wait_for_committing_leader();
  const auto traffic = measure(world, cluster.servers());
  std::size_t fast = 0;
  for (std::size_t i = 0; i < commands; ++i) {
    const std::string command = cluster.propose(leader, bytes);
    world.run_for(commit_limit);
    if (cluster.has_executed(leader, command)) ++fast;
    world.run_for(every - commit_limit);
  }

  EXPECT_GE(2 * fast, commands) << "the leader committed only " << fast << " of " << commands
                                << " commands within one and a half round trips" << cite("L5");

  const auto heartbeats = static_cast<std::size_t>(commands * every / cluster.heartbeats(1)) + 1;
  const std::size_t messages =
      max_messages_per_command * commands + max_messages_per_interval * heartbeats;
  EXPECT_LE(traffic->messages, messages)
      << "too many messages for " << commands << " commands" << cite("L5");
  EXPECT_LE(traffic->bytes, max_copies_of_a_command * commands * bytes + overhead * messages)
      << "too many bytes for " << commands << " commands of " << bytes << " bytes" << cite("L5");
}

void measure_idle_cost(World& world, CheckedLogCluster& cluster) {
  const NodeId leader = cluster.wait_for_committing_leader();
  world.run_for(cluster.heartbeats(2));

  const auto traffic = measure(world, cluster.servers());
  const auto received = measure(world, {leader});
  const std::uint64_t handled = world.handled(leader);
  world.run_for(cluster.heartbeats(18));

  constexpr std::size_t intervals = 20;  // we allow for a partial interval at either end
  EXPECT_LE(traffic->messages, max_messages_per_interval * intervals)
      << "idle servers send too many messages" << cite("L5");
  EXPECT_LE(world.handled(leader) - handled,
            received->messages + max_timers_per_interval * intervals)
      << "more than ten timers per heartbeat_interval fire on " << name(leader) << cite("L5");
}

}  // namespace

void expect_all_to_report_the_same(MakeLog make) {
  for (const std::size_t size : {1U, 2U, 3U, 4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      commit_without_faults(world, *make(world, size, /*config=*/{}));
    });
  }

  simulate({.options = limited},
           [=](World& world) { take_a_burst(*make(world, /*size=*/3, /*config=*/{})); });
  const consensus::Config slow{.servers = {}, .election_timeout = 6s, .heartbeat_interval = 2s};
  simulate({.options = limited},
           [=](World& world) { measure_idle_cost(world, *make(world, /*size=*/3, slow)); });
}

void expect_commands_to_be_cheap(MakeLog make) {
  sim::WorldOptions constant_latency = limited;
  constant_latency.network = {.min_latency = one_way, .max_latency = one_way};
  simulate({.options = constant_latency},
           [=](World& world) { measure_cost(world, *make(world, /*size=*/3, /*config=*/{})); });
}

void expect_the_store_to_work(MakeLog make, consensus::Algorithm algorithm) {
  // Test the protocol on its own first. Otherwise a store that ignores `algorithm` and always uses
  // Raft would pass.
  simulate({.options = limited},
           [=](World& world) { make(world, /*size=*/3, /*config=*/{})->expect_progress(); });

  const kv::grader::ScopedAlgorithm stores(algorithm);
  for (const grading::GradedTest& test : grading::graded_tests()) {
    if (test.suite != "Store" && test.suite != "Once" && test.suite != "Outcomes") continue;
    grading::log_step(fmt::format("the scenarios of {}.{} begin", test.suite, test.name));
    OCTET_CHECK(test.body != nullptr, "the tests in store/ must be linked into this program");
    test.body();
  }
}

}  // namespace octet::raft::grader
