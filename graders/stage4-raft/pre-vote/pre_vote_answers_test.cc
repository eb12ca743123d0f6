#include "graders/stage4-raft/pre-vote/leadership.h"

/// Tests for counting duplicated and delayed pre-votes (dissertation, §9.6).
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

    expect_unchanged(cluster, before, "duplicated pre-votes from a minority");
    for (const NodeId id : all) {
      EXPECT_FALSE(cluster.view(id).voted_for)
          << name(id) << " voted during a pre-vote" << cite("4f.1");
      EXPECT_LE(world.durable_records(id).size(), max_records_in_isolation)
          << name(id) << " persisted too many records during pre-votes" << cite("4f.1");
    }

    world.heal();
    cluster.wait_for_stable_leader();
  });
}

GRADED_TEST(PreVote, DuplicatePreVotesCountOnce, 1,
            "a duplicated pre-vote counts once" + cite("4f.1", "4f.3")) {
  duplicate_all_messages(/*size=*/2, /*together=*/1);
  duplicate_all_messages(/*size=*/4, /*together=*/2);
  duplicate_all_messages(/*size=*/5, /*together=*/2);
  duplicate_all_messages(/*size=*/7, /*together=*/3);
}

/// Every pre-vote is granted, but with a 4 s round trip the reply arrives long after the next
/// request.
GRADED_TEST(PreVote, StalePreVotesAreIgnored, 1,
            "a pre-vote counts only if it responds to the latest request" + cite("4f.1", "4f.3")) {
  simulate({.options = limited, .runs = 2}, [](World& world) {
    Cluster cluster(world, /*size=*/3, with_pre_vote());
    const Leadership before = leadership(cluster);
    world.delay(every_message, 2s);
    world.run_for(10s);
    expect_unchanged(cluster, before, "responses to earlier pre-vote requests");
    world.heal();
    cluster.wait_for_stable_leader();
  });
}

}  // namespace
}  // namespace octet::raft::grader
