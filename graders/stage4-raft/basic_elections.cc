#include <algorithm>
#include <map>
#include <set>

#include "graders/stage4-raft/basic_rules.h"

namespace octet::raft::grader {
namespace {

/// Isolates every server and measures how long the followers remain in each term. We accept 0.8 to
/// 2.5 s rather than 1 to 2 s to allow for solutions that count ticks. Servers that use pre-vote
/// never change terms here, and pass trivially.
void measure_timeouts(World& world) {
  Cluster cluster(world, 7, {.servers = {}, .election_timeout = 1s, .heartbeat_interval = 50ms});
  const NodeId leader = cluster.wait_for_stable_leader();

  const auto heartbeats = measure(world, cluster.servers(), leader);
  world.run_for(2s);
  EXPECT_GE(heartbeats->messages, 6 * 39U)
      << "the leader sent its 6 followers too few heartbeats during 40 heartbeat intervals (4a.7)";

  const Term first = cluster.view(leader).term;
  const std::vector<NodeId> followers = cluster.others({leader});
  std::map<NodeId, std::pair<Term, Duration>> since;
  std::map<NodeId, std::set<Duration>> retries;
  for (const NodeId id : followers) since[id] = {first, world.now()};
  const auto is_in_a_new_term = [&](NodeId id) { return cluster.view(id).term != since[id].first; };

  const Duration end = world.partition({}).now() + 10s;
  const auto has_new_candidate = [&] { return std::ranges::any_of(followers, is_in_a_new_term); };
  while (world.run_until(has_new_candidate, end - world.now())) {
    const NodeId id = *std::ranges::find_if(followers, is_in_a_new_term);
    const Duration waited = world.now() - since[id].second;
    ASSERT_TRUE(800ms <= waited && waited <= 2'500ms)
        << "expected an election after 1000 to 2000 ms, because election_timeout is 1000 ms; "
        << name(id) << " waited " << waited / 1ms << " ms (4a.6)";
    if (since[id].first != first) retries[id].insert(waited);
    since[id] = {cluster.view(id).term, world.now()};
  }

  const auto varies = [](const auto& each) { return each.second.size() > 1; };
  EXPECT_TRUE(retries.empty() || std::ranges::any_of(retries, varies))
      << "expected a new random time for each election; every candidate always waits for the same "
         "time "
      << "(4a.6)";
}

}  // namespace

void expect_one_vote_of_each_server() {
  const auto reach = [](std::size_t size, std::size_t together) {
    simulate({.options = limited, .runs = 5}, [&](World& world) {
      Cluster cluster(world, size);
      const auto& all = cluster.servers();

      world.partition({grading::first_of(all, together)});
      world.duplicate(every_message, 0ms);
      world.run_for(20s);
      EXPECT_EQ(cluster.figure3().leaders().size(), 0U)
          << "a server became leader, although only " << together << " of " << size
          << " servers reached each other (4a.4)";

      world.heal();
      cluster.wait_for_stable_leader();
    });
  };
  reach(4, 2);
  reach(5, 2);
  reach(7, 3);
}

void expect_the_configured_times() {
  simulate({.options = limited, .runs = 6}, measure_timeouts);
}

}  // namespace octet::raft::grader
