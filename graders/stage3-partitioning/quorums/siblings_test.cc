#include <fmt/format.h>

#include "graders/stage3-partitioning/quorums/store_cluster.h"

/// Tests that concurrent writes are kept as siblings (§4.4).
namespace octet::store::grader {
namespace {

/// Issues two writes with the same context, either sequentially or `together`.
void write_two(StoreCluster& store, NodeId one, NodeId other, bool together, const Values& values,
               const std::string& context) {
  const std::size_t first = store.put(one, "k", values.front(), context);
  if (!together) store.expect_stored(first);
  const std::size_t second = store.put(other, "k", values.back(), context);
  store.expect_stored(first);
  store.expect_stored(second);
}

GRADED_TEST(Siblings, ConcurrentWritesAreKept, 3,
            "two writes with the same context, or with none, are both kept as siblings" +
                cite("3e.2", "3e.3", "3e.9")) {
  for (const bool together : {true, false}) {
    simulate({}, [=](World& world) {
      StoreCluster store(world, {.nodes = 5, .members = 3});
      for (const NodeId one : {store.owners("k").front(), store.others("k").front()}) {
        for (const NodeId other : {one, store.owners("k").back(), store.others("k").back()}) {
          const std::string name = fmt::format("{} {}", one.value, other.value);
          const GetResult before = store.read(other, "k");
          const Values values = {name + " b", name + " a"};

          write_two(store, one, other, together, values, before.context);
          const GetResult both = store.read(one, "k");
          EXPECT_EQ(both.values, (Values{name + " a", name + " b"}))
              << "a read must return both concurrent values" << cite("3e.2", "3e.3")
              << store.about_last_response();

          // A write with the old context replaces only what that context has seen.
          store.write(other, "k", name + " c", before.context);
          write_two(store, one, other, together, {name + " e", name + " d"}, "");
          EXPECT_EQ(store.read(one, "k").values.size(), 5U)
              << "a write must replace only what its context has seen" << cite("3e.2")
              << store.about_last_response();
        }
      }
    });
  }
}

GRADED_TEST(Siblings, EqualValuesAreDistinctVersions, 1,
            "a write creates a new version even if the key already has an equal value" +
                cite("3e.2", "3e.3")) {
  for (const std::size_t nodes : {1U, 4U}) {
    simulate({}, [=](World& world) {
      StoreCluster store(world, nodes == 1 ? one_node : Setup{.nodes = nodes});
      for (const NodeId node : store.nodes()) {
        const std::string key = fmt::format("key of {}", node.value);
        store.write(node, key, "same");
        const GetResult one = store.read(node, key);
        store.write(store.nodes().front(), key, "same");
        store.write(node, key, "other", one.context);
        EXPECT_EQ(store.read(node, key).values, (Values{"other", "same"}))
            << "a write must not replace an equal value that its context has not seen"
            << cite("3e.2") << store.about_last_response();

        // Replacing a value with an equal one also creates a new version.
        store.replace(node, key, "same");
        const GetResult old = store.read(node, key);
        store.write(store.nodes().front(), key, "same", old.context);
        store.write(store.nodes().back(), key, "third", old.context);
        EXPECT_EQ(store.read(node, key).values, (Values{"same", "third"}))
            << "a value that replaces an equal one must be a new version" << cite("3e.2")
            << store.about_last_response();
      }
    });
  }
}

GRADED_TEST(Siblings, AWriteResolvesSiblings, 3,
            "a write with the context of a read replaces all the values that the read returned, so "
            "a lone client leaves no siblings" +
                cite("3e.4", "3e.5")) {
  simulate({.runs = 2}, [](World& world) {
    StoreCluster store(world, {.nodes = 5, .members = 3});
    for (int round = 0; round < 3; ++round) {
      std::vector<std::size_t> puts;
      for (const NodeId node : store.nodes()) {
        puts.push_back(store.put(node, "k", fmt::format("{} at {}", round, node.value)));
      }
      for (const std::size_t put : puts) store.expect_stored(put);

      for (std::size_t step = 0; step < store.nodes().size(); ++step) {
        const NodeId reads = store.nodes()[step];
        const NodeId writes = store.nodes()[(step + static_cast<std::size_t>(round)) % 5];
        const std::string merged = fmt::format("{} merged {}", round, step);
        store.write(writes, "k", merged, store.read(reads, "k").context);
        EXPECT_EQ(store.read(writes, "k").values, Values{merged})
            << "a write that uses the context of a fresh read must leave no siblings"
            << cite("3e.5") << store.about_last_response();
      }
    }
  });
}

GRADED_TEST(Siblings, InvalidContextsFail, 2,
            "a write with an invalid context ends as Failed and changes nothing" + cite("3e.2")) {
  simulate({}, [](World& world) {
    StoreCluster store(world, {.nodes = 4, .members = 3});
    grading::Random random(world.seed(), "contexts");
    store.write(store.nodes().front(), "k", "a");
    store.write(store.nodes().back(), "k", "b");

    const std::string context = store.read(store.nodes().back(), "k").context;
    Values invalid_contexts = {context + "x", context.substr(0, context.size() - 1),
                               context + context};
    for (std::size_t size = 5; size < 200; size = size * 3 / 2) {
      std::string& bytes = invalid_contexts.emplace_back();
      while (bytes.size() < size) bytes += static_cast<char>(random.below(256));
    }

    for (const std::string& bytes : invalid_contexts) {
      for (const NodeId node : {store.nodes().front(), store.nodes().back()}) {
        const std::size_t put =
            store.put(node, "k", fmt::format("wrong {}", store.requests()), bytes);
        const std::size_t del = store.del(node, "k", bytes);
        for (const std::size_t request : {put, del}) {
          EXPECT_TRUE(std::holds_alternative<Failed>(store.wait(request)))
              << "a write with an invalid context must end as Failed" << cite("3e.2")
              << store.about_response(request);
        }
      }
    }

    EXPECT_EQ(store.read(store.nodes().front(), "k").values, (Values{"a", "b"}))
        << "a write with an invalid context must change nothing" << cite("3e.2")
        << store.about_last_response();
  });
}

}  // namespace
}  // namespace octet::store::grader
