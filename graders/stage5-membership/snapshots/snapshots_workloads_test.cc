#include <algorithm>

#include "graders/stage4-raft/nemesis_runs.h"
#include "graders/stage4-raft/workload_checks.h"
#include "graders/stage5-membership/snapshots/compaction.h"
#include "runtime/describe.h"

/// Random runs that also draw the size of the state, the snapshot interval and the cluster's age.
namespace octet::raft::grader {
namespace {

Setup draw_setup(Random& random) {
  Setup setup = random_setup(random);
  setup.max_bytes = 9 + grading::log_uniform(random, 63);
  setup.state_bytes = setup.max_bytes * (grading::log_uniform(random, 511) - 1);
  if (grading::one_in(random, 2)) setup.state_bytes += random.below(setup.max_bytes);
  setup.snapshot_interval = grading::log_uniform(random, 31);
  setup.snapshot_delay = random.below(setup.snapshot_interval);
  return setup;
}

/// Checks the size of each message that contains the text with which every state begins.
sim::Observation check_chunk_sizes(World& world, std::size_t max_bytes) {
  return world.observe([&world, max_bytes](const Envelope& sent) {
    const bool is_small = sent.bytes.size() <= max_bytes + snapshot_overhead;
    if (is_small || sent.bytes.find("written by") == Bytes::npos) return;
    world.fail("chunks are small", describe("{} sends {} bytes in one message, but a chunk may "
                                            "take only max_bytes = {}, plus 400 bytes of overhead",
                                            name(sent.from), sent.bytes.size(), max_bytes) +
                                       cite("5c.5"));
  });
}

/// Expects the `healthy` servers to apply a new command. We allow time for three transfers, since
/// the leader can be sending one snapshot, have a newer one, and be about to save a third.
void expect_progress_after_transfers(World& world, SnapshotCluster& cluster,
                                     const std::vector<NodeId>& healthy) {
  const std::size_t before = cluster.committed().size();
  const auto has_advanced = [&](NodeId id) { return cluster.committed_at(id) > before; };
  const std::size_t entries = cluster.view(cluster.wait_for_leader(healthy)).log.size();

  constexpr std::size_t transfers = 3;
  const auto messages = static_cast<int>(transfers * cluster.chunk_count() + entries);
  const Duration deadline = world.now() + 2 * cluster.election_bound() +
                            cluster.heartbeats(heartbeats_per_chunk * messages);

  while (world.now() < deadline && world.failure().empty()) {
    cluster.propose(cluster.wait_for_leader(healthy));
    if (world.run_until([&] { return std::ranges::all_of(healthy, has_advanced); },
                        cluster.election_bound() / 4))
      return;
  }

  grading::fail(describe("a majority ({}) is connected and had time to transfer a snapshot of {} "
                         "chunks, but not all of these servers have applied a new command",
                         names({healthy.begin(), healthy.end()}), cluster.chunk_count()) +
                cite("5c.5", "4a.7"));
}

/// Commits short commands until snapshots cover all earlier ones, and measures the leader's disk.
void expect_a_small_disk(World& world, SnapshotCluster& cluster, const Setup& setup) {
  const NodeId leader = cluster.wait_for_stable_leader();
  const std::size_t max_entries = max_intervals_in_log * setup.snapshot_interval;

  cluster.propose_many(leader, max_entries);
  const std::string last = cluster.propose(leader);

  // If the leader was deposed in the meantime, its disk tells us nothing.
  if (!world.run_until([&] { return cluster.has_executed(leader, last); },
                       cluster.election_bound()))
    return;

  world.run_for(50ms);
  std::size_t bytes = 0;
  for (const Bytes& record : world.durable_records(leader)) bytes += record.size();

  constexpr std::size_t max_snapshots = 3;  // as 5c.1 allows
  const std::size_t snapshot_bytes = max_snapshots * (setup.state_bytes + snapshot_overhead);
  EXPECT_LE(bytes, snapshot_bytes + max_entries * (last.size() + overhead))
      << name(leader) << " keeps too many bytes on its disk, although it gets a snapshot of "
      << setup.state_bytes << " bytes after every " << setup.snapshot_interval << " commands"
      << cite("5c.1");
}

void run_drawn_snapshots(World& world) {
  Random random(world.seed(), "setup");
  grading::DrawnWorkload workload(world.seed(), {.age = 127, .burst = 15, .bytes = 200});
  const Setup setup = draw_setup(random);
  SnapshotCluster cluster(world, setup, randomized(Config(), random));

  check_recovery_throughout(world, cluster, cite("5c.3"));
  const sim::Observation sizes = check_chunk_sizes(world, setup.max_bytes);

  grading::Nemesis nemesis = nemesis_of(world, cluster);
  nemesis.turns = 15;
  nemesis.workload = {
      [&](NodeId at, Random& draws) { propose_drawn(cluster, at, workload, draws); }};
  nemesis.expect_progress = [&](const auto& healthy) {
    cluster.set_snapshot_interval(0);  // as 5c.5 assumes
    expect_progress_after_transfers(world, cluster, healthy);
    cluster.set_snapshot_interval(setup.snapshot_interval);
  };

  run_nemesis(world, nemesis, workload);
  if (world.failure().empty()) expect_a_small_disk(world, cluster, setup);
}

GRADED_TEST(Snapshots, RandomWorkloads, 2,
            "all rules hold during random faults, whatever the size of the state and the length of "
            "the log" +
                cite("5c.1", "5c.2", "5c.3", "5c.4", "5c.5", "5c.6", "5c.7")) {
  simulate({.runs = 100}, run_drawn_snapshots);
  for (const bool crashes : {true, false})
    simulate_random_workloads({.crashes = crashes, .runs = 5});
  expect_compaction();
}

}  // namespace
}  // namespace octet::raft::grader
