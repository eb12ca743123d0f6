#include <string>
#include <vector>

#include "graders/stage4-raft/basic_rules.h"

/// Messages that are delayed, reordered or duplicated (§5.3).
namespace octet::raft::trial {
namespace {

GRADED_TEST(Replication, AnOlderRequestComesLater, 1,
            "a delayed request removes no entries that a newer request has added (4b.2)") {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, 3);
    const NodeId leader = cluster.wait_for_a_working_leader();
    const NodeId hears = cluster.others({leader}).front();
    cluster.connect({{leader, hears}});
    bool is_slow = true;
    world.delay([&](const Envelope& sent) { return is_slow && sent.to == hears; }, 270ms);
    const std::string first = cluster.propose(leader);
    world.run_for(20ms);
    is_slow = false;
    const std::string second = cluster.propose(leader);
    cluster.wait_until_committed(second, {leader}, cluster.heartbeats(20));
    const auto is_gone = [&] {
      return !cluster.has_in_log(hears, first) || !cluster.has_in_log(hears, second);
    };
    EXPECT_FALSE(world.run_until(is_gone, 500ms))
        << name(hears)
        << " removed an entry that it had acknowledged, and its leader has counted the copy";
    cluster.connect({cluster.others({leader})});
    cluster.expect_progress(cluster.others({leader}));
    cluster.connect_all();
    cluster.expect_agreement();
  });
}

GRADED_TEST(Replication, AnEarlierTermIsOver, 1,
            "a leader that is elected again forgets old match indices and ignores replies "
            "to old requests (4b.5)") {
  expect_old_replies_not_to_count();
}

GRADED_TEST(Replication, AnOldLeaderWritesNothing, 1,
            "a request from an earlier term changes no log, however late it arrives (4a.2)") {
  simulate({.options = limited, .runs = 3}, steered([](World& world) {
             Cluster cluster(world, 3);
             const NodeId old = cluster.wait_for_a_working_leader();
             const auto others = cluster.others({old});
             cluster.connect({});
             world.heal_one_way(old, others[0]).heal_one_way(old, others[1]);
             world.delay([&](const Envelope& sent) { return sent.from == old; }, 20s);
             cluster.propose_many(old, 5);
             world.run_for(cluster.heartbeats(3));
             const Duration late = world.now() + 21s;
             cluster.elect(others[0], {others[1]});
             cluster.connect({others});
             cluster.propose_many(others[0], 2);
             const std::string committed = cluster.propose(others[0]);
             cluster.wait_until_committed(committed, others, cluster.heartbeats(20));
             world.heal_one_way(old, others[0]).heal_one_way(old, others[1]);
             const auto is_gone = [&] {
               return !cluster.has_in_log(others[0], committed) ||
                      !cluster.has_in_log(others[1], committed);
             };
             EXPECT_FALSE(world.run_until(is_gone, late - world.now()))
                 << "a follower removed \"" << committed << "\", which is committed";
             world.heal();
             cluster.connect_all();
             cluster.expect_agreement();
           }));
}

GRADED_TEST(Replication, ALaterTermIsTakenOver, 1,
            "a leader steps down when the reply to a request shows a later term (4a.2)") {
  simulate({.options = limited, .runs = 3}, [](World& world) {
    Cluster cluster(world, 3);
    const NodeId old = cluster.wait_for_a_settled_leader();
    const auto others = cluster.others({old});
    cluster.connect({others});
    const NodeId leader = cluster.wait_for_a_settled_leader(others);
    cluster.expect_progress(others);
    const NodeId follower = cluster.others({old, leader}).front();
    const Term term = cluster.view(follower).term;
    cluster.connect({others, {old, follower}});
    const auto answers = measure(world, {old}, follower);
    cluster.propose_many(old, 3);
    world.run_for(cluster.heartbeats(20));
    if (answers->messages > 0) {
      EXPECT_GE(number(cluster.view(old).term), number(term))
          << name(old) << " keeps its old term, although " << name(follower)
          << " has answered it from a later one";
    }
    world.heal();
    cluster.expect_agreement();
  });
}

GRADED_TEST(Replication, EveryMessageComesTwice, 1,
            "when every message is duplicated, servers apply each command once and traffic "
            "stays bounded (4b.4, 4b.7)") {
  expect_duplicates_to_cause_nothing();
}

}  // namespace
}  // namespace octet::raft::trial
