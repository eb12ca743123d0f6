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

/// All servers agree, but each answer arrives long after the asker has asked again.
void answer_all_late(World& world) {
  Cluster cluster(world, 3, that_asks_first());
  world.delay([](const Envelope&) { return true; }, 2s).run_for(10s);
  expect_term_0(cluster, cluster.servers(), "it got answers to earlier questions only");
  world.heal();
  cluster.wait_for_a_settled_leader();
}

GRADED_TEST(PreVote, AnswersAreNoVotes, 1,
            "answers count once per server, and only for the latest question (4f.1, 4f.3)") {
  double_everything(2, 1);
  double_everything(4, 2);
  double_everything(5, 2);
  double_everything(7, 3);
  simulate({.options = limited, .runs = 2}, answer_all_late);
}

}  // namespace
}  // namespace octet::raft::trial
