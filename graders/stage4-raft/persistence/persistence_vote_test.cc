#include "graders/stage4-raft/cluster.h"

/// Tests that a vote survives a crash (§5.2, Figure 2: votedFor is persistent).
namespace octet::raft::grader {
namespace {

/// Tempts a server to vote twice in one term:
/// 1. `winner` and `late` become candidates, but we delay the requests from `late` by 100 ms.
/// 2. `winner` is elected by itself and `voter`.
/// 3. One of those two restarts twice, and then receives the request from `late`.
///
/// We need many runs, because the candidates don't always end up in the same term.
void request_second_vote_after_crash(World& world, bool crash_the_winner) {
  Cluster cluster(world, /*size=*/3);
  const NodeId winner = cluster.servers()[0];
  const NodeId late = cluster.servers()[1];
  const NodeId voter = cluster.servers()[2];

  world.skew_clock(voter, -500'000);  // half speed, so that the other two time out first
  world.slow_disk(winner, 40ms);      // records written on winning won't be durable yet
  world.cut_one_way(winner, late).cut_one_way(voter, late);
  world.delay(sent_by(late), 100ms);

  // Run until `voter` has voted, noting when `late` starts its election (zero until it does).
  Duration campaigned_at{};
  const auto has_won = [&] {
    if (cluster.view(late).role == Role::candidate && campaigned_at == Duration())
      campaigned_at = world.now();
    return cluster.view(winner).role == Role::leader;
  };
  const auto has_voted = [&] { return has_won() || cluster.view(voter).voted_for == winner; };
  world.run_until(has_voted, 700ms);

  // Don't let the winner's new entries reach the voter, which would then reject `late` for having
  // an outdated log even if it had forgotten its vote.
  if (!crash_the_winner) world.cut_one_way(winner, voter);
  const bool is_won = world.run_until(has_won, 100ms);

  // The request from `late` takes 100 ms, and must arrive after the first restart.
  const bool is_still_asked = campaigned_at == Duration() || world.now() - campaigned_at < 90ms;

  if (is_won && is_still_asked) {
    const NodeId crashed = crash_the_winner ? winner : voter;
    world.skew_clock(crashed, -500'000);
    world.heal_one_way(crashed, late);
    for (const Duration up : {5ms, 500ms}) {
      world.crash(crashed);
      world.restart(crashed);
      world.run_for(up);
    }
  }

  // Restore the clocks, or the only electable servers might always be the last to time out.
  world.heal();
  world.skew_clock(winner, 0);
  world.skew_clock(voter, 0);
  cluster.expect_progress();
}

GRADED_TEST(
    Persistence, OneVoteAcrossACrash, 1,
    "a server that has voted does not vote for another candidate of that term after a restart" +
        cite("4a.3", "4c.1")) {
  simulate({.options = limited, .runs = 40}, request_second_vote_after_crash,
           /*crash_the_winner*/ false);
}

GRADED_TEST(Persistence, ASelfVoteIsDurable, 1,
            "a candidate that restarts remembers that it voted for itself in that term" +
                cite("4a.3", "4c.1")) {
  simulate({.options = limited, .runs = 40}, request_second_vote_after_crash,
           /*crash_the_winner*/ true);
}

}  // namespace
}  // namespace octet::raft::grader
