// Part 3f: three ways to update stale replicas, tested separately. This file covers read repair,
// hints_test.cc hinted handoff, and anti_entropy_test.cc background comparisons, while
// repair_random_test.cc combines all three.

#include <algorithm>

#include "graders/stage3-partitioning/quorums/store_load.h"
#include "graders/stage3-partitioning/repair/repairs.h"
#include "runtime/describe.h"

/// These tests disable anti-entropy by using a repair interval of one hour.
namespace octet::store::grader {
namespace {

/// Reads each key once at `reader` and checks that this repairs all replicas.
void expect_repaired(StoreCluster& store, NodeId reader, Level level,
                     const std::map<std::string, Values>& all) {
  for (const auto& [key, values] : all) {
    EXPECT_EQ(store.read(reader, key, level).values, values)
        << "a read must merge all replicas of " << in_quotes(key) << cite("3e.1");
  }

  for (const auto& [key, values] : all) {
    for (const NodeId owner : store.owners(key)) {
      wait_until_held(
          store, owner, key, values,
          describe("a read at {} found this replica stale and must repair it", name(reader)) +
              cite("3f.6"),
          store.request_bound());
    }
  }
}

/// Makes the last replica miss several kinds of writes while accepting two that its peers miss.
void miss_some(World& world, StoreCluster& store) {
  const NodeId first = store.owners("x").front();
  const NodeId last = store.owners("x").back();
  store.write(first, "replaced", "old");
  store.write(first, "deleted", "old");
  store.write(first, "both", "old");
  world.run_for(store.request_bound());

  const std::string replaced = store.read(first, "replaced").context;
  const std::string deleted = store.read(first, "deleted").context;
  const std::string both = store.read(first, "both").context;

  world.isolate(last);
  store.write(first, "replaced", "new", replaced);
  store.remove(first, "deleted", deleted);
  store.write(first, "missing", "new");
  store.write(first, "both", "one", both);
  store.write(last, "both", "other", both);
  store.write(last, "there", "new");

  world.run_for(store.request_bound());
  world.heal();
}

GRADED_TEST(ReadRepair, BringsReplicasUpToDate, 3,
            "a read repairs every stale replica that responded to it, whether it lacks values, "
            "siblings or deletions" +
                cite("3f.6")) {
  for (const std::uint32_t replicas : {2U, 3U, 5U}) {
    for (const std::size_t reader :
         {std::size_t{0}, std::size_t{replicas - 1}, std::size_t{replicas}}) {
      const Level level = reader == 0 ? Level::causal : Level::eventual;
      simulate({}, [=](World& world) {
        StoreCluster store(world, {.nodes = replicas + 1,
                                   .replicas = replicas,
                                   .reads = replicas,
                                   .writes = 1,
                                   .repair_interval = 1h});
        miss_some(world, store);
        expect_repaired(store, store.nodes()[reader], level,
                        {{"replaced", {"new"}},
                         {"deleted", {}},
                         {"missing", {"new"}},
                         {"both", {"one", "other"}},
                         {"there", {"new"}}});
      });
    }
  }
}

/// Makes the second replica stale without changing its values: it misses either the deletion of a
/// value that it never had, or a new version of the same value. After one read with the first
/// replica, we verify the repair by reading it with the third.
void repair_what_looks_equal(World& world, bool deletes) {
  StoreCluster store(world, {.nodes = 3, .writes = 1, .repair_interval = 1h});
  const auto owners = store.owners("x");
  const auto read_at = [&](NodeId node, NodeId other) {
    world.run_for(store.request_bound());
    world.heal();
    world.partition({{node, other}});
    return store.read(node, "x");
  };

  if (deletes) world.isolate(owners[1]);
  store.write(owners[0], "x", "same");
  const std::string context = read_at(owners[0], owners[2]).context;

  world.run_for(store.request_bound());
  world.isolate(owners[0]);
  store.expect_stored(deletes ? store.del(owners[0], "x", context)
                              : store.put(owners[0], "x", "same", context));

  read_at(owners[0], owners[1]);
  const GetResult repaired = read_at(owners[1], owners[2]);
  EXPECT_EQ(repaired.values.empty(), deletes)
      << "a read must have repaired " << name(owners[1]) << cite("3f.6");

  store.write(owners[0], "x", "new", repaired.context);
  wait_until_held(
      store, owners[0], "x", {"new"},
      "the context is from a repaired replica, which must know all versions" + cite("3f.6"),
      store.request_bound());
}

GRADED_TEST(ReadRepair, ComparesVersionsNotValues, 1,
            "a read also repairs a replica that shows the right values but lacks a version" +
                cite("3f.6")) {
  for (const bool deletes : {false, true}) simulate({}, repair_what_looks_equal, deletes);
}

/// We delay the responses so that the stale owner's comes first (150 ms, after the retry that
/// involves the fallback), followed by the fallback's and finally another owner's.
GRADED_TEST(
    ReadRepair, AHintHidesNoStaleOwner, 1,
    "a read repairs a stale owner even if that owner's fallback responds with the latest value" +
        cite("3f.6")) {
  simulate({.runs = 20}, [](World& world) {
    StoreCluster store(world, {.nodes = 4,
                               .partitions = 4,
                               .reads = 3,
                               .writes = 3,
                               .sloppy = true,
                               .request_timeout = 3s,
                               .repair_interval = 1h});
    const std::vector<NodeId> owners = store.owners("x");
    const NodeId fallback = store.others("x").front();

    world.isolate(owners[2]);
    store.write(owners[0], "x", "new");
    world.run_for(store.request_bound());
    world.heal();
    cut(world, {fallback}, {owners[2]});

    world.delay(sent_by(owners[2]), 150ms);
    world.delay(sent_by(fallback), 200ms);
    world.delay(sent_by(owners[1]), 500ms);
    expect_repaired(store, owners[0], Level::eventual, {{"x", {"new"}}});
  });
}

/// Confines each write to W nodes and each read to R, so that we know which replicas responded to
/// the read.
void read_under_partitions(World& world, bool sloppy) {
  RandomStore store(world, random_setup(world, sloppy));
  store.play_rounds(/*rounds=*/12, [&](int) {
    for (int i = 0; i < 2; ++i) {
      store.wait(store.random_write(store.next_component("x", store.config().writes, sloppy), "x"));
    }

    const NodeId node = store.next_component("x", store.config().reads, sloppy);
    const auto* got = std::get_if<GetResult>(&store.wait(store.get(node, "x")));
    world.run_for(store.request_bound());

    for (const NodeId owner : store.reachable_owners("x")) {
      const Values values = local_values(store, owner, "x");
      if (got == nullptr || values == got->values) continue;
      // Skip an owner that holds a hint for the key from its time as a fallback, since the hint
      // might have made its response look up to date.
      const auto has_it = [](const auto& slot) { return slot.second.contains("x"); };
      if (std::ranges::any_of(store.view(owner).hints, has_it)) continue;

      // The replica might have received a newer value since the read, which a second read would
      // reveal.
      const auto* next = std::get_if<GetResult>(&store.wait(store.get(node, "x")));
      if (next == nullptr || next->values != got->values) break;
      fail(describe("{} responded to a read that returned {} and must be repaired, but it has {}",
                    name(owner), to_string(got->values), to_string(values)) +
           cite("3f.6"));
    }
  });
}

GRADED_TEST(
    ReadRepair, RandomPartitions, 2,
    "under random network partitions, every owner that responds to a read ends up with its result" +
        cite("3f.6")) {
  for (const bool sloppy : {false, true})
    simulate({.runs = sloppy ? 40U : 10U}, read_under_partitions, sloppy);
}

/// Delays repairs of the last replica by 10 s, during which that replica accepts newer writes.
GRADED_TEST(ReadRepair, LateRepairsChangeNothing, 2,
            "a delayed read repair never overwrites a newer or concurrent value, or resurrects a "
            "deleted one" +
                cite("3f.1")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 4, .writes = 1, .repair_interval = 1h});
    const NodeId first = store.owners("x").front();
    const NodeId second = store.owners("x")[1];
    const NodeId last = store.owners("x").back();
    const NodeId reader = store.nodes().back();
    const std::vector<std::string> keys = {"replaced", "deleted", "both"};

    world.isolate(last);
    std::map<std::string, std::string> contexts;
    for (const std::string& key : keys) {
      store.write(first, key, "OLD");
      contexts[key] = store.read(reader, key).context;
    }

    world.run_for(store.request_bound());
    world.heal();
    const auto is_old_repair = [=](const Envelope& sent) {
      return sent.to == last && sent.bytes.find("OLD") != std::string_view::npos;
    };
    world.delay(is_old_repair, 10s);

    // Force the stale replica into the quorum. We ignore the results, since a read is allowed to
    // wait for its repair.
    world.isolate(second);
    for (const std::string& key : keys) store.get(reader, key);
    world.run_for(store.request_bound());

    store.write(last, "replaced", "new", contexts["replaced"]);
    store.remove(last, "deleted", contexts["deleted"]);
    store.write(last, "both", "mine");
    expect_to_stay(store, {last}, "replaced", {"new"});
    expect_to_stay(store, {last}, "deleted", {});

    world.run_for(12s);
    world.heal();
    wait_until_held(store, last, "both", {"OLD", "mine"},
                    "neither writer had seen the other value" + cite("3f.1"),
                    store.request_bound());
  });
}

}  // namespace
}  // namespace octet::store::grader
