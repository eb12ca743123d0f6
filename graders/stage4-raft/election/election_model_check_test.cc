// Bounded model checking of all orders of events in elections.

#include "graders/stage4-raft/cluster.h"
#include "graders/stage4-raft/script.h"

namespace octet::raft::grader {
namespace {

using model_checker::Snapshot;

GRADED_TEST(Election, ModelCheck, 2,
            "no order of messages and timeouts lets two servers lead in one term" + cite("4a.1")) {
  Script script(/*size=*/3, /*inputs=*/{});
  const NodeId first = script.servers()[0];
  const NodeId second = script.servers()[1];
  const auto is_first = leads_in(first, 1);

  model_checker::Model model = script.from_here(/*last_term=*/2);
  model.max_duplicates = 1;
  model.goal("a server leads", is_first);
  check_model(model, /*max_states=*/40'000, rules::election);

  model_checker::Model next =
      script.until("a server leads", rules::election, /*last_term=*/1, is_first)
          .from_here(/*last_term=*/2);
  next.max_duplicates = 1;
  next.goal("another leads after it", leads_in(second, 2));
  check_model(next, /*max_states=*/40'000, rules::election);
}

GRADED_TEST(Election, ModelCheckTwoCandidates, 1,
            "when two candidates of one term ask the same server, at most one of them wins" +
                cite("4a.1", "4a.3")) {
  check_model(contest(/*term=*/1), /*max_states=*/100'000, rules::election);
}

/// Makes `one`, out of four servers, a candidate in term 1 and then in term 2. The term 1 vote from
/// `two` either arrives before the second election or, if `vote_is_late`, remains in flight.
Script campaign_again(bool vote_is_late) {
  const auto servers = servers_of_size(4);
  const NodeId one = servers[0];
  const NodeId two = servers[1];

  Script script(/*size=*/4, /*inputs=*/{});
  script.until("a server is a candidate", rules::campaign, /*last_term=*/1, campaigns_in(one, 1))
      .until("another one has voted for it", rules::vote, /*last_term=*/1,
             [=](const Snapshot& at) {
               return is_follower_in(at, two, 1) && is_in_flight_from(at, two);
             })
      .lose_all_but(two, one);

  if (!vote_is_late) {
    script.until("the vote arrives", rules::vote, /*last_term=*/1,
                 [=](const Snapshot& at) { return !is_in_flight_from(at, two); });
  }

  script.until("the candidate starts its second election", rules::campaign, /*last_term=*/2,
               [=](const Snapshot& at) {
                 return is_candidate_in(at, one, 2) && is_in_flight_from(at, two) == vote_is_late;
               });
  return script;
}

GRADED_TEST(
    Election, ModelCheckDelayedVotes, 2,
    "no order of messages lets a stale vote count, or lets two of four servers elect a leader" +
        cite("4a.4")) {
  for (const bool vote_is_late : {false, true}) {
    const Script script = campaign_again(vote_is_late);
    const NodeId one = script.servers()[0];

    model_checker::Model model = script.from_here(/*last_term=*/2);
    model.max_duplicates = 1;
    model.invariant("a majority elects", leader_without_quorum);
    model.goal("the candidate wins its second election", leads_in(one, 2));
    check_model(model, /*max_states=*/200'000, rules::election);
  }
}

}  // namespace
}  // namespace octet::raft::grader
