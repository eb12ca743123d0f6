#include <algorithm>
#include <map>
#include <set>

#include "graders/stage4-raft/basic_rules.h"

namespace octet::raft::grader {
namespace {

/// A candidate gets one vote in its first term, which arrives after `late`, and another vote in a
/// later term.
void vote_in_two_terms(World& world, Duration late) {
  Cluster cluster(world, 5);
  const NodeId candidate = cluster.servers()[0];
  const NodeId first = cluster.servers()[1];
  const NodeId second = cluster.servers()[2];
  // Slow clocks keep the voters from starting elections of their own.
  for (const NodeId voter : {first, second}) world.skew_clock(voter, -500'000);
  world.partition({{candidate, first}});
  world.delay(sent_by(first), late);
  const auto campaigns = [&] { return number(cluster.view(candidate).term) > 0; };
  if (world.run_until(campaigns, 2s)) {
    world.run_for(25ms);  // the first voter gets the request
    world.cut_one_way(candidate, first);
    // It may repeat its request until its term is over.
    const Term term = cluster.view(candidate).term;
    world.run_until([&] { return cluster.view(candidate).term != term; }, 1s);
    world.heal_one_way(candidate, second).heal_one_way(second, candidate);
    world.run_for(1'200ms);
    EXPECT_EQ(cluster.figure3().leaders().size(), 0U)
        << name(candidate)
        << " became leader, although no three servers voted for it in one term (4a.4)";
  }
  world.heal();
  cluster.wait_for_stable_leader();
}

/// One server was alone for long, and now refuses a candidate of an earlier term. This candidate
/// also gets the requests of a third server, which hears nobody. The last two servers are paused.
void ask_a_server_of_a_later_term(World& world) {
  Cluster cluster(world, 5);
  const NodeId ahead = cluster.servers()[0];
  const NodeId candidate = cluster.servers()[1];
  const NodeId send_only = cluster.servers()[2];
  for (const NodeId id : cluster.others({ahead})) world.pause(id);
  world.partition({}).run_for(10s).skew_clock(ahead, -500'000);
  const Term term = cluster.view(ahead).term;
  const auto answers = measure(world, {candidate}, ahead);
  world.skew_clock(send_only, 1'000'000).resume(send_only);
  cluster.connect({{ahead, candidate}});
  world.heal_one_way(send_only, candidate).run_until([&] { return answers->messages > 0; }, 2s);
  const bool has_answered = answers->messages > 0;
  world.run_for(20ms);
  EXPECT_TRUE(!has_answered || cluster.view(candidate).term >= term)
      << name(candidate) << " keeps its term, although " << name(ahead)
      << " has sent it a message in the later term " << number(term) << " (4a.2)";
  const auto has_an_old_vote = [&] {
    const View now = cluster.view(candidate);
    return now.voted_for == send_only && now.term > cluster.view(send_only).term;
  };
  EXPECT_FALSE(world.run_until(has_an_old_vote, 1s))
      << name(candidate) << " must refuse " << name(send_only)
      << ", which asks in an earlier term (4a.2)";
}

/// Isolates all servers, and measures how long the followers stay in each term. A server that asks
/// before it starts an election stays in its term. The limits allow for servers that count ticks.
void measure_timeouts(World& world) {
  Cluster cluster(world, 7, {.servers = {}, .election_timeout = 1s, .heartbeat_interval = 50ms});
  const NodeId leader = cluster.wait_for_stable_leader();
  const auto heartbeats = measure(world, cluster.servers(), leader);
  world.run_for(2s);
  EXPECT_GE(heartbeats->messages, 6 * 39U)
      << "too few heartbeats to 6 servers in 40 intervals (4a.7)";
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
      << "expected a new random time for each election; each candidate always waits equally long "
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

void expect_old_votes_not_to_count() {
  for (const Duration late : {Duration(0ms), Duration(700ms)}) {
    simulate({.options = limited, .runs = 10}, vote_in_two_terms, late);
  }
}

void expect_candidates_to_follow() {
  simulate({.options = limited, .runs = 30}, [](World& world) {
    Cluster cluster(world, 3);
    const NodeId alone = cluster.servers().back();
    const std::vector<NodeId> others = cluster.others({alone});
    world.isolate(alone);
    NodeId leader = others.front();
    bool was_candidate = false;
    // It has just started its election timer, so that it will not start another election soon.
    const auto campaigns_too = [&] {
      const View now = cluster.view(alone);
      const bool is_new_candidate = now.role == Role::candidate && !was_candidate;
      was_candidate = now.role == Role::candidate;
      for (const NodeId id : cluster.leaders(others)) leader = id;
      return is_new_candidate && cluster.view(leader).role == Role::leader &&
             cluster.view(leader).term == now.term;
    };
    const bool has_rivals = world.run_until(campaigns_too, 1s);
    const Term term = cluster.view(leader).term;
    // The voter's timer may fire before the first heartbeat arrives, and that ends the term.
    const NodeId voter = cluster.others({alone, leader}).front();
    const auto voter_campaigns = [&] { return cluster.view(voter).role == Role::candidate; };
    world.heal();
    if (has_rivals && !world.run_until(voter_campaigns, 250ms)) {
      EXPECT_EQ(cluster.view(alone).role, Role::follower)
          << name(alone) << " was a candidate in term " << number(term) << ", in which "
          << name(leader) << " leads, and has received its heartbeats since (4a.2)";
      EXPECT_EQ(number(cluster.view(leader).term), number(term))
          << name(leader) << " must keep its term, because it reaches all servers (4a.7)";
    }
    cluster.wait_for_stable_leader();
  });
}

void expect_candidates_to_adopt_terms() {
  simulate({.options = limited, .runs = 20}, ask_a_server_of_a_later_term);
}

void expect_the_configured_times() {
  simulate({.options = limited, .runs = 6}, measure_timeouts);
}

}  // namespace octet::raft::grader
