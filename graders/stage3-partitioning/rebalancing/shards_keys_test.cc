// Part 3b: slots move from server to server while clients use them. Begin with plan_test.cc, which
// needs no servers, and continue with this file. Then servers get maps in any order
// (shards_maps_test.cc) and crash during a move (shards_crash_test.cc). The others test costs,
// random faults and every order of events.

#include "graders/stage3-partitioning/rebalancing/shard_cluster.h"

/// Values, versions, expiry times and retries, at one server and after a move (3b.3).
namespace octet::rebalancing::grader {
namespace {

void write_and_read(ShardCluster& cluster, const std::string& key) {
  const std::string binary("\0\xff\n\0", 4);
  EXPECT_EQ(cluster.found(1, key), (Found{std::nullopt, 0})) << "no client has written it";
  EXPECT_EQ(cluster.written(1, Put{key, ""}), 1U);
  EXPECT_EQ(cluster.found(2, key), (Found{"", 1})) << "an empty value is a value";
  EXPECT_EQ(cluster.written(2, Append{key, binary}), 2U);
  EXPECT_EQ(cluster.written(1, Append{key, "b"}), 3U);
  EXPECT_EQ(cluster.found(1, key), (Found{binary + "b", 3}));
  EXPECT_EQ(cluster.written(1, Delete{key}), 4U);
  EXPECT_EQ(cluster.found(2, key), (Found{std::nullopt, 4})) << "a deletion is a write";
  EXPECT_EQ(cluster.written(2, Delete{key}), 5U) << "even if there was nothing to delete";
  EXPECT_EQ(cluster.written(2, Append{key, "c"}), 6U);
  EXPECT_EQ(cluster.found(1, key), (Found{"c", 6}));
  EXPECT_EQ(cluster.written(1, Put{key, "c"}), 7U) << "even if the value stays the same";
  EXPECT_EQ(cluster.written(1, Append{key, ""}), 8U) << "even if the value stays the same";
}

/// Sends requests to the only server.
class SingleServer {
 public:
  explicit SingleServer(World& world) : cluster_(world, {6}, assigned_to({6}, 3)) {}

  Result operator()(std::uint64_t client, std::uint64_t number, const Operation& operation) {
    return cluster_.ask_until_done(6, {client, number}, operation);
  }
  /// Sends the request once. Any answer will do.
  void send_once(RequestId id, const Operation& operation) { cluster_.ask(6, id, operation); }

 private:
  ShardCluster cluster_;
};

/// A client retries a request whose key has been deleted or has expired since.
void ask_again_for_what_is_gone(World& world) {
  SingleServer ask(world);
  EXPECT_EQ(ask(901, 1, Append{"gone", "a"}), Result(Written{1}));
  EXPECT_EQ(ask(902, 1, Delete{"gone"}), Result(Written{2}));
  EXPECT_EQ(ask(901, 1, Append{"gone", "a"}), Result(Written{1}))
      << "a retry after the deletion must get its first answer (3b.3)";
  EXPECT_EQ(ask(903, 1, Put{"gone", "b"}), Result(Written{3}));
  EXPECT_EQ(ask(901, 1, Append{"gone", "a"}), Result(Written{1}))
      << "a retry after the Put must get its first answer (3b.3)";
  EXPECT_EQ(ask(902, 1, Delete{"gone"}), Result(Written{2}))
      << "a retry after the Put must get its first answer (3b.3)";
  EXPECT_EQ(ask(904, 1, Get{"gone"}), Result(Found{"b", 3}));

  const Operation brief = Put{"brief", "a", WallTime(world.now() + 1s)};
  EXPECT_EQ(ask(901, 2, brief), Result(Written{1}));
  world.run_for(2s);
  EXPECT_EQ(ask(901, 2, brief), Result(Written{1}))
      << "a retry must get its first answer even if the value has expired (3b.3)";
  EXPECT_EQ(ask(902, 2, Append{"brief", "b"}), Result(Written{2}));
  EXPECT_EQ(ask(901, 2, brief), Result(Written{1}))
      << "a retry after the Append must get its first answer (3b.3)";
  EXPECT_EQ(ask(904, 2, Get{"brief"}), Result(Found{"b", 2}));
}

/// Clients and requests whose numbers differ only in their upper bits, or are 0.
void ask_with_unusual_numbers(World& world) {
  SingleServer ask(world);
  constexpr std::uint64_t far = std::uint64_t{1} << 32;
  EXPECT_EQ(ask(901, 3, Append{"wide", "a"}), Result(Written{1}));
  EXPECT_EQ(ask(901 + far, 3, Append{"wide", "b"}), Result(Written{2}))
      << "this is a request of another client (3b.3)";
  EXPECT_EQ(ask(901, 3 + far, Append{"wide", "c"}), Result(Written{3}))
      << "this is a new request (3b.3)";
  EXPECT_EQ(ask(902, 1, Get{"wide"}), Result(Found{"abc", 3}));
  for (int time = 0; time < 2; ++time) {
    EXPECT_EQ(ask(901, UINT64_MAX, Append{"wide", "d"}), Result(Written{4}))
        << "request numbers use all their 64 bits (3b.9)";
    EXPECT_EQ(ask(903, 0, Append{"none", "a"}), Result(Written{1}))
        << "a client may begin with request number 0 (3b.3)";
    EXPECT_EQ(ask(0, 1, Append{"none", "b"}), Result(Written{2}))
        << "0 is a client like any other (3b.3)";
  }
}

/// Values expire by the wall clock, which is a day ahead here. Each Put sets a new expiry time.
void change_expiry_times(World& world) {
  SingleServer ask(world);
  world.jump_clock(6, 24h);
  const WallTime begin(world.now() + 24h);
  ask(901, 1, Put{"longer", "a", begin + 1h});
  ask(901, 2, Put{"longer", "a", begin + 3h});
  ask(901, 3, Put{"shorter", "a", begin + 3h});
  ask(901, 4, Put{"shorter", "a", begin + 1h});
  world.run_for(2h).crash(6).restart(6);
  EXPECT_EQ(ask(901, 5, Get{"longer"}), Result(Found{"a", 2}))
      << "the last Put says when it expires";
  ask(901, 6, Append{"shorter", ""});
  EXPECT_EQ(ask(901, 7, Get{"shorter"}), Result(Found{"", 3}))
      << "it had expired before the Append";
  ask(901, 8, Put{"longer", "b", begin});
  EXPECT_EQ(ask(901, 9, Get{"longer"}), Result(Found{std::nullopt, 3}))
      << "a Put replaces the value, even if its expiry time has passed";
  ask(901, 10, Put{"zero", "a", WallTime()});
  EXPECT_EQ(ask(901, 11, Get{"zero"}), Result(Found{std::nullopt, 1})) << "0 is an expiry time";
}

GRADED_TEST(Shards, KeysHaveVersions, 1,
            "each write takes effect once and raises the key's version by one, and expired values "
            "are gone (3b.3)") {
  for (const std::size_t size : {1U, 2U, 5U}) {
    simulate(once, [=](World& world) {
      const auto servers = ids_of_size(size);
      ShardCluster cluster(world, servers, assigned_to(servers, 7));
      for (const std::string& key : {std::string(), std::string("\0k", 2), std::string(300, 'k')}) {
        write_and_read(cluster, key);
      }
      cluster.written(1, Put{"large", std::string(200'000, 'x')});
      EXPECT_EQ(cluster.found(1, "large").value->size(), 200'000U);
    });
  }
  simulate(once, ask_again_for_what_is_gone);
  simulate(once, ask_with_unusual_numbers);
  simulate(once, change_expiry_times);
  simulate(once, [](World& world) {
    SingleServer ask(world);
    EXPECT_EQ(ask(901, 1, Append{"once", "a"}), Result(Written{1}));
    EXPECT_EQ(ask(901, 1, Append{"once", "a"}), Result(Written{1}))
        << "a retry must get its first answer (3b.3)";
    EXPECT_EQ(ask(902, 1, Append{"once", "b"}), Result(Written{2}))
        << "this is a request of another client (3b.3)";
    EXPECT_EQ(ask(901, 2, Append{"once", "c"}), Result(Written{3}))
        << "this is a new request (3b.3)";
    EXPECT_EQ(ask(902, 1, Append{"once", "b"}), Result(Written{2}))
        << "a retry must get its first answer even if other clients wrote since (3b.3)";
    ask.send_once({901, 1}, Append{"once", "a"});
    EXPECT_EQ(ask(903, 1, Get{"once"}), Result(Found{"abc", 3}))
        << "a retry that arrives after a later request must change nothing (3b.3)";

    const Duration due = world.now() + 1s;
    ask(904, 1, Put{"due", "a", WallTime(due)});
    EXPECT_EQ(ask(904, 2, Append{"due", "b"}), Result(Written{2}));
    EXPECT_EQ(ask(903, 2, Get{"due"}), Result(Found{"ab", 2})) << "it has not expired yet";
    world.run_for(due - world.now());
    EXPECT_EQ(ask(903, 3, Get{"due"}), Result(Found{std::nullopt, 2}))
        << "it expires exactly at that time, and its version stays";
    EXPECT_EQ(ask(904, 3, Append{"due", "c"}), Result(Written{3}));
    world.run_for(1h);
    EXPECT_EQ(ask(903, 4, Get{"due"}), Result(Found{"c", 3})) << "the new value does not expire";
    ask(904, 4, Put{"due", "d", WallTime(world.now() + 1h)});
    ask(904, 5, Put{"due", "e"});
    world.run_for(2h);
    EXPECT_EQ(ask(903, 5, Get{"due"}), Result(Found{"e", 5})) << "the last Put has no expiry";
    ask(904, 6, Put{"due", "f", WallTime(world.now() + 1h)});
    ask(904, 7, Delete{"due"});
    ask(904, 8, Append{"due", "g"});
    world.run_for(2h);
    EXPECT_EQ(ask(903, 6, Get{"due"}), Result(Found{"g", 8}))
        << "a Delete removes the expiry time, too, so the Append makes a value that does not "
           "expire";

    EXPECT_EQ(ask(902, 1, Append{"once", "b"}), Result(Written{2}))
        << "a retry must get its first answer even after hours (3b.3)";

    constexpr std::uint64_t many_clients = 100;
    for (int time = 0; time < 2; ++time) {
      for (std::uint64_t client = 1; client <= many_clients; ++client) {
        EXPECT_EQ(ask(client, 1, Append{"crowd", "x"}), Result(Written{client}))
            << "client " << client << " has sent only this request (3b.3)";
      }
    }
  });
}

void move_many_keys(World& world) {
  constexpr int many = 300;
  ShardCluster cluster(world, {21, 4}, assigned_to({21}, 1));
  const auto key = [](int number) { return "key " + std::to_string(number); };
  for (int i = 0; i < many; ++i) cluster.written(1, Put{key(i), std::to_string(i)});
  cluster.announce_and_settle(reassigned(cluster.initial_map(), {4}));
  for (int i = 0; i < many; ++i) {
    EXPECT_EQ(cluster.found(2, key(i)), (Found{std::to_string(i), 1})) << "of " << key(i);
  }
}

GRADED_TEST(Shards, MetadataMovesWithKeys, 1,
            "versions, deletions and expiry times are the same after a move, however long it takes "
            "(3b.3)") {
  simulate(once, move_many_keys);
  simulate(twice, [](World& world) {
    const NodeId from = 21;
    const NodeId to = 4;
    ShardCluster cluster(world, {from, to}, assigned_to({from}, 2));
    const SlotMap& initial_map = cluster.initial_map();
    const auto key = [&](int number) { return key_in(initial_map, Slot{1}, number); };
    std::uint64_t asked = 0;
    const auto ask = [&](NodeId server, const Operation& operation) {
      return cluster.ask_until_done(server, {901, ++asked}, operation);
    };
    for (const char* value : {"a", "b", "c"}) ask(from, Put{key(0), value});
    ask(from, Put{key(1), "a"});
    ask(from, Delete{key(1)});
    ask(from, Put{key(2), "a", WallTime(world.now() + 8s)});
    ask(from, Put{key(3), "a", WallTime(world.now() + 1h)});
    ask(from, Put{key(4), "a", WallTime(world.now())});
    ask(from, Put{key(5), std::string("\0", 1)});
    // The move takes five seconds.
    world.crash(to);
    const SlotMap next = reassigned(initial_map, {to});
    cluster.announce(next);
    world.run_for(5s).restart(to);
    cluster.announce(next);
    cluster.wait_until_settled(next);

    EXPECT_EQ(ask(to, Get{key(0)}), Result(Found{"c", 3}));
    EXPECT_EQ(ask(to, Get{key(1)}), Result(Found{std::nullopt, 2})) << "it was deleted";
    EXPECT_EQ(ask(to, Put{key(1), "b"}), Result(Written{3})) << "versions must continue";
    EXPECT_EQ(ask(to, Get{key(2)}), Result(Found{"a", 1})) << "it has not expired yet";
    EXPECT_EQ(ask(to, Get{key(3)}), Result(Found{"a", 1})) << "it has not expired yet";
    EXPECT_EQ(ask(to, Append{key(3), "b"}), Result(Written{2}));
    EXPECT_EQ(ask(to, Get{key(4)}), Result(Found{std::nullopt, 1})) << "it expired before the move";
    EXPECT_EQ(ask(to, Append{key(4), "b"}), Result(Written{2})) << "its version stays";
    EXPECT_EQ(ask(to, Get{key(4)}), Result(Found{"b", 2})) << "the new value does not expire";
    EXPECT_EQ(ask(to, Get{key(5)}), Result(Found{std::string("\0", 1), 1}));
    world.run_for(4s);
    EXPECT_EQ(ask(to, Get{key(2)}), Result(Found{std::nullopt, 1})) << "it has expired by now";
    EXPECT_EQ(ask(to, Get{key(3)}), Result(Found{"ab", 2})) << "it has not expired yet";
    world.jump_clock(to, 1h);
    EXPECT_EQ(ask(to, Get{key(3)}), Result(Found{std::nullopt, 2}))
        << "it has expired by the wall clock of the new owner";
    EXPECT_EQ(ask(to, Get{key(0)}), Result(Found{"c", 3}));
  });
}

GRADED_TEST(
    Shards, RetryAtTheNewOwner, 1,
    "a request that is retried at the new owner of its slot still takes effect only once (3b.3)") {
  simulate(twice, [](World& world) {
    const auto servers = ids_of_size(3);
    ShardCluster cluster(world, servers, assigned_to({servers[0]}, 3));
    SlotMap map = cluster.initial_map();
    const std::string key = key_in(map, Slot{1});
    const std::string other = key_in(map, Slot{1}, 1);
    const std::string elsewhere = key_in(map, Slot{2});
    const auto ask = [&](std::uint64_t client, std::uint64_t number, const Operation& operation) {
      return cluster.ask_until_done(owner_of(map, Slot{1}), {client, number}, operation);
    };
    EXPECT_EQ(ask(901, 1, Put{other, "x"}), Result(Written{1}));
    EXPECT_EQ(ask(901, 2, Append{key, "a"}), Result(Written{1}));
    EXPECT_EQ(ask(902, 2, Append{key, "b"}), Result(Written{2}));
    EXPECT_EQ(ask(903, 7, Delete{other}), Result(Written{2}));
    EXPECT_EQ(cluster.ask_until_done(servers[0], {904, 9}, Append{elsewhere, "z"}),
              Result(Written{1}));
    // The slot goes to each of the others, and back.
    for (const std::size_t to : {1U, 2U, 0U, 1U}) {
      map = changed(map, {{Slot{1}, servers[to]}});
      cluster.announce_and_settle(map);
      if (to != 0) world.crash(servers[to]).restart(servers[to]);
      EXPECT_EQ(ask(901, 2, Append{key, "a"}), Result(Written{1}))
          << "this request was already done at " << name(servers[0]);
      EXPECT_EQ(ask(902, 2, Append{key, "b"}), Result(Written{2}))
          << "this request was already done at " << name(servers[0]);
      EXPECT_EQ(ask(903, 7, Delete{other}), Result(Written{2}))
          << "this request was already done at " << name(servers[0]);
    }
    EXPECT_EQ(ask(905, 1, Get{key}), Result(Found{"ab", 2}));
    EXPECT_EQ(ask(904, 10, Append{key, "c"}), Result(Written{3})) << "this one is new";
    EXPECT_EQ(ask(901, 3, Append{key, "d"}), Result(Written{4})) << "this one is new";
    EXPECT_EQ(ask(905, 2, Get{key}), Result(Found{"abcd", 4}));
  });
  // The slot moves 300 times.
  simulate(once, [](World& world) {
    ShardCluster cluster(world, {21, 4}, assigned_to({21}, 1));
    SlotMap map = cluster.initial_map();
    cluster.written(1, Append{key_in(map, Slot{0}), "a"});
    for (int move = 0; move < 300; ++move) {
      map = reassigned(map, {owner_of(map, Slot{0}) == NodeId(21) ? 4U : 21U});
      cluster.announce_and_settle(map);
    }
    EXPECT_EQ(cluster.found(2, key_in(map, Slot{0}, 0)), (Found{"a", 1}));
  });
}

}  // namespace
}  // namespace octet::rebalancing::grader
