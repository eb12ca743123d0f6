#include "graders/stage4-raft/pre-vote/leadership.h"

/// Which answers to a pre-vote question count (dissertation, §9.6).
namespace octet::raft::grader {
namespace {

/// Connects only `together` servers, fewer than a majority, and duplicates all their messages.
void duplicate_all_messages(std::size_t size, std::size_t together) {
  simulate({.options = limited, .runs = 5}, [&](World& world) {
    Cluster cluster(world, size, with_pre_vote());
    const Leadership before = leadership(cluster);
    const auto& all = cluster.servers();
    world.partition({grading::first_of(all, together)});
    world.duplicate(every_message, 0ms);
    world.run_for(20s);
    expect_unchanged(cluster, before, "duplicated answers of a minority");
    world.heal();
    cluster.wait_for_stable_leader();
  });
}

/// All servers agree, but each answer arrives long after the pre-candidate has asked again.
void answer_all_late(World& world) {
  Cluster cluster(world, 3, with_pre_vote());
  const Leadership before = leadership(cluster);
  world.delay(every_message, 2s).run_for(10s);
  expect_unchanged(cluster, before, "answers to earlier questions");
  world.heal();
  cluster.wait_for_stable_leader();
}

GRADED_TEST(PreVote, DuplicateAndStalePreVotes, 1,
            "answers count once per server, and only for the latest question (4f.1, 4f.3)") {
  duplicate_all_messages(2, 1);
  duplicate_all_messages(4, 2);
  duplicate_all_messages(5, 2);
  duplicate_all_messages(7, 3);
  simulate({.options = limited, .runs = 2}, answer_all_late);
}

}  // namespace
}  // namespace octet::raft::grader
