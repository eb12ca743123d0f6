#include <algorithm>
#include <string>
#include <variant>
#include <vector>

#include "graders/stage4-raft/basic_rules.h"
#include "graders/stage4-raft/watched_node.h"
#include "runtime/text/count_of.h"

namespace octet::raft::grader {
namespace {

/// Checks that a re-elected leader doesn't count acknowledgments from its earlier term.
void lead_twice(World& world, Duration replies_late_by) {
  Cluster cluster(world, /*size=*/5);
  const NodeId one = cluster.wait_for_committing_leader();
  const auto others = cluster.others({one});
  const NodeId two = others[0];
  const std::vector<NodeId> voters = {others[1], others[2]};
  const NodeId five = others[3];

  // 1. `one` replicates ten entries to `two` alone, whose replies we optionally delay.
  cluster.connect({{one, two}});
  bool is_late = true;
  world.delay([&](const Envelope& sent) { return is_late && sent.from == two; }, replies_late_by);
  const Index before = cluster.end_of_log(one);
  cluster.propose_many(one, 9);
  const std::string last = cluster.propose(one);
  const Duration acknowledged = world.now() + replies_late_by + 1s;
  const auto has_it = [&] { return cluster.end_of_log(two) >= before + 10; };
  const bool has_arrived = world.run_until(has_it, cluster.heartbeats(10));
  // With delayed replies, we accept missing entries, because a leader is allowed to wait for the
  // first reply before sending more.
  EXPECT_TRUE(has_arrived || replies_late_by > 0s)
      << name(two) << " is still missing entries after ten heartbeats, although it is connected to "
      << name(one) << about_field(two, "log") << cite("4b.6");

  world.run_for(50ms);
  is_late = false;

  // 2. `five` takes over and overwrites those entries in both logs.
  cluster.elect(five, voters);
  cluster.connect_all();
  cluster.expect_agreement();

  EXPECT_FALSE(cluster.has_in_log(one, last))
      << about_field(one, "log") << name(one) << " still has " << quote(last)
      << ", which the new leader did not have and should have overwritten" << cite("4b.2");

  // 3. `one` is re-elected and reuses the indexes, but reaches just one follower. The old
  //    acknowledgments from `two` must not complete a majority.
  cluster.elect(one, voters);
  cluster.connect({{one, voters.front()}});
  world.heal_one_way(two, one);
  cluster.propose_many(one, 9);
  const std::string here = cluster.propose(one);
  world.run_for(std::max<Duration>(acknowledged - world.now(), 500ms));
  EXPECT_FALSE(cluster.is_committed(here))
      << about_field(one, "commit_index") << quote(here) << " is committed, although " << name(one)
      << " could send it to only one of its four followers" << cite("4b.5");

  cluster.connect_all();
  cluster.expect_agreement();
}

/// Catches up a follower that is missing `count` commands of `size` bytes. We fail as soon as an
/// oversized message arrives, so that it will be the last event in the counterexample.
void catch_up_in_small_messages(World& world, std::size_t max_bytes, std::size_t size, int count) {
  const std::size_t commands = std::max<std::size_t>(max_bytes / size, 1);
  const std::size_t limit = commands * (size + overhead) + overhead;

  const auto check_size = [&](const AnyStep& step) {
    if (step.cause != AnyStep::Cause::message || step.bytes.size() <= limit) return;
    const Violation violation =
        describe(
            "{} sent {} a message of {} bytes, but max_bytes = {} leaves room for only "
            "{} of {} bytes, or {} bytes with overhead",
            name(step.from), name(step.id), step.bytes.size(), max_bytes,
            count_of(commands, "command"), size, limit) +
        cite("4b.7");
    world.fail("messages are small", violation + witnessed_by({world.latest_step()}));
  };

  Cluster cluster(world, /*size=*/3, with_max_bytes(max_bytes), /*spares=*/0,
                  [&](const Config& config) {
                    return std::make_unique<WatchedNode<View>>(
                        grading::audited<make_server, View>(config), check_size);
                  });

  const NodeId leader = cluster.wait_for_stable_leader();
  const NodeId away = cluster.others({leader}).back();
  cluster.connect({cluster.others({away})});

  const auto traffic = measure(world, cluster.servers());

  // A two-digit suffix makes each command unique and exactly `size` bytes long.
  for (int i = 0; i < count; ++i) {
    cluster.propose(leader, std::string(size - 2, 'x') + std::to_string(10 + i));
  }
  world.run_for(cluster.heartbeats(50));

  cluster.connect_all();
  cluster.expect_agreement();
  EXPECT_GE(traffic->bytes, 2 * size * static_cast<std::size_t>(count))
      << about_messages(traffic->scope)
      << "the servers sent too few bytes to have copied every command to both followers"
      << cite("4b.6");
}

}  // namespace

void expect_old_replies_not_to_count() {
  for (const Duration replies_late_by : {0s, 30s}) {
    simulate({.options = limited, .runs = 2},
             steered([&](World& world) { lead_twice(world, replies_late_by); }));
  }
}

void expect_duplicates_to_cause_nothing() {
  const sim::WorldOptions twice = {.network = {.max_latency = 120ms, .duplication = 100_percent},
                                   .max_events = 50'000};
  simulate({.options = twice, .runs = 5}, [&](World& world) {
    Cluster cluster(world, /*size=*/3);

    for (int i = 0; i < 5; ++i) {
      cluster.propose_many(cluster.wait_for_leader(), 5);
      world.run_for(cluster.heartbeats(3));
    }

    cluster.expect_agreement();
    // Slow messages can cause an election, in which a leader may lose two rounds of proposals.
    constexpr std::size_t min_committed = 15;
    EXPECT_GE(cluster.committed().size(), min_committed)
        << cluster.about_replication({})
        << "too few of 25 commands are committed, although no message was lost" << cite("4b.6");
  });
}

void expect_messages_of_max_bytes() {
  // A tenth of max_bytes, which varies with the seed.
  const std::size_t tenth = 100 + Random(grading::seed(), "max_bytes").below(50);
  const auto catch_up = [&](std::size_t command_bytes, int count) {
    simulate({.options = limited}, catch_up_in_small_messages, 10 * tenth, command_bytes, count);
  };

  catch_up(tenth, /*count=*/50);      // ten commands fit into a message
  catch_up(9 * tenth, /*count=*/5);   // only one fits
  catch_up(30 * tenth, /*count=*/2);  // each exceeds max_bytes
}

void expect_followers_to_refuse_proposals() {
  simulate({.options = limited, .runs = 2}, [](World& world) {
    Cluster cluster(world, /*size=*/5);
    const NodeId leader = cluster.wait_for_stable_leader();

    for (const NodeId id : cluster.others({leader})) {
      const std::string command = cluster.propose(id);
      world.run_for(cluster.heartbeats(20));
      const auto refused = refusals(world, id);
      EXPECT_EQ(refused.size() + (cluster.is_committed(command) ? 1 : 0), 1)
          << "a proposal at a follower, " << name(id)
          << ", must be either rejected once or committed, but "
          << fate_of(cluster, command, refused.size()) << cite("4b.8").as(FailureKind::progress);
    }

    cluster.expect_agreement();
  });
}

Description fate_of(const Cluster& cluster, const std::string& command, std::size_t rejections) {
  return describe("{} was rejected {} and is {}", in_quotes(command), count_of(rejections, "time"),
                  cluster.is_committed(command) ? "committed" : "not committed");
}

std::vector<NotLeader> refusals(const World& world, NodeId id) {
  std::vector<NotLeader> refusals;
  for (const Output& output : world.outputs<Output>(id)) {
    if (const auto* refused = std::get_if<NotLeader>(&output)) refusals.push_back(*refused);
  }
  return refusals;
}

}  // namespace octet::raft::grader
