// Part 4g: leadership transfer (dissertation, §3.10). This file covers successful transfers,
// transfer_abort_test.cc covers failed ones, and transfer_lease_test.cc checks that no lease
// outlives a transfer.

#include "graders/stage4-raft/nemesis_runs.h"
#include "graders/stage4-raft/reads.h"
#include "graders/stage4-raft/transfer/transfers.h"

namespace octet::raft::grader {
namespace {

std::vector<Config> all_configs() {
  std::vector<Config> configs;
  for (const Reads reads : {Reads::log, Reads::index, Reads::lease}) {
    for (const bool pre_vote : {false, true}) {
      configs.push_back(with_reads(reads));
      configs.back().pre_vote = pre_vote;
    }
  }
  return configs;
}

/// Passes leadership from server to server under a load of proposals and reads.
void transfer_in_turn(World& world, std::size_t size, const Config& config) {
  Cluster cluster(world, size, config);
  Proposals proposals(world, cluster);
  Reader reader(world, cluster);
  NodeId leader = cluster.wait_for_committing_leader();
  for (int i = 0; i < 4; ++i) {
    const auto others = cluster.others({leader});
    const NodeId to = others[static_cast<std::size_t>(i) % others.size()];

    proposals.propose(leader, 3);
    proposals.keep_proposing(leader, /*every=*/2ms, world.now() + 400ms);
    if (config.reads != Reads::log) reader.keep_reading(/*every=*/5ms, world.now() + 400ms);

    expect_transfer(world, cluster, leader, to);
    const Term term = cluster.view(to).term;

    transfer(world, leader, to);  // must be ignored, since `leader` has been replaced
    world.run_for(2s);
    for (const NodeId id : cluster.servers()) {
      EXPECT_EQ(number(cluster.view(id).term), number(term))
          << name(id) << " is not in the term in which " << name(to) << " took over 2 s ago"
          << cite("4g.1", "4g.2");
    }
    EXPECT_EQ(cluster.leaders(), std::vector<NodeId>{to})
        << name(to) << " is not the only leader 2 s after it took over" << cite("4g.1");

    cluster.expect_progress();
    leader = to;
  }
  proposals.expect_ended();
}

/// Transfers leadership away and straight back, which must not revive the first transfer.
void transfer_back(World& world, const Config& config) {
  Cluster cluster(world, /*size=*/3, config);
  const NodeId first = cluster.wait_for_committing_leader();
  const NodeId second = cluster.others({first}).front();

  expect_transfer(world, cluster, first, second);
  cluster.wait_until_committed(cluster.propose(second), {second}, cluster.election_bound());
  expect_transfer(world, cluster, second, first);

  const Term term = cluster.view(first).term;
  const std::string command = cluster.propose(first);
  world.run_for(2s);
  EXPECT_TRUE(cluster.is_committed(command) && cluster.view(first).term == term)
      << name(first)
      << " regained leadership, but then failed to commit a proposal or keep its term; its "
         "transfer to "
      << name(second) << " belongs to an earlier term and must have no effect now"
      << cite("4a.7", "4g.1");
}

GRADED_TEST(Transfer, TheTargetLeads, 2,
            "the target becomes leader of the next term within an election timeout, and no "
            "proposal is lost" +
                cite("4g.1")) {
  for (const Config& config : all_configs()) {
    for (const std::size_t size : {2U, 3U, 5U}) {
      simulate({.options = limited}, transfer_in_turn, size, config);
    }
  }
}

GRADED_TEST(Transfer, LeadershipCanReturn, 1,
            "a leader that gets its leadership back does not resume its earlier transfer" +
                cite("4a.7", "4g.1")) {
  for (const Config& config : all_configs()) simulate({.options = limited}, transfer_back, config);
}

/// Transfers to a target that is several messages behind, while clients keep proposing.
void transfer_to_a_lagging_target(World& world, std::size_t size, bool pre_vote) {
  Config config = with_max_bytes(100);
  config.pre_vote = pre_vote;
  Cluster cluster(world, size, config);
  Proposals proposals(world, cluster);
  const NodeId leader = cluster.wait_for_committing_leader();
  const NodeId to = cluster.others({leader}).front();
  const Term term = cluster.view(leader).term;
  const std::size_t leaders = cluster.figure3().leaders().size();

  // 1. The target misses 50 commands.
  world.skew_clock(to, half_speed);  // keep it from timing out
  world.cut_one_way(leader, to);
  proposals.propose(leader, 50);
  world.run_for(150ms);
  world.heal();

  // 2. Transfer under load. A transfer may time out before the target catches up, so we retry.
  proposals.keep_proposing(leader, /*every=*/2ms, world.now() + 6s);
  const auto has_changed = [&] { return cluster.leaders() != std::vector<NodeId>{leader}; };
  for (int i = 0; i < 10 && !has_changed(); ++i) {
    transfer(world, leader, to);
    world.run_until(has_changed, cluster.config().election_timeout);
    if (!has_changed()) world.run_for(300ms);
  }
  cluster.wait_for_leader();
  world.run_for(1s);

  EXPECT_EQ(cluster.leaders(), std::vector<NodeId>{to})
      << name(to)
      << " started out with missing entries, and is not the only leader after a transfer to it"
      << cite("4g.1");
  EXPECT_EQ(number(cluster.view(to).term), number(term) + 1)
      << name(to) << " needed several elections: it was told to start one while it lacked entries"
      << cite("4g.1");
  EXPECT_EQ(cluster.figure3().leaders().size(), leaders + 1)
      << "another server led before " << name(to) << cite("4g.1");

  world.run_for(6s);  // until the last scheduled proposal
  cluster.expect_progress();
  proposals.expect_ended();
}

GRADED_TEST(Transfer, TheTargetCatchesUpFirst, 2,
            "the leader brings the target's log up to date before it tells the target to start an "
            "election" +
                cite("4g.1")) {
  for (const std::size_t size : {3U, 5U}) {
    for (const bool pre_vote : {false, true}) {
      simulate({.options = {.max_events = 500'000}, .runs = 3}, transfer_to_a_lagging_target, size,
               pre_vote);
    }
  }
}

GRADED_TEST(Transfer, RandomFaults, 2,
            "with frequent transfers, every step follows the rules despite faults" +
                cite("4g.1", "4g.2", "4g.3", "4g.4")) {
  grading::expect_marks({"a target starts an election"});
  for (const Config& config : all_configs()) {
    simulate_with_nemesis({.config = config,
                           .transfers = true,
                           .extra = {ExtraRule::transfer},
                           .runs = config.reads == Reads::lease ? 25U : 5U,
                           .drawn_runs = config.reads == Reads::lease ? 8U : 3U});
  }
}

}  // namespace
}  // namespace octet::raft::grader
