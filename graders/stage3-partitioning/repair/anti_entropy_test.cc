
#include "graders/stage3-partitioning/repair/repairs.h"
#include "runtime/describe.h"

/// Tests replicas that differ in exactly one way, so that no other difference can trigger the
/// repair.
namespace octet::store::grader {
namespace {

/// Overwrites a key with `value`, or deletes it if `value` is nullopt.
struct Change {
  std::string key;
  std::optional<std::string> value;
};
using Changes = std::vector<Change>;

struct Difference {
  std::string what;
  Changes before;  // applied to all replicas first
  Changes here;    // applied to one isolated replica
  Changes there;   // applied to the remaining replicas
};

std::vector<Difference> differences() {
  const std::string binary("\xff\0\n", 3);
  const std::string long_prefix(200, 'a');
  return {
      {"a key that one has", {{"y", "1"}}, {{"x", "1"}}, {}},
      {"a key that one lacks", {{"y", "1"}}, {}, {{"x", "1"}}},
      {"different keys", {}, {{"x", "1"}}, {{"y", "1"}}},
      {"the key of length 0", {{"y", "1"}}, {}, {{"", "1"}}},
      {"the value of length 0", {}, {}, {{"x", ""}}},
      {"a binary key", {}, {}, {{binary, binary}}},
      {"a value", {{"x", "1"}, {"y", "1"}}, {{"x", "2"}}, {}},
      {"the end of a long value", {{"x", long_prefix + "a"}}, {}, {{"x", long_prefix + "b"}}},
      {"a sibling", {{"x", "1"}}, {{"x", "2"}}, {{"x", "3"}}},
      {"a deletion that one lacks", {{"x", "1"}}, {}, {{"x", std::nullopt}}},
      {"a deletion that one has", {{"x", "1"}}, {{"x", std::nullopt}}, {}},
      {"a deletion and a concurrent value", {{"x", "1"}}, {{"x", std::nullopt}}, {{"x", "2"}}},
      {"a version with the same value", {{"x", "1"}}, {}, {{"x", "1"}}},
      {"two missing keys with the same value", {}, {}, {{"x", "1"}, {"y", "1"}}},
      {"two keys with equal changes", {{"x", "1"}, {"y", "1"}}, {}, {{"x", "2"}, {"y", "2"}}},
      {"two keys that swap their values", {{"x", "1"}, {"y", "2"}}, {}, {{"x", "2"}, {"y", "1"}}},
      {"a key that ends where its value begins", {}, {{"ab", "c"}}, {{"a", "bc"}}}};
}

void apply_changes(StoreCluster& store, NodeId node, const Changes& changes) {
  for (const Change& change : changes) store.replace(node, change.key, change.value);
}

/// Views don't reveal versions, so we verify that `here` has learned them all by checking that its
/// context replaces every value at `there`.
void expect_complete_context(World& world, StoreCluster& store, NodeId here, NodeId there,
                             const Difference& difference) {
  std::map<std::string, std::string> contexts;
  for (const Changes& changes : {difference.here, difference.there}) {
    for (const Change& change : changes) contexts[change.key];
  }

  world.isolate(here);
  for (auto& [key, context] : contexts) context = store.read(here, key).context;
  world.heal();

  for (const auto& [key, context] : contexts) {
    store.write(there, key, "in the end", context);
    wait_until_held(store, there, key, {"in the end"},
                    describe("the write used a context from {}, which should have learned every "
                             "version of the key through anti-entropy, when they differed in {}",
                             name(here), difference.what) +
                        cite("3f.3"));
  }
}

GRADED_TEST(
    AntiEntropy, FindsEveryDifference, 3,
    "replicas that differ in a single key, value, version or deletion converge without being read" +
        cite("3f.3", "3f.4")) {
  for (const std::uint32_t replicas : {2U, 3U}) {
    for (const Difference& difference : differences()) {
      simulate({}, [&](World& world) {
        StoreCluster store(world,
                           {.nodes = replicas + 1, .replicas = replicas, .reads = 1, .writes = 1});
        const NodeId here = store.owners("x").back();
        const NodeId there = store.owners("x").front();
        apply_changes(store, there, difference.before);
        wait_until_equal(store);

        world.isolate(here);
        apply_changes(store, here, difference.here);
        apply_changes(store, there, difference.there);
        world.run_for(store.request_bound());
        world.heal();

        grading::log_step("the replicas differ in " + difference.what);
        world.run_for(store.repair_bound());  // the difference might be invisible in views
        wait_until_equal(store);
        expect_complete_context(world, store, here, there, difference);
      });
    }
  }
}

GRADED_TEST(AntiEntropy, ComparesInEveryInterval, 1,
            "replicas are compared in every repair_interval, even if nothing has changed" +
                cite("3f.4")) {
  simulate({}, [](World& world) {
    constexpr int intervals = 100;
    StoreCluster store(world, {.nodes = 2, .replicas = 2, .repair_interval = 100ms});
    store.write(store.nodes().front(), "x", "1");
    wait_until_equal(store);

    const auto traffic = measure(world);
    world.run_for(intervals * store.config().repair_interval);

    // One message per comparison would do, and we tolerate skipping every other one (3f.4).
    constexpr std::uint64_t min_messages = intervals / 2;
    EXPECT_GE(traffic->messages, min_messages)
        << "too few messages in " << intervals
        << " intervals; replicas must be compared in each of them" << cite("3f.4");
  });
}

/// The 1.5 MB value exceeds the default max_batch_bytes.
GRADED_TEST(
    AntiEntropy, RepairsLargeValues, 1,
    "anti-entropy repairs a value that is larger than a batch, along with the keys around it" +
        cite("3f.4")) {
  grading::simulate_untraced({}, [](World& world) {
    StoreCluster store(world, {.nodes = 3, .reads = 1, .writes = 1});
    const auto owners = store.owners("x");

    world.isolate(owners.back());
    for (const std::string key : {"x", "y", "z"}) {
      store.replace(owners.front(), key, std::string(key == "y" ? 1'500'000 : 1, 'v'));
    }

    world.run_for(store.request_bound());
    world.heal();
    wait_until_equal(store);
    EXPECT_EQ(local_values(store, owners.back(), "y").size(), 1U)
        << "a large value must reach the replica that missed it" << cite("3f.4");
    EXPECT_EQ(local_values(store, owners.back(), "z"), Values{"v"})
        << "a large value must not block the repair of other keys" << cite("3f.4");
  });
}

}  // namespace
}  // namespace octet::store::grader
