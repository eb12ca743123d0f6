#include <algorithm>

#include "graders/harness/further_seeds.h"
#include "graders/stage3-partitioning/quorums/store_load.h"
#include "runtime/describe.h"

/// Tests quorum reads and writes under random faults.
namespace octet::store::grader {
namespace {

using Copies = std::set<std::pair<NodeId, std::string>>;

/// Returns the key's values in the current component, taking an owner's from its slots and a
/// fallback's from its hints.
Copies reachable_copies(const RandomStore& store, const std::string& key) {
  Copies copies;
  for (const NodeId node : store.component()) {
    const bool is_owner = std::ranges::contains(store.reachable_owners(key), node);
    View view = store.view(node);
    for (auto& [slot, keys] : is_owner ? view.slots : view.hints) {
      for (const std::string& value : keys[key]) copies.emplace(node, value);
    }
  }
  return copies;
}

Citation quorum_rules(const RandomStore& store) {
  return store.config().sloppy ? cite("3e.1", "3e.7") : cite("3e.1");
}

/// In a bare quorum every node counts, so a read must return whatever they held throughout.
void expect_merged(const RandomStore& store, const std::string& key, const Copies& before,
                   const GetResult& got) {
  for (const auto& [node, value] : reachable_copies(store, key)) {
    if (!before.contains({node, value}) || std::ranges::contains(got.values, value)) continue;
    if (store.checker().may_be_replaced(key, value)) continue;
    fail(describe("a read omits {}, although no write has replaced it and node {}, which the read "
                  "needs for its quorum, holds it",
                  quote(value), node) +
         store.about_copy(node, key) + quorum_rules(store) + store.about_last_response());
  }
}

void expect_durable(RandomStore& store, const Put& put) {
  lose_power(store.world(), store.component());

  const Copies copies = reachable_copies(store, put.key);
  const auto holders = std::ranges::count(copies, put.value, &Copies::value_type::second);
  if (std::cmp_greater_equal(holders, store.config().writes)) return;

  Description loss = describe(
      "{} was Stored with W = {}, but after a power failure it is on {} of the reachable nodes",
      quote(put.value), store.config().writes, holders);
  for (const NodeId node : store.component()) loss += store.about_copy(node, put.key);
  fail(loss + quorum_rules(store));
}

/// Lets each request reach either exactly a quorum or one node fewer.
void run_under_partitions(World& world, bool sloppy) {
  RandomStore store(world, random_setup(world, sloppy));
  world.slow_disk(store.nodes()[store.below(store.nodes().size())], 20ms);

  store.play_rounds(/*rounds=*/26, [&](int) {
    const std::string& key = workload_keys[store.below(2)];
    const bool reads = store.below(2) == 0;
    const std::size_t needed = reads ? store.config().reads : store.config().writes;
    const bool is_enough = store.below(4) > 0 || (sloppy && needed == 1);
    const NodeId node = store.next_component(key, is_enough ? needed : needed - 1, sloppy);
    if (store.below(4) == 0) store.interrupt(node, 1 + store.below(4));

    const Copies before = reachable_copies(store, key);
    const std::size_t request = reads ? store.get(node, key) : store.random_write(node, key);
    if (!is_enough) store.expect_failure(request);

    // With a mix of owners and fallbacks we can't require success, since a fallback might have
    // taken a reachable owner's slot in the quorum.
    const std::size_t owners = store.reachable_owners(key).size();
    if (is_enough && (owners == 0 || owners == needed)) store.expect_success(request);

    const Output& output = store.wait(request);
    if (const auto* got = std::get_if<GetResult>(&output)) expect_merged(store, key, before, *got);
    const auto* put = std::get_if<Put>(&store.call_record(request).what);
    if (put != nullptr && is_success(output) && store.below(3) == 0) expect_durable(store, *put);
  });
}

GRADED_TEST(Quorums, StrictRandomFaults, 3,
            "with strict quorums, reads return every Stored value that has not been replaced, "
            "despite crashes and message loss" +
                cite("3e.1", "3e.2", "3e.3", "3e.4")) {
  grading::require_further_seeds(1);
  grading::expect_marks(
      {"a bare quorum must serve requests", "a read shows siblings", "a write ends as Unknown"});
  simulate({.runs = 80},
           [](World& world) { request_with_faults(world, /*sloppy=*/false, /*moves=*/false); });
}

GRADED_TEST(Quorums, StrictRandomPartitions, 2,
            "under random network partitions, a strict request succeeds if and only if it reaches "
            "a quorum" +
                cite("3e.1", "3e.2", "3e.3", "3e.4")) {
  grading::require_further_seeds(2);
  simulate({.runs = 30}, [](World& world) { run_under_partitions(world, /*sloppy=*/false); });
}

GRADED_TEST(Quorums, SloppyRandomFaults, 3,
            "with sloppy quorums, reads return only values that were written, and never one "
            "alongside its replacement" +
                cite("3e.2", "3e.4")) {
  grading::require_further_seeds(1);
  grading::expect_marks(
      {"a bare quorum must serve requests", "a read shows siblings", "a write ends as Unknown"});
  simulate({.runs = 80},
           [](World& world) { request_with_faults(world, /*sloppy=*/true, /*moves=*/false); });
}

GRADED_TEST(
    Quorums, SloppyRandomPartitions, 2,
    "under random network partitions, a sloppy request needs a quorum of owners and fallbacks" +
        cite("3e.2", "3e.4", "3e.7")) {
  grading::require_further_seeds(2);
  simulate({.runs = 80}, [](World& world) { run_under_partitions(world, /*sloppy=*/true); });
}

}  // namespace
}  // namespace octet::store::grader
