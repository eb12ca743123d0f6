#include "graders/stage3-partitioning/consistency/two_sides.h"

/// Tests the conditions under which a causal read has to succeed (3g.4).
namespace octet::store::grader {
namespace {

/// Replicates the old values everywhere, partitions the network, and returns a session that has
/// written a new x on the near side.
Id write_new(TwoSides& sides) {
  const Id writer = sides.sessions.open();
  sides.write(writer, sides.near_node, "x", "old");
  sides.write(writer, sides.near_node, "y", "y");
  sides.world.run_for(sides.store.repair_bound());

  sides.read(writer, sides.near_node, "x");
  sides.partition();
  sides.write(writer, sides.near_node, "x", "new");
  return writer;
}

GRADED_TEST(Causal, ReadsWaitForASlowReplica, 3,
            "a causal read waits for a slow replica if the others are too stale for its session" +
                cite("3g.2", "3g.4")) {
  simulate({}, [](World& world) {
    TwoSides sides(world);
    const Id session = write_new(sides);

    world.heal();
    const NodeId slow = sides.near.front();
    world.delay(sent_by(slow), 50ms);
    EXPECT_EQ(sides.read(session, sides.far_node, "x").values, Values{"new"})
        << "a causal read must wait for a replica with the value that its session wrote"
        << cite("3g.2", "3g.4");
  });
}

GRADED_TEST(
    Causal, ReadsOutlastAPartition, 1,
    "a causal read succeeds if a fresh enough replica becomes reachable before the timeout" +
        cite("3g.4")) {
  simulate({}, [](World& world) {
    TwoSides sides(world);
    const Id session = write_new(sides);
    const std::size_t read = sides.sessions.get(session, sides.far_node, "x");
    world.run_for(sides.store.config().request_timeout / 3);
    world.heal();
    EXPECT_EQ(sides.store.expect_got(read).values, Values{"new"})
        << "a causal read must wait for a replica with the value that its session wrote"
        << cite("3g.2", "3g.4");
  });
}

GRADED_TEST(
    Causal, AStuckReadBlocksNothingElse, 2,
    "a causal read that cannot be satisfied does not hold up other sessions, keys or levels" +
        cite("3g.2", "3g.4")) {
  simulate({}, [](World& world) {
    TwoSides sides(world);
    const Id session = write_new(sides);
    const std::size_t read = sides.sessions.get(session, sides.far_node, "x");

    const Id other = sides.sessions.open();
    EXPECT_EQ(sides.read(other, sides.far_node, "x").values, Values{"old"})
        << "a new session must not wait for a value that only another session has seen"
        << cite("3g.4");
    EXPECT_EQ(sides.store.read(sides.far_node, "x").values, Values{"old"})
        << "an eventual read must not wait for a value that a causal session has seen"
        << cite("3g.4");

    sides.store.wait(read);
    const GetResult y = sides.read(session, sides.far_node, "y");
    EXPECT_EQ(y.values, Values{"y"})
        << "a session must still read other keys while its write to one key is unreachable"
        << cite("3g.4");
    for (const Level ignores_it : {Level::eventual, Level::strong}) {
      sides.store.expect_got(sides.store.get(sides.far_node, "x", ignores_it, y.session));
    }

    sides.write(session, sides.far_node, "x", "newest");
    sides.try_to_read(session, sides.far_node, "x");

    world.heal();
    EXPECT_EQ(sides.read(session, sides.far_node, "x").values, (Values{"new", "newest"}))
        << "a causal read must return both concurrent writes of its session" << cite("3g.2");
  });
}

/// The reader can't reach the one fresh replica, but anti-entropy will update the stale ones within
/// the 30 s timeout.
GRADED_TEST(
    Causal, ReadsRetryStaleReplicas, 1,
    "a causal read asks a stale replica again, since it may have been repaired in the meantime" +
        cite("3g.4")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 5, .reads = 1, .writes = 1, .request_timeout = 30s});
    CausalSessions sessions(store);
    const std::vector<NodeId> owners = store.owners("x");
    const NodeId near_node = store.others("x").front();
    const NodeId far_node = store.others("x").back();

    const Id session = sessions.open();
    store.expect_stored(sessions.put(session, near_node, "x", "old"));
    world.run_for(store.repair_bound());
    store.expect_got(sessions.get(session, near_node, "x"));

    cut(world, {owners[0], near_node}, {owners[1], owners[2], far_node});
    store.expect_stored(sessions.put(session, near_node, "x", "new"));

    const std::size_t read = sessions.get(session, far_node, "x");
    world.run_for(1s);
    world.heal();
    cut(world, {owners[0]}, {far_node});
    EXPECT_EQ(store.expect_got(read).values, Values{"new"})
        << "a causal read must wait for a replica with the value that its session wrote"
        << cite("3g.2", "3g.4");
  });
}

/// With the sole owner down, the fallback is empty when the read starts and receives a newer write
/// one second later.
GRADED_TEST(Causal, ReadsRetryStaleFallbacks, 1,
            "a causal read asks a stale fallback again, since it may have received a newer write "
            "in the meantime" +
                cite("3g.4")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 3,
                               .members = 2,
                               .partitions = 2,
                               .replicas = 1,
                               .reads = 1,
                               .writes = 1,
                               .sloppy = true,
                               .request_timeout = 30s,
                               .repair_interval = 1h});
    CausalSessions sessions(store);
    const NodeId owner = store.owners("x").front();
    const NodeId coordinator = store.nodes().back();

    const Id session = sessions.open();
    store.expect_stored(sessions.put(session, owner, "x", "old"));
    store.expect_got(sessions.get(session, owner, "x"));

    world.crash(owner);
    const std::size_t read = sessions.get(sessions.copy_of(session), coordinator, "x");

    world.run_for(1s);
    store.expect_stored(sessions.put(session, coordinator, "x", "new"));
    EXPECT_TRUE(is_success(store.wait(read))) << "a causal read at node " << mention(coordinator)
                                              << " must keep querying, but it failed although a "
                                                 "fallback has had a recent enough value for 20 s"
                                              << cite("3g.4");
  });
}

/// The write exists only as a hint, and all owners respond without it long before the timeout.
GRADED_TEST(Causal, ReadsWaitForAHint, 1,
            "a causal read keeps waiting after all owners have responded, since a fallback may "
            "hold the write" +
                cite("3g.4")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 4,
                               .partitions = 4,
                               .reads = 1,
                               .writes = 1,
                               .sloppy = true,
                               .request_timeout = 30s});
    CausalSessions sessions(store);
    const NodeId fallback = store.others("x").front();

    const Id session = sessions.open();
    world.isolate(fallback);
    store.expect_stored(sessions.put(session, fallback, "x", "new"));

    const std::size_t read = sessions.get(session, store.owners("x").front(), "x");
    world.run_for(1s);
    world.heal();
    EXPECT_EQ(store.expect_got(read).values, Values{"new"})
        << "a causal read must wait for a replica with the value that its session wrote"
        << cite("3g.2", "3g.4");
  });
}

/// The session has written two siblings, and each replica in the read quorum holds just one.
GRADED_TEST(
    Causal, ReadsCombineReplicas, 1,
    "a causal read succeeds if the replicas together have everything that its session has seen" +
        cite("3g.4")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 5, .writes = 1, .repair_interval = 1h});
    CausalSessions sessions(store);
    const std::vector<NodeId> owners = store.owners("x");
    const std::vector<NodeId> others = store.others("x");

    const Id session = sessions.open();
    world.partition({{owners[0], others[0]}, {owners[1], others[1]}});
    store.expect_stored(sessions.put(session, others[0], "x", "one"));
    store.expect_stored(sessions.put(session, others[1], "x", "other"));

    world.heal();
    world.isolate(owners[2]);
    EXPECT_EQ(store.expect_got(sessions.get(session, others[0], "x")).values,
              (Values{"one", "other"}))
        << "a causal read must succeed if the replicas together have all that its session has seen"
        << cite("3g.4");
  });
}

GRADED_TEST(Causal, SessionsHandleAnyKey, 1,
            "a session reads its own writes, whatever bytes the keys contain" + cite("3g.2")) {
  simulate({}, [](World& world) {
    TwoSides sides(world);
    const std::vector<std::string> keys = {
        "",       "x",    std::string("\0a", 2), std::string("\0b", 2),
        "\xff\n", ",=;:", std::string(2000, 'k')};

    const Id session = sides.sessions.open();
    for (const std::string& key : keys)
      sides.write(session, sides.near_node, key, "value of " + key);
    for (const std::string& key : keys) {
      EXPECT_EQ(sides.read(session, sides.far_node, key).values, Values{"value of " + key})
          << "a session must read its own writes, whatever bytes the key has" << cite("3g.2");
    }
  });
}

GRADED_TEST(
    Causal, InvalidSessionsFail, 1,
    "an invalid session makes a causal request end as Failed, while the other levels ignore it" +
        cite("3g.4")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 4});
    const NodeId node = store.nodes().back();
    const std::string session(40, '\xff');
    for (const std::size_t request : {store.get(node, "x", Level::causal, session),
                                      store.put(node, "x", "1", {}, Level::causal, session),
                                      store.del(node, "x", {}, Level::causal, session)}) {
      EXPECT_TRUE(std::holds_alternative<Failed>(store.wait(request)))
          << "a causal request must end as Failed if its session string is invalid" << cite("3g.4");
    }

    store.expect_stored(store.put(node, "x", "2", {}, Level::eventual, session));
    EXPECT_EQ(store.expect_got(store.get(node, "x", Level::strong, session)).values, Values{"2"})
        << "the other levels must ignore the session" << cite("3g.4");
  });
}

GRADED_TEST(Causal, WritesNeedAQuorum, 1,
            "a causal write needs W replicas, just like an eventual one" + cite("3g.4")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 4});
    store.write(store.nodes().back(), "x", "2", {}, Level::causal);
    world.isolate(store.nodes().front());  // a single replica is fewer than W
    store.expect_failure(store.put(store.nodes().front(), "x", "3", {}, Level::causal));
  });
}

}  // namespace
}  // namespace octet::store::grader
