#include <map>
#include <string>
#include <vector>

#include "graders/stage3-partitioning/repair/away.h"

/// Tests how fallbacks store, hand off and delete hints. See hints_durability_test.cc for crashes.
namespace octet::store::grader {
namespace {

void hint_and_hand_off(World& world, std::uint32_t replicas, std::uint32_t others) {
  OwnerAway store(world, write_all(replicas, replicas + others));
  const NodeId writer = replicas == 1 ? store.non_owners.front() : store.writer;
  const NodeId other_writer = replicas == 1 ? store.non_owners.back() : store.replicas[1];
  const std::string deleted = store.key("deleted");
  const std::string two = store.key("two");
  const std::map<std::string, std::string> puts = {
      {"", "no key"},
      {store.key(std::string("\0\xff", 2)), ""},
      {store.key(std::string(3000, 'k')), std::string(9000, 'v')},
      {two, "a"}};

  store.write(writer, deleted, "old");
  world.run_for(store.request_bound());
  const std::string context = store.read(store.away, deleted).context;

  world.isolate(store.away);
  store.remove(writer, deleted, context);
  for (const auto& [key, value] : puts) {
    store.write(writer, key, value);
    expect_hinted(store, key, "the write was Stored while the slot's owner was away");

    // A different fallback or replica might serve the read.
    if (replicas > 1 || others > 1) continue;
    EXPECT_EQ(store.read(writer, key).values, Values{value})
        << "the read must return the value, since the only fallback holds it as a hint"
        << cite("3e.7");
  }
  store.write(other_writer, two, "b");

  store.reconnect_owner();
  const Violation why = "a fallback has a hint for it" + cite("3f.2");
  for (const auto& [key, value] : puts) {
    const Values all = key == two ? Values{"a", "b"} : Values{value};
    wait_until_held(store, store.away, key, all, why);
  }
  wait_until_held(store, store.away, deleted, {}, why);
  store.drain_hints();
}

GRADED_TEST(Hints, HandoffToTheOwner, 3,
            "an owner that was away receives its missed writes from the fallbacks, which then drop "
            "their hints" +
                cite("3f.2")) {
  for (const std::uint32_t replicas : {1U, 3U}) {
    for (const std::uint32_t others : {1U, 3U}) simulate({}, hint_and_hand_off, replicas, others);
  }
}

/// One fallback holds hints for two owners. The first returns while the second is still unreachable
/// and accumulating new hints.
void reconnect_owners_in_turn(World& world, std::size_t first) {
  OwnerAway store(world, write_all(/*replicas=*/1, /*nodes=*/3));
  const auto& nodes = store.nodes();
  const std::vector<NodeId> away = {nodes[first], nodes[3 - first]};
  const auto key_of = [&](NodeId owner, std::string key = "") {
    while (store.owners(key).front() != owner) key += '+';
    return key;
  };

  world.isolate(away[0]);
  world.isolate(away[1]);
  for (const NodeId owner : away) store.write(nodes[0], key_of(owner), "v");

  world.heal();
  world.isolate(away[1]);
  for (Duration at = 0ms; at < store.repair_bound(); at += 300ms) {
    world.at(world.now() + at, [&] {
      const bool is_done = !local_values(store, away[0], key_of(away[0])).empty();
      if (!is_done) store.put(nodes[0], key_of(away[1], std::to_string(store.requests())), "v");
    });
  }
  wait_until_held(
      store, away[0], key_of(away[0]), {"v"},
      "it is back and must not wait for another owner that is still away" + cite("3f.2"));

  world.heal();
  wait_until_held(store, away[1], key_of(away[1]), {"v"},
                  "this owner is reachable again and must receive its hints" + cite("3f.2"));
  store.drain_hints();
}

GRADED_TEST(Hints, OwnersAreIndependent, 1,
            "a busy fallback hands off hints to an owner that is back, even while another owner is "
            "still away" +
                cite("3f.2")) {
  for (const std::size_t first : {1U, 2U}) simulate({}, reconnect_owners_in_turn, first);
}

/// Only one owner can reach the fallback, leaving the other to rely on anti-entropy.
GRADED_TEST(
    Hints, SpreadByAntiEntropy, 1,
    "a value that one owner receives as a hint reaches the other owners through anti-entropy" +
        cite("3f.2", "3f.4")) {
  simulate({}, [](World& world) {
    OwnerAway store(
        world,
        {.nodes = 3, .partitions = 3, .replicas = 2, .reads = 1, .writes = 1, .sloppy = true});

    for (const NodeId owner : store.replicas) world.isolate(owner);
    store.write(store.fallback, "", "hinted");
    const bool is_first = !hint_holders(store, slots_of(store.map(), "").front(), "").empty();
    const NodeId gets_it = store.replicas[is_first ? 0 : 1];
    const NodeId other = store.replicas[is_first ? 1 : 0];

    world.heal();
    cut(world, {store.fallback}, {other});
    wait_until_held(store, gets_it, "", {"hinted"}, "a fallback has a hint for it" + cite("3f.2"));
    wait_until_held(store, other, "", {"hinted"},
                    "the other replica has that value" + cite("3f.4"));
  });
}

/// Queues a small hint behind one of 1.5 MB.
GRADED_TEST(
    Hints, LargeValuesAreHandedOff, 1,
    "a fallback hands off a value that is larger than a batch, along with the hints after it" +
        cite("3f.2")) {
  grading::simulate_untraced({}, [](World& world) {
    const std::string large(1'500'000, 'v');
    OwnerAway store(world, write_all(/*replicas=*/1, /*nodes=*/2));
    const std::string behind = store.key("behind");

    world.isolate(store.away);
    store.write(store.fallback, "", large);
    store.write(store.fallback, behind, "short");

    world.heal();
    wait_until_held(store, store.away, behind, {"short"},
                    "a fallback has a hint for it" + cite("3f.2"));
    wait_for_handoff(store);
    EXPECT_EQ(store.read(store.away, "").values, Values{large})
        << "the owner must get the hint of a large value" << cite("3f.2");
  });
}

}  // namespace
}  // namespace octet::store::grader
