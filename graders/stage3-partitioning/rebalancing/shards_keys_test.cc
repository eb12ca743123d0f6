// Part 3b: moving slots between servers while clients use them. Start with plan_test.cc, which
// doesn't need servers, and continue with this file, out-of-order maps (shards_maps_test.cc) and
// crashes (shards_crash_test.cc). The remaining files cover costs, random faults and model
// checking.

#include "graders/stage3-partitioning/rebalancing/shard_cluster.h"

/// Values, versions, expiry times and retries, at one server and after a move (3b.3).
namespace octet::rebalancing::grader {
namespace {

// The clients whose requests have explicit ids. In a request, the number follows the client.
constexpr std::uint64_t alice = 901;
constexpr std::uint64_t bob = 902;
constexpr std::uint64_t carol = 903;
constexpr std::uint64_t dave = 904;
constexpr std::uint64_t erin = 905;

void write_and_read(ShardCluster& cluster, const std::string& key) {
  const std::string binary("\0\xff\n\0", 4);
  cluster.expect(1, Get{key}, Found{std::nullopt, 0}, "no client has written it");
  cluster.expect(1, Put{key, ""}, Written{1});
  cluster.expect(2, Get{key}, Found{"", 1}, "an empty value is not the same as a missing one");

  cluster.expect(2, Append{key, binary}, Written{2});
  cluster.expect(1, Append{key, "b"}, Written{3});
  cluster.expect(1, Get{key}, Found{binary + "b", 3});

  cluster.expect(1, Delete{key}, Written{4});
  cluster.expect(2, Get{key}, Found{std::nullopt, 4}, "a deletion is a write");
  cluster.expect(2, Delete{key}, Written{5}, "deleting an absent key is also a write");
  cluster.expect(2, Append{key, "c"}, Written{6});
  cluster.expect(1, Get{key}, Found{"c", 6});

  cluster.expect(1, Put{key, "c"}, Written{7},
                 "a write increments the version even if the value stays the same");
  cluster.expect(1, Append{key, ""}, Written{8},
                 "a write increments the version even if the value stays the same");
}

GRADED_TEST(Shards, KeysHaveVersions, 3,
            "each write, including a deletion, increments the version of its key by one" +
                cite("3b.3")) {
  for (const std::size_t size : {1U, 2U, 5U}) {
    simulate(once, [=](World& world) {
      const auto servers = ids_of_size(size);
      ShardCluster cluster(world, servers, assigned_to(servers, /*slots=*/7));
      for (const std::string& key : {std::string(), std::string("\0k", 2), std::string(300, 'k')}) {
        write_and_read(cluster, key);
      }

      cluster.written(1, Put{"large", std::string(200'000, 'x')});
      EXPECT_EQ(cluster.found(1, "large").value->size(), 200'000U)
          << "a large value must be read as it was written" << cite("3b.1")
          << cluster.about_last_response();
    });
  }
}

/// Single-server cluster for sending requests with explicit ids.
class SingleServer {
 public:
  explicit SingleServer(World& world) : cluster_(world, {6}, assigned_to({6}, /*slots=*/3)) {}

  Result operator()(std::uint64_t client, std::uint64_t number, const Operation& operation) {
    return cluster_.ask_until_done(6, {client, number}, operation);
  }
  void expect(std::uint64_t client, std::uint64_t number, const Operation& operation,
              const Result& expected, const Violation& why = one_version_each) {
    cluster_.expect_at(6, {client, number}, operation, expected, why);
  }

  /// Sends the request once and accepts any response.
  void send_once(RequestId id, const Operation& operation) { cluster_.ask(6, id, operation); }

 private:
  ShardCluster cluster_;
};

GRADED_TEST(
    Shards, RetriesTakeEffectOnce, 3,
    "a retried write gets its original response and takes effect only once, even hours later" +
        cite("3b.3")) {
  simulate(once, [](World& world) {
    SingleServer ask(world);
    ask.expect(alice, 1, Append{"once", "a"}, Written{1});
    ask.expect(alice, 1, Append{"once", "a"}, Written{1}, "a retry must get its first response");
    ask.expect(bob, 1, Append{"once", "b"}, Written{2},
               "the same request number from a different client is not a retry");
    ask.expect(alice, 2, Append{"once", "c"}, Written{3}, "this is a new request");
    ask.expect(bob, 1, Append{"once", "b"}, Written{2},
               "a retry must get its first response even if other clients wrote since");
    ask.send_once({alice, 1}, Append{"once", "a"});
    ask.expect(carol, 1, Get{"once"}, Found{"abc", 3},
               "a retry that arrives after a later request must change nothing");

    world.run_for(5h + 1s);
    ask.expect(bob, 1, Append{"once", "b"}, Written{2},
               "a retry must get its first response even after hours");

    constexpr std::uint64_t many_clients = 100;
    for (int time = 0; time < 2; ++time) {
      for (std::uint64_t client = 1; client <= many_clients; ++client) {
        ask.expect(client, 1, Append{"crowd", "x"}, Written{client},
                   "each client's request must take effect exactly once");
      }
    }
  });
}

GRADED_TEST(Shards, ValuesExpire, 2,
            "a value disappears exactly at its expiry time, but the key keeps its version" +
                cite("3b.3")) {
  simulate(once, [](World& world) {
    SingleServer ask(world);
    const Duration due = world.now() + 1s;
    ask(dave, 1, Put{"due", "a", WallTime(due)});
    ask.expect(dave, 2, Append{"due", "b"}, Written{2});
    ask.expect(carol, 2, Get{"due"}, Found{"ab", 2}, "it has not expired yet");

    world.run_for(due - world.now());
    ask.expect(carol, 3, Get{"due"}, Found{std::nullopt, 2},
               "it expires exactly at that time, and its version stays");
    ask.expect(dave, 3, Append{"due", "c"}, Written{3});
    world.run_for(1h);
    ask.expect(carol, 4, Get{"due"}, Found{"c", 3}, "the new value does not expire");

    ask(dave, 4, Put{"due", "d", WallTime(world.now() + 1h)});
    ask(dave, 5, Put{"due", "e"});
    world.run_for(2h);
    ask.expect(carol, 5, Get{"due"}, Found{"e", 5}, "the last Put has no expiry");

    ask(dave, 6, Put{"due", "f", WallTime(world.now() + 1h)});
    ask(dave, 7, Delete{"due"});
    ask(dave, 8, Append{"due", "g"});
    world.run_for(2h);
    ask.expect(carol, 6, Get{"due"}, Found{"g", 8},
               "a Delete removes the expiry time, too, so the Append makes a value that does not "
               "expire");
  });
}

/// Setting the wall clock a day ahead catches solutions that expire values using the monotonic
/// clock.
GRADED_TEST(Shards, APutSetsTheExpiryTime, 1,
            "each Put replaces the expiry time, which is measured by the wall clock and survives a "
            "restart" +
                cite("3b.3")) {
  simulate(once, [](World& world) {
    SingleServer ask(world);
    world.jump_clock(6, 24h);
    const WallTime begin(world.now() + 24h);
    ask(alice, 1, Put{"longer", "a", begin + 1h});
    ask(alice, 2, Put{"longer", "a", begin + 3h});
    ask(alice, 3, Put{"shorter", "a", begin + 3h});
    ask(alice, 4, Put{"shorter", "a", begin + 1h});

    world.run_for(2h);
    ask.expect(bob, 1, Get{"longer"}, Found{"a", 2},
               "the latest Put determines when the value expires");

    world.crash(6);
    world.restart(6);
    ask.expect(alice, 5, Get{"longer"}, Found{"a", 2},
               "the server returned that just before its crash, and a restart must not change it");
    ask(alice, 6, Append{"shorter", ""});
    ask.expect(alice, 7, Get{"shorter"}, Found{"", 3}, "it had expired before the Append");

    ask(alice, 8, Put{"longer", "b", begin});
    ask.expect(alice, 9, Get{"longer"}, Found{std::nullopt, 3},
               "a Put replaces the value, even if its expiry time has passed");

    ask(alice, 10, Put{"zero", "a", WallTime()});
    ask.expect(alice, 11, Get{"zero"}, Found{std::nullopt, 1},
               "an expiry time of 0 is in the past and does not mean \"never\"");
  });
}

GRADED_TEST(
    Shards, RetriesAfterTheValueIsGone, 1,
    "a retry gets its original response even if the value has since been deleted or has expired" +
        cite("3b.3")) {
  simulate(once, [](World& world) {
    SingleServer ask(world);
    ask.expect(alice, 1, Append{"gone", "a"}, Written{1});
    ask.expect(bob, 1, Delete{"gone"}, Written{2});
    ask.expect(alice, 1, Append{"gone", "a"}, Written{1},
               "a retry after the deletion must get its first response");

    ask.expect(carol, 1, Put{"gone", "b"}, Written{3});
    ask.expect(alice, 1, Append{"gone", "a"}, Written{1},
               "a retry after the Put must get its first response");
    ask.expect(bob, 1, Delete{"gone"}, Written{2},
               "a retry after the Put must get its first response");
    ask.expect(dave, 1, Get{"gone"}, Found{"b", 3});

    const Operation brief = Put{"brief", "a", WallTime(world.now() + 1s)};
    ask.expect(alice, 2, brief, Written{1});
    world.run_for(2s);
    ask.expect(alice, 2, brief, Written{1},
               "a retry must get its first response even if the value has expired");
    ask.expect(bob, 2, Append{"brief", "b"}, Written{2});
    ask.expect(alice, 2, brief, Written{1}, "a retry after the Append must get its first response");
    ask.expect(dave, 2, Get{"brief"}, Found{"b", 2});
  });
}

/// Uses ids that are 0 or that collide when truncated to 32 bits.
GRADED_TEST(Shards, UnusualRequestIds, 1,
            "client ids and request numbers may be 0 and use all 64 bits" + cite("3b.3", "3b.9")) {
  simulate(once, [](World& world) {
    SingleServer ask(world);
    constexpr std::uint64_t far = std::uint64_t{1} << 32;
    ask.expect(alice, 3, Append{"wide", "a"}, Written{1});
    ask.expect(alice + far, 3, Append{"wide", "b"}, Written{2},
               "client ids that differ only in their upper bits are different clients");
    ask.expect(alice, 3 + far, Append{"wide", "c"}, Written{3}, "this is a new request");
    ask.expect(bob, 1, Get{"wide"}, Found{"abc", 3});

    for (int time = 0; time < 2; ++time) {
      ask.expect(alice, UINT64_MAX, Append{"wide", "d"}, Written{4},
                 "request numbers use all their 64 bits" + cite("3b.9"));
      ask.expect(carol, 0, Append{"none", "a"}, Written{1},
                 "a client may begin with request number 0");
      ask.expect(0, 1, Append{"none", "b"}, Written{2}, "0 is a valid client id");
    }
  });
}

GRADED_TEST(Shards, MetadataMovesWithKeys, 3,
            "versions, deletions and expiry times survive a move, however long it takes" +
                cite("3b.3")) {
  simulate(twice, [](World& world) {
    const NodeId from = 21;
    const NodeId to = 4;
    ShardCluster cluster(world, {from, to}, assigned_to({from}, /*slots=*/2));
    const SlotMap& initial_map = cluster.initial_map();
    const auto key = [&](int number) { return key_in(initial_map, Slot{1}, number); };

    std::uint64_t asked = 0;
    const auto ask = [&](NodeId server, const Operation& operation) {
      return cluster.ask_until_done(server, {alice, ++asked}, operation);
    };
    const auto expect = [&](NodeId server, const Operation& operation, const Result& expected,
                            const Violation& why = "a key must move with its value and version") {
      cluster.expect_at(server, {alice, ++asked}, operation, expected, why);
    };

    for (const char* value : {"a", "b", "c"}) ask(from, Put{key(0), value});
    ask(from, Put{key(1), "a"});
    ask(from, Delete{key(1)});
    ask(from, Put{key(2), "a", WallTime(world.now() + 10s)});
    ask(from, Put{key(3), "a", WallTime(world.now() + 1h)});
    ask(from, Put{key(4), "a", WallTime(world.now())});
    ask(from, Put{key(5), std::string("\0", 1)});

    // Stall the move for 5 s, which must not postpone the expiry of key 2 at 10 s. That leaves the
    // move the 4 s that 3b.7 allows.
    world.crash(to);
    const SlotMap next = reassigned(initial_map, {to});
    cluster.announce(next);
    world.run_for(5s);
    world.restart(to);
    cluster.announce_and_settle(next);

    expect(to, Get{key(0)}, Found{"c", 3});
    expect(to, Get{key(1)}, Found{std::nullopt, 2}, "it was deleted");
    expect(to, Put{key(1), "b"}, Written{3}, "a deleted key must keep its version when it moves");
    expect(to, Get{key(2)}, Found{"a", 1}, "it has not expired yet");
    expect(to, Get{key(3)}, Found{"a", 1}, "it has not expired yet");
    expect(to, Append{key(3), "b"}, Written{2});
    expect(to, Get{key(4)}, Found{std::nullopt, 1}, "it expired before the move");
    expect(to, Append{key(4), "b"}, Written{2},
           "an expired key must keep its version when it moves");
    expect(to, Get{key(4)}, Found{"b", 2}, "the new value does not expire");
    expect(to, Get{key(5)}, Found{std::string("\0", 1), 1});

    world.run_for(11s - world.now());
    expect(to, Get{key(2)}, Found{std::nullopt, 1}, "it has expired by now");
    expect(to, Get{key(3)}, Found{"ab", 2}, "it has not expired yet");

    world.jump_clock(to, 1h);
    expect(to, Get{key(3)}, Found{std::nullopt, 2},
           "it has expired by the wall clock of the new owner");
    expect(to, Get{key(0)}, Found{"c", 3});
  });
}

GRADED_TEST(Shards, EveryKeyMoves, 2,
            "a slot with hundreds of keys moves without losing any" + cite("3b.1")) {
  simulate(once, [](World& world) {
    constexpr int many = 300;
    ShardCluster cluster(world, {21, 4}, assigned_to({21}, /*slots=*/1));
    const auto key = [](int number) { return "key " + std::to_string(number); };

    for (int i = 0; i < many; ++i) cluster.written(1, Put{key(i), std::to_string(i)});
    cluster.announce_and_settle(reassigned(cluster.initial_map(), {4}));

    for (int i = 0; i < many; ++i) {
      cluster.expect(2, Get{key(i)}, Found{std::to_string(i), 1},
                     "a move must lose no key" + cite("3b.1"));
    }
  });
}

GRADED_TEST(Shards, RetryAtTheNewOwner, 3,
            "a request that is retried at the new owner of its slot still takes effect only once" +
                cite("3b.3")) {
  simulate(twice, [](World& world) {
    const auto servers = ids_of_size(3);
    ShardCluster cluster(world, servers, assigned_to({servers[0]}, /*slots=*/3));
    SlotMap map = cluster.initial_map();
    const std::string key = key_in(map, Slot{1});
    const std::string other = key_in(map, Slot{1}, 1);
    const std::string elsewhere = key_in(map, Slot{2});
    const auto expect = [&](std::uint64_t client, std::uint64_t number, const Operation& operation,
                            const Result& expected, const Violation& why = one_version_each) {
      cluster.expect_at(owner_of(map, Slot{1}), {client, number}, operation, expected, why);
    };

    expect(alice, 1, Put{other, "x"}, Written{1});
    expect(alice, 2, Append{key, "a"}, Written{1});
    expect(bob, 2, Append{key, "b"}, Written{2});
    expect(carol, 7, Delete{other}, Written{2});
    cluster.expect_at(servers[0], {dave, 9}, Append{elsewhere, "z"}, Written{1});

    // Move the slot through all servers, retrying the same requests at each.
    for (const std::size_t to : {1U, 2U, 0U, 1U}) {
      map = changed(map, {{Slot{1}, servers[to]}});
      cluster.announce_and_settle(map);
      if (to != 0) {
        world.crash(servers[to]);
        world.restart(servers[to]);
      }
      expect(alice, 2, Append{key, "a"}, Written{1},
             "a retry must get the response that the original owner gave");
      expect(bob, 2, Append{key, "b"}, Written{2},
             "a retry must get the response that the original owner gave");
      expect(carol, 7, Delete{other}, Written{2},
             "a retry must get the response that the original owner gave");
    }

    expect(erin, 1, Get{key}, Found{"ab", 2});
    expect(dave, 10, Append{key, "c"}, Written{3}, "this is a new request, not a retry");
    expect(alice, 3, Append{key, "d"}, Written{4}, "this is a new request, not a retry");
    expect(erin, 2, Get{key}, Found{"abcd", 4});
  });
}

GRADED_TEST(Shards, ASlotMovesManyTimes, 1,
            "a slot can move back and forth 300 times" + cite("3b.7")) {
  simulate(once, [](World& world) {
    ShardCluster cluster(world, {21, 4}, assigned_to({21}, /*slots=*/1));
    SlotMap map = cluster.initial_map();
    cluster.written(1, Append{key_in(map, Slot{0}), "a"});

    for (int move = 0; move < 300; ++move) {
      map = reassigned(map, {owner_of(map, Slot{0}) == NodeId(21) ? 4U : 21U});
      cluster.announce_and_settle(map);
    }
    cluster.expect(2, Get{key_in(map, Slot{0}, 0)}, Found{"a", 1});
  });
}

}  // namespace
}  // namespace octet::rebalancing::grader
