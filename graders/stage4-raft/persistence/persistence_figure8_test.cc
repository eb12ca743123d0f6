// Bounded model checking of all orders of events after Figure 8 (c), with three servers (§5.4.2).
#include <string>

#include "graders/harness/world/model_check.h"
#include "graders/stage4-raft/cluster.h"
#include "graders/stage4-raft/script.h"

namespace octet::raft::grader {
namespace {

using model_checker::Snapshot;

// Longer than max_bytes, which ensures that the entry is sent alone.
const std::string old_entry = "an entry of the first term";

/// Sets up Figure 8 (c):
/// 1. `one` leads term 1, appends old_entry and crashes.
/// 2. `three` leads term 2, appends a conflicting entry and crashes.
/// 3. `one` leads term 3 and replicates old_entry to `two`, which makes a majority.
/// 4. `two` restarts with its acknowledgment in flight, and `three` is free to restart.
Script set_up_figure_8() {
  const auto servers = servers_of_size(3);
  const NodeId one = servers[0];
  const NodeId two = servers[1];
  const NodeId three = servers[2];
  Script script(/*size=*/3, {proposal(one, old_entry), proposal(one, "e"), proposal(three, "b")},
                with_max_bytes(10));

  script.until("a server leads", rules::election, /*last_term=*/1, leads_in(one, 1))
      .lose_all()
      .crash_with(one, old_entry, /*term=*/1)
      .lose_all();

  script.until("a second server leads", rules::election, /*last_term=*/2, leads_in(three, 2))
      .lose_all()
      .crash_with(three, "b", /*term=*/2)
      .lose_all();

  script.let_restart(one)
      .until("the first leader leads again", rules::election, /*last_term=*/3, leads_in(one, 3))
      .until("a follower stores the leader's old entry, but no newer one, and replies",
             rules::max_bytes, /*last_term=*/3, [=](const Snapshot& at) {
               return has_in_log(at, two, old_entry) && is_in_flight_from(at, two) &&
                      at.view<View>(two)->log.back().command == old_entry;
             });

  script.crash(two)
      .let_restart(two)
      .until("the follower has restarted", rules::restart, /*last_term=*/3,
             [=](const Snapshot& at) { return at.is_up(two); })
      .let_restart(three);
  return script;
}

void check_from_c(const Script& script) {
  const NodeId one = script.servers()[0];
  model_checker::Model model = script.from_here(/*last_term=*/4);
  model.goal("(e): the old entry is committed",
             [=](const Snapshot& at) { return count_committed(at, one) > 0; });
  check_model(model, /*max_states=*/150'000, rules::commit);
}

/// Continues to Figure 8 (d), where `three` wins the vote of `two` and overwrites old_entry there.
/// `one` is unaware of the new term and can still receive the old acknowledgment.
void advance_to_d(Script& script) {
  const NodeId one = script.servers()[0];
  const NodeId two = script.servers()[1];
  const NodeId three = script.servers()[2];
  script
      .until("the second leader is a candidate again", rules::campaign, /*last_term=*/4,
             campaigns_in(three, 4))
      .until("the second leader leads again", rules::election, /*last_term=*/4,
             [=](const Snapshot& at) {
               return is_leader_in(at, three, 4) && is_leader_in(at, one, 3);
             })
      .until("(d): the old entry is overwritten", rules::repair, /*last_term=*/4,
             [=](const Snapshot& at) {
               return is_leader_in(at, one, 3) && has_in_log(at, two, "b") &&
                      !has_in_log(at, two, old_entry);
             });
}

GRADED_TEST(
    Persistence, ModelCheckFigure8, 1,
    "after Figure 8 (c), no order of events makes servers apply different commands at one index" +
        cite("4b.4", "4b.5")) {
  Script script = set_up_figure_8();
  check_from_c(script);
  advance_to_d(script);
  grading::model_check(script.from_here(/*last_term=*/4),
                       {.max_states = 150'000, .max_choices = max_choices});
}

}  // namespace
}  // namespace octet::raft::grader
