#include <vector>

#include "graders/stage4-raft/pre-vote/asking.h"

/// Which answers to a pre-vote question count (dissertation, §9.6).
namespace octet::raft::trial {
namespace {

void expect_term_0(const Cluster& cluster, const std::vector<NodeId>& servers,
                   const std::string& why) {
  for (const NodeId id : servers) {
    EXPECT_EQ(number(cluster.view(id).term), 0U)
        << name(id) << " started an election, although " << why << " (4f.3)";
  }
}

/// Connects only `together` servers, fewer than a majority, and duplicates all their messages.
void double_everything(std::size_t size, std::size_t together) {
  simulate({.options = limited, .runs = 5}, [&](World& world) {
    Cluster cluster(world, size, that_asks_first());
    const auto& all = cluster.servers();
    world.partition({{all.begin(), all.begin() + static_cast<std::ptrdiff_t>(together)}});
    world.duplicate([](const Envelope&) { return true; }, 0ms);
    world.run_for(20s);
    expect_term_0(cluster, all, "no server reached a majority");
    world.heal();
    cluster.wait_for_a_settled_leader();
  });
}

/// The questions of one server reach two others in turn, each for about a second. The answers of
/// the first one are delayed until the second one is asked.
void answer_late(World& world) {
  Cluster cluster(world, 5, that_asks_first());
  const NodeId asker = cluster.servers()[0];
  const NodeId early = cluster.servers()[1];
  const NodeId late = cluster.servers()[2];
  for (const NodeId id : cluster.servers()) world.isolate(id);
  world.heal_one_way(early, asker).heal_one_way(late, asker);
  world.delay([=](const Envelope& sent) { return sent.from == early; }, 1'200ms);
  for (int i = 0; i < 5; ++i) {
    world.heal_one_way(asker, early).run_for(1'100ms);
    world.cut_one_way(asker, early).run_for(100ms);
    world.heal_one_way(asker, late).run_for(1'100ms);
    world.cut_one_way(asker, late).run_for(100ms);
  }
  expect_term_0(cluster, cluster.servers(), "no question of it ever reached two other servers");
  world.heal();
  cluster.wait_for_a_settled_leader();
}

/// All servers agree, but each answer arrives long after the asker has asked again.
void answer_all_late(World& world) {
  Cluster cluster(world, 3, that_asks_first());
  world.delay([](const Envelope&) { return true; }, 2s).run_for(10s);
  expect_term_0(cluster, cluster.servers(), "it got answers to earlier questions only");
  world.heal();
  cluster.wait_for_a_settled_leader();
}

/// Only one server reaches the others. It gets more answers than it needs, so some of them arrive
/// during its election.
void answer_a_candidate(World& world) {
  Cluster cluster(world, 7, that_asks_first());
  const NodeId asker = cluster.servers().front();
  world.partition({});
  for (const NodeId id : cluster.others({asker})) {
    world.heal_one_way(asker, id).heal_one_way(id, asker);
  }
  EXPECT_EQ(number(cluster.view(cluster.wait_for_leader()).term), 1U)
      << name(asker) << " started several elections, although it had no rival, and no message "
      << "was lost; answers count only until its term changes (4f.3)";
}

/// The asker and server `one` do not hear the leader for a while. When they hear it again, the
/// delayed question reaches server `two`, which does not hear the leader now. The leader reaches a
/// majority all the time.
void answer_when_it_hears_a_leader(World& world) {
  Cluster cluster(world, 5, that_asks_first());
  const NodeId leader = cluster.wait_for_a_working_leader();
  const std::vector<NodeId> others = cluster.others({leader});
  const NodeId asker = others[0];
  const NodeId one = others[1];
  const NodeId two = others[2];
  const Standing before = standing(cluster);
  world.delay([=](const Envelope& sent) { return sent.from == asker && sent.to == two; }, 1s);
  world.cut_one_way(leader, asker).cut_one_way(leader, one).run_for(900ms);
  world.heal_one_way(leader, asker).heal_one_way(leader, one);
  world.cut_one_way(leader, two).run_for(1'200ms);
  world.heal().run_for(2s);
  expect_unchanged(cluster, before, "an answer reached a server that heard the leader again");
  cluster.expect_progress();
}

GRADED_TEST(PreVote, AnswersAreNoVotes, 1,
            "answers count once per server, for one question, and not after a leader was "
            "heard again (4f.1, 4f.3)") {
  double_everything(2, 1);
  double_everything(4, 2);
  double_everything(5, 2);
  double_everything(7, 3);
  simulate({.options = limited, .runs = 5}, answer_late);
  simulate({.options = limited, .runs = 2}, answer_all_late);
  simulate({.options = limited, .runs = 5}, answer_a_candidate);
  simulate({.options = limited, .runs = 5}, answer_when_it_hears_a_leader);
}

}  // namespace
}  // namespace octet::raft::trial
