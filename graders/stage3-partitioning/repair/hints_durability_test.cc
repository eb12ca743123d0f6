#include <algorithm>

#include "graders/stage3-partitioning/repair/away.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

/// Tests that a hint survives crashes, compaction and lost or late acknowledgments, until its owner
/// has the value on disk.
namespace octet::store::grader {
namespace {

/// Waits for the owner that was away to receive `value`. A hint that is still waiting at the
/// deadline is merely late, whereas one that has disappeared is lost data.
void wait_for_hint(const OwnerAway& store, const std::string& key, const std::string& value,
                   const std::string& circumstance) {
  const auto has_arrived = [&] { return local_values(store, store.away, key) == Values{value}; };
  if (store.world().run_until(has_arrived, store.repair_bound())) return;

  expect_hinted(store, key, "the owner hasn't received it after " + circumstance);
  fail(describe("{} must receive the hint of key {} within {}, also after {}", name(store.away),
                in_quotes(key), codec::duration_text(store.repair_bound()), circumstance) +
       cite("3f.2"));
}

void write_many(OwnerAway& store, const std::string& begin, int keys) {
  std::vector<std::size_t> puts;
  for (int i = 0; i < keys; ++i) {
    const std::string key = store.key(begin + std::to_string(i));
    puts.push_back(store.put(store.writer, key, "v"));
  }
  for (const std::size_t put : puts) store.expect_stored(put);
}

/// After one successful handoff, gives the fallback more hints and crashes it repeatedly during
/// their handoff.
void restart_the_fallback(World& world, std::size_t after_effects) {
  OwnerAway store(world);
  world.isolate(store.away);
  write_many(store, "early", /*keys=*/40);
  store.reconnect_owner();
  store.drain_hints();

  world.isolate(store.away);
  write_many(store, "late", /*keys=*/5);
  world.crash(store.fallback);
  world.restart(store.fallback);
  store.reconnect_owner();

  for (int crash = 0; crash < 4; ++crash) {
    world.crash_after_effects(store.fallback, after_effects);
    world.run_for(2 * store.config().repair_interval);
    world.restart(store.fallback);
  }

  for (const std::string begin : {"early7", "late0", "late4"}) {
    wait_for_hint(store, store.key(begin), "v", "a restart of the fallback");
  }
  store.drain_hints();
}

GRADED_TEST(Hints, SurviveARestart, 3,
            "a fallback keeps its hints through crashes and hands them off afterward" +
                cite("3f.2")) {
  for (const std::size_t effects : {0U, 1U, 2U, 4U}) simulate({}, restart_the_fallback, effects);
}

/// Leaves the fallback with a hint of the empty key that it can't deliver to the second owner.
void hint_for_the_second_owner(World& world, OwnerAway& store) {
  world.isolate(store.replicas[1]);
  store.write(store.writer, "", "for the second");
  world.heal();
  cut(world, {store.fallback}, {store.replicas[1]});
}

/// Triggers log compaction at a fallback by repeatedly overwriting either hints or its own keys,
/// and checks that both kinds of data survive a restart.
void fill_the_log(World& world, bool with_hints) {
  OwnerAway store(world);
  const auto own_key = [&](std::string key) {
    while (std::ranges::contains(store.owners(key), store.away)) key += '+';
    return key;
  };

  // We spread the writes over several keys, because in some designs a key's version metadata grows
  // with every write.
  std::vector<std::string> keys;
  for (int i = 0; i < 20; ++i) {
    const std::string key = "much" + std::to_string(i);
    keys.push_back(with_hints ? store.key(key) : own_key(key));
  }
  const NodeId writer = with_hints ? store.writer : store.fallback;
  const std::string own = with_hints ? own_key("own") : keys[0];

  store.replace(store.fallback, own, "first");
  const std::string gone = store.key("gone");
  store.write(store.writer, gone, "old");
  world.run_for(store.request_bound());
  // Read now, since a later read could be served by a fallback without the key (3e.7).
  const std::string context = store.read(store.writer, gone).context;

  if (with_hints) hint_for_the_second_owner(world, store);
  world.isolate(store.away);
  store.write(store.writer, "", "for the third");
  store.remove(store.writer, gone, context);
  const Values early = {store.key("a"), store.key("z")};
  for (const std::string& key : early) store.write(store.writer, key, "once");

  // Outgrow any limit on the log, first in records and then in bytes.
  for (int i = 0; i < beyond_usual_caps; ++i)
    store.replace(writer, keys[i % 20], std::to_string(i));
  for (int i = 0; i < 12; ++i) store.replace(writer, keys[i], std::string(100'000, 'v'));
  for (const std::string& key : keys) store.replace(writer, key, "last");

  // Restart twice in isolation, so that the fallback has nothing but its log to recover from.
  const std::string last = with_hints ? "first" : "last";
  world.run_for(store.request_bound());
  const View before = store.view(store.fallback);
  world.isolate(store.fallback);
  for (int i = 0; i < 2; ++i) {
    world.run_for(20ms);
    lose_power(world, {store.fallback});
  }

  View after = store.view(store.fallback);
  for (const auto& [slot, hinted] : before.hints) {
    EXPECT_TRUE(std::ranges::includes(after.hints[slot], hinted))
        << "the fallback must keep its hints for slot " << slots::number(slot)
        << " when it compacts its log and restarts" << cite("3f.2").as(FailureKind::safety);
  }
  EXPECT_EQ(local_values(store, store.fallback, own), Values{last})
      << "the fallback must keep its own replicas when it compacts its log" << cite("3e.3");

  store.reconnect_owner();
  for (const std::string& key : early)
    wait_for_hint(store, key, "once", "a restart of the fallback");
  wait_until_held(store, store.away, gone, {},
                  "a fallback must hand off a deletion like any other hint" + cite("3f.2"));
  store.drain_hints();
}

GRADED_TEST(Hints, SurviveCompaction, 1,
            "a fallback with a long log still has its hints and its own data after a restart" +
                cite("3f.2", "3e.3")) {
  for (const bool with_hints : {true, false}) {
    grading::simulate_untraced({}, [=](World& world) { fill_the_log(world, with_hints); });
  }
}

void drop_handoff_acks(World& world, Duration repair_interval) {
  Setup setup = write_all(/*replicas=*/3, /*nodes=*/4);
  setup.repair_interval = repair_interval;
  OwnerAway store(world, setup);
  store.miss_write("hinted");

  store.reconnect_owner();
  world.cut_one_way(store.away, store.fallback);
  world.run_for(store.repair_bound());
  expect_hinted(store, "", "the owner has not acknowledged it");

  world.heal_one_way(store.away, store.fallback);
  wait_until_held(store, store.away, "", {"hinted"}, "a fallback has a hint for it" + cite("3f.2"));
  store.drain_hints();
}

GRADED_TEST(
    Hints, StayUntilTheOwnerHasThem, 3,
    "a fallback keeps a hint until the owner's acknowledgment arrives, however long that takes" +
        cite("3f.2")) {
  for (const Duration interval : {Duration(1s), Duration(1h)})
    simulate({}, drop_handoff_acks, interval);
}

/// Crashes the owner when the hinted value is in memory but not yet on its slow disk.
void crash_the_owner(World& world) {
  OwnerAway store(world);
  store.miss_write("hinted");

  world.slow_disk(store.away, 300ms);
  store.reconnect_owner();
  const auto has_it = [&] { return local_values(store, store.away, "") == Values{"hinted"}; };
  if (!world.run_until(has_it, store.repair_bound()))
    fail("no hint reaches the owner" + cite("3f.2"));
  if (world.is_durable(store.away)) return;  // this solution exposes only durable state
  mark("an owner crashes before a hint is on its disk");

  const std::size_t on_disk = world.durable_records(store.away).size();
  world.run_for(50ms);  // long enough for a premature acknowledgment
  world.crash(store.away);
  // Pending disk writes sometimes survive a simulated crash, so discard them explicitly.
  world.restart_without_last(store.away, world.durable_records(store.away).size() - on_disk);
  world.slow_disk(store.away, 1ms);

  wait_for_hint(store, "", "hinted", "crashing before the value was on its disk");
  store.drain_hints();
}

GRADED_TEST(Hints, AcknowledgedIsDurable, 1,
            "an owner acknowledges a hint only once it is on disk" + cite("3f.2")) {
  grading::expect_marks({"an owner crashes before a hint is on its disk"});
  simulate({}, crash_the_owner);
}

/// Updates a hint, possibly with an equal value, while the acknowledgment of the first version is
/// delayed by 5 s.
void update_hint_during_handoff(World& world, const std::string& second) {
  OwnerAway store(world);
  store.miss_write("first");

  store.reconnect_owner();
  world.delay(sent_by(store.away), 5s);
  wait_until_held(store, store.away, "", {"first"}, "a fallback has a hint for it" + cite("3f.2"));

  world.cut_one_way(store.fallback, store.away);
  store.replace(store.writer, "", second);
  world.run_for(6s);
  expect_hinted(store, "", "the owner has acknowledged only an earlier version");

  store.reconnect_owner();
  wait_for_hint(store, "", second, "acknowledging an older version");
  store.drain_hints();
}

GRADED_TEST(Hints, ALateAcknowledgmentKeepsNewerHints, 1,
            "an acknowledgment of an earlier version does not make the fallback drop a newer hint" +
                cite("3f.2")) {
  for (const char* second : {"second", "first"}) simulate({}, update_hint_during_handoff, second);
}

/// The fallback holds hints of one key for two owners, only one of which acknowledges. If
/// `same_write`, the two hints can be identical.
void confirm_one_of_two(World& world, bool same_write) {
  OwnerAway store(world,
                  {.nodes = 4, .partitions = 4, .writes = same_write ? 2U : 3U, .sloppy = true});

  if (same_write) {
    world.isolate(store.replicas[1]);
  } else {
    hint_for_the_second_owner(world, store);
  }
  store.miss_write("for the third");
  world.run_for(store.request_bound());
  if (same_write && hint_holders(store, store.slot, "").empty()) return;
  expect_hinted(store, "", "the write was Stored while the slot's owner was away");

  world.heal();
  world.isolate(store.away);
  world.run_for(store.repair_bound());
  expect_hinted(store, "", "only the owner of another slot has acknowledged that key");
  store.drain_hints();
}

GRADED_TEST(Hints, EachOwnerAcknowledgesItsOwn, 1,
            "one owner's acknowledgment does not drop a hint for the same key that is meant for "
            "another owner" +
                cite("3f.2")) {
  for (const bool same_write : {false, true}) simulate({}, confirm_one_of_two, same_write);
}

}  // namespace
}  // namespace octet::store::grader
