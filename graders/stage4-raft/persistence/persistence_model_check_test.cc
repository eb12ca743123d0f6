// Bounded model checking of all orders of events with crashes and restarts.
#include <algorithm>
#include <array>

#include "graders/stage4-raft/cluster.h"
#include "graders/stage4-raft/script.h"

namespace octet::raft::grader {
namespace {

using model_checker::Snapshot;

bool is_in_flight(const Snapshot& at, NodeId from, NodeId to) {
  return std::ranges::any_of(at.messages(), [=](const model_checker::InFlight& message) {
    return message.from == from && message.to == to;
  });
}

/// `one` leads in term 1, by the votes of `two` and `three`. In that term, `four` has the vote of
/// `five` and still asks `two`. So does `three`, but already in term 2.
Script ask_in_two_terms() {
  const auto servers = servers_of_size(5);
  const NodeId one = servers[0];
  const NodeId two = servers[1];
  const NodeId three = servers[2];
  const NodeId four = servers[3];
  const NodeId five = servers[4];
  const auto asks_two = [=](const Snapshot& at) {
    return is_candidate_in(at, four, 1) && is_in_flight(at, four, two);
  };
  Script script(5, {});
  script
      .until("one is a candidate", 1,
             [=](const Snapshot& at) { return is_candidate_in(at, one, 1); })
      .lose_between(one, four)
      .lose_between(one, five)
      .until("four is a candidate, too", 1,
             [=](const Snapshot& at) { return is_candidate_in(at, one, 1) && asks_two(at); })
      .lose_between(four, one)
      .lose_between(four, three)
      .until("one leads", 1,
             [=](const Snapshot& at) {
               return is_leader_in(at, one, 1) && asks_two(at) && is_in_flight(at, four, five);
             })
      .lose_between(one, two)
      .lose_between(one, three)
      .lose_between(one, four)
      .lose_between(one, five)
      .until("five has voted", 1,
             [=](const Snapshot& at) {
               return asks_two(at) && !is_in_flight(at, four, five) &&
                      !is_in_flight(at, five, four);
             })
      .until("three asks in the next term", 2, [=](const Snapshot& at) {
        return asks_two(at) && is_leader_in(at, one, 1) && is_candidate_in(at, three, 2) &&
               is_in_flight(at, three, two);
      });
  return script;
}

/// `two` crashes when it learns about term 2. Then it must not vote for `four` in term 1.
void check_from_two_terms() {
  const Script script = ask_in_two_terms();
  const NodeId one = script.servers()[0];
  const NodeId two = script.servers()[1];
  const NodeId four = script.servers()[3];
  model_checker::Model model = script.from_here(2);
  model.max_crashes = 1;
  model.goal("two has got the request of term 1, and one still leads", [=](const Snapshot& at) {
    return !is_in_flight(at, four, two) && is_leader_in(at, one, 1) && at.is_up(two);
  });
  check_model(model, 50'000);
}

GRADED_TEST(Persistence, ModelCheckOneCrash, 1,
            "no crash, after any effect, lets two servers lead in one term (4a.1, 4c.1)") {
  check_from_two_terms();
  model_checker::Model model = raft_model(3, 1);
  model.max_crashes = 1;
  const NodeId first = model.nodes[0];
  const NodeId second = model.nodes[1];
  model.goal("one leads, and another is down",
             [=](const Snapshot& at) { return is_leader_in(at, first, 1) && !at.is_up(second); });
  check_model(model, 100'000);
}

GRADED_TEST(Persistence, ModelCheckTwoCrashes, 1,
            "when two of four servers are candidates, no two crashes let both of them win "
            "(4a.1, 4c.1)") {
  Script script(4, {});
  const NodeId one = script.servers()[0];
  const NodeId two = script.servers()[1];
  const NodeId three = script.servers()[2];
  const NodeId four = script.servers()[3];
  script
      .until("one is a candidate", 1,
             [=](const Snapshot& at) { return is_candidate_in(at, one, 1); })
      .until("four is a candidate, too", 1,
             [=](const Snapshot& at) {
               return is_candidate_in(at, one, 1) && is_candidate_in(at, four, 1);
             })
      .lose_between(one, four);
  model_checker::Model model = script.from_here(1);
  model.max_crashes = 2;
  model.prune("the race of one and four is over", [=](const Snapshot& at) {
    const auto runs = [&](NodeId id) {
      return is_candidate_in(at, id, 1) || is_leader_in(at, id, 1);
    };
    return !runs(one) || !runs(four);
  });
  // A log may begin with an entry of term 0, which no leader has appended.
  const auto has_entries = [](const View& view) {
    return !view.log.empty() && view.log.back().term > Term{};
  };
  model.prune("a voter does something else", [=](const Snapshot& at) {
    return std::ranges::any_of(std::array{two, three}, [&](NodeId id) {
      const View* const view = at.view<View>(id);
      return view != nullptr && (view->role != Role::follower || has_entries(*view));
    });
  });
  model.goal("one leads, and another is down",
             [=](const Snapshot& at) { return is_leader_in(at, one, 1) && !at.is_up(two); });
  model.goal("four leads", [=](const Snapshot& at) { return is_leader_in(at, four, 1); });
  check_model(model, 1'200'000);
}

GRADED_TEST(Persistence, ModelCheckStateMachineSafety, 1,
            "no crash lets another command take the place of an applied one (4b.4, 4c.1)") {
  const NodeId first = servers_of_size(3)[0];
  const NodeId second = servers_of_size(3)[1];
  Script script(3, {proposal(first, "a")});
  script.until("one leads", 1, [=](const Snapshot& at) { return is_leader_in(at, first, 1); })
      .until("the command is applied", 1,
             [=](const Snapshot& at) { return count_committed(at, first) > 0; });
  model_checker::Model model = script.from_here(2);
  model.max_crashes = 1;
  model.goal("another leads", [=](const Snapshot& at) { return is_leader_in(at, second, 2); });
  check_model(model, 100'000);
}

}  // namespace
}  // namespace octet::raft::grader
