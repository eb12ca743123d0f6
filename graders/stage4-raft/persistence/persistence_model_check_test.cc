// Bounded model checking of all orders of events with crashes and restarts.

#include "graders/stage4-raft/cluster.h"
#include "graders/stage4-raft/script.h"
#include "runtime/describe.h"

namespace octet::raft::grader {
namespace {

using model_checker::Snapshot;

/// Restarts the winner of term 1 with the rival's vote request still in flight, which lets the
/// voter crash partway through moving to term 2 and then receive that old request.
model_checker::Model after_the_winner_restarts() {
  Script script = two_rivals(/*term=*/1);
  const NodeId winner = script.servers()[0];
  const NodeId rival = script.servers()[1];
  script.until("a server leads", rules::election, /*last_term=*/1, leads_in(winner, 1))
      .lose_all_but(rival, script.servers()[2])
      .crash(winner)
      .let_restart(winner);

  model_checker::Model model = script.from_here(/*last_term=*/2);
  ++model.max_crashes;
  model.prune("the rival has given up", [=](const Snapshot& at) {
    return !is_candidate_in(at, rival, 1) && !is_leader_in(at, rival, 1);
  });

  return model.invariant("one winner in a term", [=](const Snapshot& at) -> Violation {
    if (!is_leader_in(at, rival, 1)) return "";
    return about_field(rival, "role") +
           describe("{} leads in a term that {} has already won", name(rival), name(winner)) +
           cite("4a.1", "4c.1");
  });
}

GRADED_TEST(Persistence, ModelCheckOneCrash, 1,
            "no crash between any two effects lets two servers lead in one term" +
                cite("4a.1", "4c.1")) {
  model_checker::Model model = raft_model(/*size=*/3, /*last_term=*/1);
  model.max_crashes = 1;
  const NodeId first = model.nodes[0];
  const NodeId second = model.nodes[1];
  model.goal("a server leads, and another is down",
             [=](const Snapshot& at) { return is_leader_in(at, first, 1) && !at.is_up(second); });
  check_model(model, /*max_states=*/100'000, rules::election);

  // We use term 2, which the third server can enter without having voted in it.
  model_checker::Model rivals = contest(/*term=*/2);
  rivals.max_crashes = 1;
  check_model(rivals, /*max_states=*/40'000, rules::election);

  check_model(after_the_winner_restarts(), /*max_states=*/20'000, rules::election);
}

GRADED_TEST(Persistence, ModelCheckStateMachineSafety, 1,
            "no crash lets another command replace one that was already applied" +
                cite("4b.4", "4c.1")) {
  const NodeId first = servers_of_size(3)[0];
  const NodeId second = servers_of_size(3)[1];
  Script script(/*size=*/3, {proposal(first, "a")});
  script.until("a server leads", rules::election, /*last_term=*/1, leads_in(first, 1))
      .until("the command is applied", rules::commit, /*last_term=*/1,
             [=](const Snapshot& at) { return count_committed(at, first) > 0; });

  model_checker::Model model = script.from_here(/*last_term=*/2);
  model.max_crashes = 1;
  model.invariant("committed entries stay", committed_without_quorum);
  model.goal("another leads", leads_in(second, 2));
  check_model(model, /*max_states=*/100'000, rules::election);
}

}  // namespace
}  // namespace octet::raft::grader
