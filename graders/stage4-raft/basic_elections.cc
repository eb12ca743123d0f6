#include <algorithm>
#include <map>
#include <set>

#include "graders/stage4-raft/basic_rules.h"

namespace octet::raft::grader {
namespace {

// 4a.6 asks for 1 to 2 s with the election_timeout below. We accept a little more on either side,
// for solutions that count ticks.
constexpr Duration min_wait = 800ms;
constexpr Duration max_wait = 2'500ms;

/// The term that a server is in, and when it entered that term.
struct TermStart {
  Term term{};
  Duration time{};
};

/// Isolates every server and measures how long the followers remain in each term. Servers that use
/// pre-vote never change terms here, and pass trivially.
void measure_timeouts(World& world) {
  Cluster cluster(world, /*size=*/7,
                  {.servers = {}, .election_timeout = 1s, .heartbeat_interval = 50ms});
  const NodeId leader = cluster.wait_for_stable_leader();

  // Each follower is due one heartbeat per interval (4a.7), but the last may fall just outside.
  constexpr int intervals = 40;
  const auto heartbeats = measure(world, cluster.servers(), leader);
  world.run_for(cluster.heartbeats(intervals));
  EXPECT_GE(heartbeats->messages, (cluster.servers().size() - 1) * (intervals - 1))
      << about_messages(heartbeats->scope)
      << "the leader sent its 6 followers too few heartbeats during 40 heartbeat intervals"
      << cite("4a.7");

  const Term first = cluster.view(leader).term;
  const std::vector<NodeId> followers = cluster.others({leader});
  std::map<NodeId, TermStart> since;
  std::map<NodeId, std::set<Duration>> retries;
  for (const NodeId id : followers) since[id] = {first, world.now()};
  const auto is_in_a_new_term = [&](NodeId id) { return cluster.view(id).term != since[id].term; };

  world.partition({});
  const Duration end = world.now() + 10s;
  const auto has_new_candidate = [&] { return std::ranges::any_of(followers, is_in_a_new_term); };
  while (world.run_until(has_new_candidate, end - world.now())) {
    const NodeId id = *std::ranges::find_if(followers, is_in_a_new_term);
    const Duration waited = world.now() - since[id].time;
    ASSERT_TRUE(min_wait <= waited && waited <= max_wait)
        << "expected an election after 1000 to 2000 ms, because election_timeout is 1000 ms; "
        << name(id) << " changed its term after " << waited / 1ms << " ms"
        << about_field(id, "term") << cite("4a.6");
    if (since[id].term != first) retries[id].insert(waited);
    since[id] = {cluster.view(id).term, world.now()};
  }

  const auto varies = [](const auto& each) { return each.second.size() > 1; };
  EXPECT_TRUE(retries.empty() || std::ranges::any_of(retries, varies))
      << about_field(retries.begin()->first, "term")
      << "expected a new random time for each election; every candidate always waits for the same "
         "time"
      << cite("4a.6");
}

}  // namespace

Description first_leader_of(const Cluster& cluster) {
  const NodeId leader = cluster.figure3().leaders().begin()->second;
  return name(leader) + about_field(leader, "role");
}

void expect_one_vote_of_each_server() {
  const auto reach = [](std::size_t size, std::size_t together) {
    simulate({.options = limited, .runs = 5}, [&](World& world) {
      Cluster cluster(world, size);
      const auto& all = cluster.servers();

      world.partition({grading::first_of(all, together)});
      world.duplicate(every_message, 0ms);
      world.run_for(20s);
      EXPECT_EQ(cluster.figure3().leaders().size(), 0U)
          << first_leader_of(cluster) << " became leader, although only " << together << " of "
          << size << " servers reached each other" << cite("4a.4");

      world.heal();
      cluster.wait_for_stable_leader();
    });
  };

  reach(/*size=*/4, /*together=*/2);
  reach(/*size=*/5, /*together=*/2);
  reach(/*size=*/7, /*together=*/3);
}

void expect_the_configured_times() {
  simulate({.options = limited, .runs = 6}, measure_timeouts);
}

}  // namespace octet::raft::grader
