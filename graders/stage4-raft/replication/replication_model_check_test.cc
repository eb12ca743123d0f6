// Bounded model checking of all orders of events in replication.
#include <algorithm>
#include <variant>

#include "graders/stage4-raft/cluster.h"
#include "graders/stage4-raft/script.h"

namespace octet::raft::grader {
namespace {

using model_checker::Snapshot;

/// Holds when the third and fourth servers are followers in `term` and `candidate` has no rival. We
/// use this as an intermediate goal, since some designs have too many states to find a whole
/// election in one search.
Predicate has_two_followers(NodeId candidate, std::uint64_t term) {
  return [=, servers = servers_of_size(5)](const Snapshot& at) {
    const auto is_rival = [&](NodeId id) {
      return id != candidate && is_candidate_in(at, id, term);
    };
    return is_follower_in(at, servers[2], term) && is_follower_in(at, servers[3], term) &&
           std::ranges::none_of(servers, is_rival);
  };
}

/// Sets up a stale acknowledgment for indexes that are being reused:
/// 1. `one` leads term 1 and replicates three commands to `two`, which replies and crashes.
/// 2. `five` leads term 2, overwrites those entries on `one`, and crashes.
/// 3. `one` leads term 3 and accepts "e", with the reply from term 1 still in flight.
Script lead_twice() {
  const auto servers = servers_of_size(5);
  const NodeId one = servers[0];
  const NodeId two = servers[1];
  const NodeId five = servers[4];
  Script script(/*size=*/5, {proposal(one, "a"), proposal(one, "b"), proposal(one, "c"),
                             proposal(five, "d"), proposal(one, "e")});

  script.until("a server is a candidate", rules::campaign, /*last_term=*/1, campaigns_in(one, 1))
      .until("it leads", rules::election, /*last_term=*/1, leads_in(one, 1))
      .lose_all()
      .until("it accepts commands", rules::append, /*last_term=*/1,
             [=](const Snapshot& at) { return has_in_log(at, one, "c"); })
      .lose_all()
      .until("a follower gets the commands whose first requests were lost, and replies",
             rules::repeat, /*last_term=*/1,
             [=](const Snapshot& at) {
               // Rule out runs that trigger the resend by proposing "e", which we need later.
               return has_in_log(at, two, "c") && is_in_flight_from(at, two) &&
                      !has_in_log(at, one, "e");
             })
      .lose_all_but(two, one)
      .crash(two);

  script
      .until("a second server is a candidate", rules::campaign, /*last_term=*/2,
             campaigns_in(five, 2))
      .until("two servers have its request", rules::vote, /*last_term=*/2,
             has_two_followers(five, 2))
      .until("the second server leads", rules::election, /*last_term=*/2, leads_in(five, 2))
      .lose_all_but(two, one)
      .until("the first leader has the entry of the second one", rules::repair, /*last_term=*/2,
             [=](const Snapshot& at) { return has_in_log(at, one, "d"); })
      .lose_all_but(two, one)
      .crash(five);

  script
      .until("the first leader is a candidate again", rules::campaign, /*last_term=*/3,
             campaigns_in(one, 3))
      .until("two servers have its new request", rules::vote, /*last_term=*/3,
             has_two_followers(one, 3))
      .until("the first leader leads again", rules::election, /*last_term=*/3, leads_in(one, 3))
      .lose_all_but(two, one)
      .until("it accepts a command", rules::append, /*last_term=*/3, [=](const Snapshot& at) {
        return has_in_log(at, one, "e") && is_in_flight_from(at, two);
      });
  return script;
}

/// Sets up a request that succeeds without covering a follower's conflicting entries:
/// 1. `one` leads term 1, commits a command, and sends `two` a heartbeat that remains in flight.
/// 2. `two` leads term 2 and appends entries that no other server receives.
/// 3. `one` leads term 3, and can back up too far when `two` rejects the old heartbeat. Because
///    each command is sent alone, the next request will stop short of the conflict.
Script delay_a_request() {
  const auto servers = servers_of_size(3);
  const NodeId one = servers[0];
  const NodeId two = servers[1];
  const auto is_sending = [=](const Snapshot& at) {
    return !has_in_log(at, one, "lost") && !has_in_log(at, one, "new") &&
           std::ranges::any_of(at.messages(), [=](const model_checker::InFlight& message) {
             return message.from == one && message.to == two;
           });
  };

  Script script(/*size=*/3, {proposal(one, "old"), proposal(two, "lost"), proposal(one, "new")},
                with_max_bytes(1));
  script.until("a server leads", rules::election, /*last_term=*/1, leads_in(one, 1))
      .until("it commits a command", rules::commit, /*last_term=*/1,
             [=](const Snapshot& at) {
               return count_committed(at, one) == 1 && has_in_log(at, two, "old") &&
                      !has_in_log(at, one, "new");
             })
      .lose_all()
      .until("it sends a heartbeat", rules::heartbeat, /*last_term=*/1, is_sending)
      .lose_all_but(one, two)
      .until("a second server leads", rules::election, /*last_term=*/2, leads_in(two, 2))
      .until("the first one steps down", rules::vote, /*last_term=*/2,
             [=](const Snapshot& at) { return is_follower_in(at, one, 2); })
      .until("the second one accepts a command", rules::append, /*last_term=*/2,
             [=](const Snapshot& at) { return has_in_log(at, two, "lost"); })
      .lose_all_but(one, two)
      .until("the first server leads again", rules::election, /*last_term=*/3, leads_in(one, 3));
  return script;
}

GRADED_TEST(
    Replication, ModelCheck, 1,
    "no order of messages and timeouts makes two servers apply different commands at one index" +
        cite("4b.4", "4b.5")) {
  const NodeId first = servers_of_size(3)[0];
  const NodeId second = servers_of_size(3)[1];
  Script script(/*size=*/3, {proposal(first, "x"), proposal(second, "y")});
  script.until("a server leads", rules::election, /*last_term=*/1, leads_in(first, 1))
      .until("it commits a command", rules::commit, /*last_term=*/1,
             [=](const Snapshot& at) { return count_committed(at, first) == 1; })
      .until("another leads", rules::election, /*last_term=*/2, leads_in(second, 2));

  model_checker::Model model = script.from_here(/*last_term=*/2);
  model.max_duplicates = 1;
  model.goal("both commands are committed",
             [=](const Snapshot& at) { return count_committed(at, second) == 2; });
  check_model(model, /*max_states=*/100'000, rules::commit);

  check_model(delay_a_request()
                  .from_here(/*last_term=*/3)
                  .invariant("committed entries stay", committed_without_quorum),
              /*max_states=*/20'000, rules::commit);
}

GRADED_TEST(Replication, ModelCheckDelayedReplies, 1,
            "no order of messages lets a reply from an earlier term commit an entry" +
                cite("4b.5")) {
  const Script script = lead_twice();
  const NodeId one = script.servers()[0];

  // Look for "e" specifically, since some solutions commit the entry from `five` first.
  const auto has_committed_e = [=](const Snapshot& at) {
    return std::ranges::any_of(at.outputs<Output>(one), [](const Output& output) {
      const auto* const committed = std::get_if<Committed>(&output);
      return committed != nullptr && committed->command == "e";
    });
  };

  const NodeId two = script.servers()[1];
  const NodeId three = script.servers()[2];
  const NodeId four = script.servers()[3];

  model_checker::Model model = script.from_here(/*last_term=*/3);
  model.max_duplicates = 1;

  // `two` and `five` are down, so "e" needs `three` and `four` for a majority.
  model.invariant("committed entries are on a majority", [=](const Snapshot& at) -> Violation {
    if (!has_committed_e(at)) return "";
    if (has_in_log(at, three, "e") && has_in_log(at, four, "e")) return "";
    return about_field(one, "commit_index") +
           describe("{} commits {}, but fewer than a majority of the servers have it", name(one),
                    quote("e")) +
           cite("4b.5").see("§5.3");
  });

  model.goal(
      "the late reply has arrived, and the command is not committed", [=](const Snapshot& at) {
        return !is_in_flight_from(at, two) && is_leader_in(at, one, 3) && !has_committed_e(at);
      });
  model.goal("the command is committed", has_committed_e);
  check_model(model, /*max_states=*/200'000, rules::commit);
}

}  // namespace
}  // namespace octet::raft::grader
