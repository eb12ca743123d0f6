#include "graders/stage4-raft/cluster.h"

/// A vote that was given before a crash (§5.2, Figure 2: votedFor is persistent).
namespace octet::raft::grader {
namespace {

/// Two servers are candidates in one term. The first one wins with the vote of the third server. At
/// that moment a voter crashes: the third server, or the winner, which has voted for itself. It
/// restarts twice and gets the request of the second candidate. In some runs the two are candidates
/// in different terms, and these runs prove nothing.
void ask_again_after_a_crash(World& world, bool crash_the_winner) {
  Cluster cluster(world, 3);
  const NodeId winner = cluster.servers()[0];
  const NodeId late = cluster.servers()[1];
  const NodeId voter = cluster.servers()[2];
  world.skew_clock(voter, -500'000);  // so that it starts no election itself
  world.slow_disk(winner, 40ms);      // so that records written when it wins are not yet durable
  world.cut_one_way(winner, late).cut_one_way(voter, late);
  world.delay(sent_by(late), 100ms);
  Duration campaigned_at{};
  const auto has_won = [&] {
    if (cluster.view(late).role == Role::candidate && campaigned_at == Duration())
      campaigned_at = world.now();
    return cluster.view(winner).role == Role::leader;
  };
  const auto has_voted = [&] { return has_won() || cluster.view(voter).voted_for == winner; };
  world.run_until(has_voted, 700ms);
  // With entries of this term, the voter's log would be newer than that of the second candidate.
  if (!crash_the_winner) world.cut_one_way(winner, voter);
  const bool is_won = world.run_until(has_won, 100ms);
  const bool is_still_asked = campaigned_at == Duration() || world.now() - campaigned_at < 90ms;
  if (is_won && is_still_asked) {
    const NodeId crashed = crash_the_winner ? winner : voter;
    world.skew_clock(crashed, -500'000).heal_one_way(crashed, late);
    for (const Duration up : {5ms, 500ms}) world.crash(crashed).restart(crashed).run_for(up);
  }
  // The only servers that can win must not always be the last to time out.
  world.heal().skew_clock(winner, 0).skew_clock(voter, 0);
  cluster.expect_progress();
}

GRADED_TEST(Persistence, OneVoteAcrossACrash, 1,
            "a server that has voted does not vote for another candidate of that term after "
            "a restart (4a.3, 4c.1)") {
  simulate({.options = limited, .runs = 40}, ask_again_after_a_crash, false);
}

GRADED_TEST(
    Persistence, ASelfVoteIsDurable, 1,
    "a candidate that restarts remembers that it voted for itself in that term (4a.3, 4c.1)") {
  simulate({.options = limited, .runs = 40}, ask_again_after_a_crash, true);
}

}  // namespace
}  // namespace octet::raft::grader
