#include "graders/stage5-membership/cross-shard/list_append.h"

/// Part 5i: start with this file, which runs one transaction at a time, and continue with
/// concurrent transactions (isolated_test.cc) and with faults and shard moves (resilient_test.cc).
/// Most tests use ListAppend to check the results.
namespace octet::shards::grader {
namespace {

void expect_result(Store& store, const Transaction& transaction, const Result& expected) {
  const Result result = store.execute(alice, transaction);
  if (result == expected) return;
  fail("expected " + to_string(expected) + " for " + to_string(Operation(transaction)) +
       ", but got " + to_string(result) + cite("5i.1"));
}

/// Each row gives the shards of three keys. The rows put the keys in one shard, in one group, in
/// two groups and in three groups.
const std::vector<std::array<std::uint32_t, 3>> placements = {
    {0, 0, 0}, {3, 0, 3}, {1, 0, 1}, {2, 1, 0}};
const Layout three_groups = {.owners = {one, three, four, one}, .others = {}};

GRADED_TEST(Atomic, StepsHappenInTheirOrder, 3,
            "each step sees the effects of the earlier steps and returns its own result" +
                cite("5i.1")) {
  using namespace kv;
  for (const auto& shards : placements) {
    simulate({}, [&](World& world) {
      Store store(world, three_groups);
      const std::string x = store.key(shards[0], 0);
      const std::string y = store.key(shards[1], 1);
      const std::string z = store.key(shards[2], 2);

      expect_result(store, {.steps = {Put{x, "1"}, Put{y, "2"}}}, Committed{{Stored{}, Stored{}}});
      expect_result(store, {.steps = {Get{y}, Get{x}, Get{z}}},
                    Committed{{Value{"2"}, Value{"1"}, Value{""}}});
      expect_result(store,
                    {.steps = {Get{x}, Append{y, "3"}, Append{x, "4"}, Get{y}, Append{x, "5"},
                               Cas{z, "none", "6"}, Cas{y, "23", ""}, Get{x}, Get{y}}},
                    Committed{{Value{"1"}, Stored{}, Stored{}, Value{"23"}, Stored{},
                               Swapped{false}, Swapped{true}, Value{"145"}, Value{""}}});

      expect_result(store, {.steps = {Get{x}}}, Committed{{Value{"145"}}});
      const std::string of_z = store.get(bob, z);
      EXPECT_EQ(store.get(bob, y) + of_z, "")
          << "two keys must be empty: a Cas has emptied one, and no step has written the other"
          << cite("5i.1");
    });
  }
}

GRADED_TEST(Atomic, AllOrNothing, 3,
            "if a key does not have the expected value, no step takes effect anywhere" +
                cite("5i.1")) {
  using namespace kv;
  for (const auto& shards : placements) {
    simulate({}, [&](World& world) {
      Store store(world, three_groups);
      const std::string x = store.key(shards[0], 0);
      const std::string y = store.key(shards[1], 1);
      const std::string z = store.key(shards[2], 2);
      const std::vector<kv::Operation> steps = {Append{x, "+"}, Append{y, "+"}};

      store.execute(bob, Put{z, "1"});
      expect_result(store, {{{x, "2"}, {z, "1"}}, steps}, Rejected{x, ""});
      expect_result(store, {{{x, ""}, {y, "+"}}, steps}, Rejected{y, ""});
      expect_result(store, {{{x, ""}, {z, ""}}, steps}, Rejected{z, "1"});
      expect_result(store, {{{x, ""}, {y, ""}, {z, "1"}}, steps}, Committed{{Stored{}, Stored{}}});
      expect_result(store, {{{y, "+"}, {z, "1"}}, {}}, Committed{});
      expect_result(store, {{{z, "2"}}, {}}, Rejected{z, "1"});
      expect_result(store, {.steps = {Get{x}, Get{y}}}, Committed{{Value{"+"}, Value{"+"}}});
    });
  }
}

GRADED_TEST(
    Atomic, RetriesTakeEffectOnce, 2,
    "a transaction whose response was lost takes effect once, even after its shards have moved" +
        cite("5i.3")) {
  for (const Change& change : {Change(Move{Shard{3}, one}), Change(Move{Shard{0}, four}),
                               Change(Move{Shard{1}, four}), Change(SetGroups{{four}})}) {
    simulate({}, [&](World& world) {
      Store store(world);
      ListAppend workload(store);
      const std::string x = store.key(0);
      const std::string y = store.key(1);
      const std::string z = store.key(1, 1);
      store.execute(alice, Transaction{.steps = {kv::Get{x}, kv::Get{y}}});

      drop_replies_to(world, alice);
      store.call(alice, Transaction{.steps = {workload.append(x), workload.append(y), kv::Get{x}}});
      store.call(alice, Transaction{{{z, ""}}, {workload.append(x), workload.append(z)}});
      world.run_for(1s);
      world.heal();
      world.isolate(alice);

      store.execute(admin, change);
      world.run_for(1s);
      store.restart(all_servers(store.config()));
      store.call(bob, Transaction{.steps = {workload.append(y), workload.append(x)}});
      workload.finish();
    });
  }
}

GRADED_TEST(Atomic, ARejectionIsFinal, 1,
            "a late duplicate of a rejected transaction has no effect, even if its condition holds "
            "by then" +
                cite("5i.3")) {
  simulate({}, [](World& world) {
    Store store(world);
    ListAppend workload(store);
    const std::string x = store.key(0);
    const std::string y = store.key(1);
    log_step("a copy of a rejected transaction arrives when its condition holds");
    replay_after(world, 2s);

    const kv::Operation awaited = workload.append(y);
    store.execute(alice,
                  Transaction{{{y, std::get<kv::Append>(awaited).value}}, {workload.append(x)}});
    store.execute(bob, awaited);
    world.heal();
    world.run_for(3s);
    workload.finish();
  });
}

}  // namespace
}  // namespace octet::shards::grader
