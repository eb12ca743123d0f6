#include <fmt/format.h>

#include "graders/stage3-partitioning/consistency/strong_history.h"
#include "graders/stage3-partitioning/quorums/store_load.h"
#include "graders/stage3-partitioning/repair/away.h"

/// Tests strong requests when some replicas are unreachable (3g.4).
namespace octet::store::grader {
namespace {

/// Retries a write until it succeeds, in case the solution has to wait for a lease to expire.
void write_with_a_majority(StoreCluster& store, NodeId node) {
  constexpr int max_attempts = 20;  // each may take a whole request_timeout
  for (int attempt = 0; attempt < max_attempts; ++attempt) {
    const std::size_t write =
        store.put(node, "x", fmt::format("newer, {}", attempt), {}, Level::strong);
    if (std::holds_alternative<Stored>(store.wait(write))) return;
  }

  fail(
      "a strong write must succeed when a majority of replicas is reachable; 20 attempts have "
      "failed" +
      cite("3g.4"));
}

void expect_no_success(StoreCluster& store, NodeId node) {
  const Output read = store.wait(store.get(node, "x", Level::strong));
  EXPECT_TRUE(std::holds_alternative<Failed>(read))
      << "a strong read at node " << mention(node)
      << " must fail, since a majority of the replicas is unreachable"
      << cite("3g.4").as(FailureKind::safety);

  for (const std::size_t write : {store.put(node, "x", "by a few", {}, Level::strong),
                                  store.del(node, "x", {}, Level::strong)}) {
    EXPECT_FALSE(std::holds_alternative<Stored>(store.wait(write)))
        << "a strong write at node " << mention(node)
        << " must not be Stored, since a majority of the replicas is unreachable"
        << cite("3g.4").as(FailureKind::safety);
  }
}

/// Checks that the weaker levels remain available. Reads are allowed to be stale, since a fallback
/// might serve them.
void expect_weaker_levels(StoreCluster& store, NodeId node) {
  for (const Level level : {Level::eventual, Level::causal}) {
    const std::string key = level == Level::eventual ? "eventual" : "causal";
    const std::string context = store.read(node, key, level).context;
    store.write(node, key, key, context, level);
    const Values values = store.read(node, key, level).values;
    EXPECT_TRUE(values.empty() || values == Values{key})
        << "an eventual or causal read returned a value that was never written to its key"
        << cite("3e.2");
  }
}

struct ClusterSize {
  std::size_t nodes;
  std::uint32_t replicas;
};

/// Isolates a minority of the owners together with one other node, using sloppy quorums with
/// R = W = 1.
void isolate_a_minority(World& world, ClusterSize size) {
  StoreCluster store(world, {.nodes = size.nodes,
                             .partitions = static_cast<std::uint32_t>(size.nodes),
                             .replicas = size.replicas,
                             .reads = 1,
                             .writes = 1,
                             .sloppy = true});
  const StrongHistory history(store);
  const NodeId outside = store.others("x").front();
  const NodeId other_side = store.others("x").back();
  store.write(outside, "x", "old", {}, Level::strong);

  std::vector<NodeId> minority = first_of(store.owners("x"), (size.replicas - 1) / 2);
  const NodeId owner = minority.front();
  minority.push_back(outside);
  world.cut_off(minority);

  write_with_a_majority(store, other_side);
  for (const NodeId node : minority) {
    expect_no_success(store, node);
    expect_weaker_levels(store, node);
  }
  for (const std::string& value : store.read(owner, "x").values) {
    EXPECT_TRUE(value == "old" || value == "by a few")
        << "a read returned a value that was not written on its side of the network partition: "
        << value << cite("3g.4");
  }

  world.heal();
  world.run_for(store.request_bound());
  write_with_a_majority(store, owner);
  store.read(outside, "x", Level::strong);
}

GRADED_TEST(Strong, AMajorityOrNothing, 3,
            "a strong request never succeeds on the minority side of a network partition, where "
            "weaker levels keep working" +
                cite("3g.4")) {
  simulate({}, isolate_a_minority, ClusterSize{.nodes = 5, .replicas = 3});
  simulate({}, isolate_a_minority, ClusterSize{.nodes = 7, .replicas = 5});
  simulate({}, isolate_a_minority, ClusterSize{.nodes = 7, .replicas = 4});
}

/// A write reaches two of five replicas. The first read queries those two and a third, which
/// receives only the reader's first `messages` messages. The second read queries the three replicas
/// that missed the write.
void two_of_five(World& world, std::size_t messages) {
  StoreCluster store(world, {.nodes = 7, .replicas = 5, .repair_interval = 1h});
  const StrongHistory history(store);
  const std::vector<NodeId> owners = store.owners("x");
  const std::vector<NodeId> three = {owners[2], owners[3], owners[4]};
  const NodeId writer = store.others("x").front();
  const NodeId reader = store.others("x").back();
  store.write(writer, "x", "old", {}, Level::strong);

  world.run_for(store.request_bound());
  cut(world, {owners[0], owners[1]}, three);
  drop_after_first(world, writer, three, /*messages=*/1);
  store.wait(store.put(writer, "x", "new", {}, Level::strong));

  world.heal();
  world.partition({{reader, owners[0], owners[1], owners[2]}});
  drop_after_first(world, reader, three, messages);
  store.wait(store.get(reader, "x", Level::strong));

  world.heal();
  world.cut_off({reader, owners[0], owners[1]});
  store.read(writer, "x", Level::strong);
}

GRADED_TEST(Strong, WriteBackCountsAllReplicas, 1,
            "a strong read writes back unless a majority of all N replicas, not just of those that "
            "responded, has the version" +
                cite("3g.1")) {
  for (const std::size_t messages : {1U, 2U}) simulate({}, two_of_five, messages);
}

/// With R = W = 3 and one replica isolated, only the strong level can succeed.
GRADED_TEST(
    Strong, AMajorityIsEnough, 1,
    "a strong request completes as soon as a majority has responded, even if R and W are larger" +
        cite("3g.4", "3e.6")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 5, .reads = 3, .writes = 3, .request_timeout = 10s});
    const StrongHistory history(store);
    const NodeId node = store.others("x").front();
    world.isolate(store.owners("x").back());
    write_with_a_majority(store, node);
    store.read(node, "x", Level::strong);

    // By now, any solution has had time to learn which replicas are reachable.
    const std::size_t read = store.get(node, "x", Level::strong);
    store.expect_got(read);
    const Duration took = store.call_record(read).ended_at - store.call_record(read).at;
    const Duration well_before_the_timeout = store.config().request_timeout / 2;
    EXPECT_LT(took, well_before_the_timeout) << "two replicas are enough and respond immediately, "
                                                "so a strong read must not wait for the third"
                                             << cite("3e.6");
  });
}

/// Each request reaches either a bare majority of the owners or one fewer. We interrupt some
/// requests by delivering just the first message to all owners but one.
GRADED_TEST(Strong, AnyMajorityWillDo, 2,
            "under random network partitions, strong requests are linearizable and succeed with "
            "any majority of the owners" +
                cite("3g.1", "3g.4")) {
  simulate({.runs = 30}, [](World& world) {
    RandomStore store(world, random_setup(world, /*sloppy=*/world.seed() % 2 == 0));
    const StrongHistory history(store);
    const std::size_t too_few = store.map().replicas / 2;

    store.play_rounds(/*rounds=*/38, [&](int round) {
      const std::string key = std::to_string(round / 20);
      const bool is_enough = store.below(8) > 0;
      const bool is_cut_short = is_enough && store.below(3) == 0;

      const NodeId node = store.next_component(key, too_few + (is_enough ? 1 : 0));
      if (is_cut_short)
        drop_after_first(world, node, first_of(store.reachable_owners(key), too_few),
                         /*messages=*/1);
      const std::size_t request = store.below(2) == 0
                                      ? store.get(node, key, Level::strong)
                                      : store.random_write(node, key, Level::strong);

      if (!is_enough) store.expect_failure(request);
      if (is_enough && !is_cut_short) store.expect_success(request);
      store.wait(request);
    });
  });
}

GRADED_TEST(Strong, BothPhasesShareOneTimeout, 1,
            "a strong request ends within request_timeout, even though it takes two round trips" +
                cite("3e.6")) {
  for (const bool moved : {false, true}) simulate({}, answer_late, Level::strong, moved);
}

GRADED_TEST(Strong, FallbacksDoNotCount, 1,
            "fallbacks never count toward the majority of a strong request" + cite("3g.4")) {
  for (const bool sloppy : {false, true}) simulate({}, ask_one_replica, sloppy, Level::strong);
}

}  // namespace
}  // namespace octet::store::grader
